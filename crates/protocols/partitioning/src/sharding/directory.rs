//! The directory: it keeps the map, splits and merges ranges, and orders one move at a time.

use super::info::Note;
use super::map::{Place, Scheme, Span};
use super::messages::{Move, Msg, Timer};
use super::state::Directory;
use super::{Cx, FIRST_SHARD, Sharding};
use interleave_model::types::NodeId;
use interleave_sim::command::Command;

impl Sharding {
    pub(super) fn directory_message(
        &self,
        directory: &mut Directory,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_>,
    ) {
        match msg {
            Msg::GetMap => cx.send(from, Msg::CurrentMap { map: directory.map.clone() }),
            Msg::Locate { ticket, key } => {
                let place = self.locate(directory, &key);
                let shard = directory.map.owner(&place);
                cx.send(from, Msg::Location { ticket, place, shard });
            }
            Msg::Migrated { number } => {
                let Some(job) = directory.running.take_if(|job| job.number == number) else {
                    return;
                };
                directory.map.assign(&job.span, job.to);
                cx.cancel_timer(Timer::Move);
                cx.report(Note::MoveRecorded, || [self.label(&job.span).into(), job.to.into()]);
            }
            _ => {}
        }
    }

    /// The place of a key. Without a formula for it, new keys go to the shards in turn.
    pub(super) fn locate(&self, directory: &mut Directory, key: &str) -> Place {
        self.scheme.place(key).unwrap_or_else(|| {
            let (key, buckets) = (key.into(), &mut directory.buckets);
            let bucket = buckets.get(&key).copied().unwrap_or_else(|| {
                let next = (buckets.len() % u64::from(self.shards)) as u32;
                buckets.insert(key.clone(), next);
                next
            });
            Place { bucket, key }
        })
    }

    /// Executes a command, or says why it cannot.
    pub(super) fn change_map(
        &self,
        directory: &mut Directory,
        command: &Command,
        cx: &mut Cx<'_>,
    ) -> Result<(), &'static str> {
        if directory.running.is_some() {
            return Err("a move is still running");
        }
        let key = command.word(0);
        if command.id == "move" {
            return self.begin_move(directory, key, command.node(1), cx);
        }

        let mut place = self.scheme.place(key).ok_or("single keys have no ranges")?;
        if self.scheme == Scheme::Hash {
            // The keys of a slot stay together.
            place.key = "".into();
        }
        let note = match command.id {
            "split" => directory.map.split(&place).map(|()| Note::RangeSplit)?,
            _ => directory.map.merge(&place).map(|()| Note::RangesMerged)?,
        };
        cx.report(note, || [self.label(&directory.map.range_of(&place).0).into()]);
        Ok(())
    }

    fn begin_move(
        &self,
        directory: &mut Directory,
        key: &str,
        to: NodeId,
        cx: &mut Cx<'_>,
    ) -> Result<(), &'static str> {
        if to < FIRST_SHARD {
            return Err("only a shard can take keys");
        }
        let place = self.locate(directory, key);
        let (range, from) = directory.map.range_of(&place);
        if from == to {
            return Err("the key is on that shard already");
        }

        let span = if self.scheme == Scheme::Directory { Span::single(&place) } else { range };
        cx.report(Note::MoveOrdered, || [self.label(&span).into(), from.into(), to.into()]);
        directory.moves += 1;
        directory.running = Some(Move { number: directory.moves, span, from, to });
        self.order_move(directory, cx);
        Ok(())
    }

    /// Tells the source about the running move, until it reports the end.
    pub(super) fn order_move(&self, directory: &Directory, cx: &mut Cx<'_>) {
        if let Some(job) = &directory.running {
            cx.send(job.from, Msg::Migrate { job: job.clone() });
            cx.set_timer(Timer::Move, self.retry_us, self.retry_us);
        }
    }
}
