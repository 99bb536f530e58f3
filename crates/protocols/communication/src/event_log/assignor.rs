//! Kafka's two classic rules for sharing partitions among the members of a group.

/// A rule for sharing partitions.
#[derive(Clone, Copy, Debug)]
pub enum Assignor {
    /// Each topic is cut into consecutive ranges. The first members get the longer ones.
    Range,
    /// The partitions of all topics go to the members in turn.
    RoundRobin,
}

impl Assignor {
    /// The index of the member that gets a partition. Partitions are numbered across all topics.
    pub fn owner(self, partition: u32, per_topic: u32, members: u32) -> u32 {
        match self {
            Assignor::RoundRobin => partition % members,
            Assignor::Range => {
                let (share, extra) = (per_topic / members, per_topic % members);
                let start = |member: u32| member * share + member.min(extra);
                (1..members).filter(|&member| start(member) <= partition % per_topic).count() as u32
            }
        }
    }
}
