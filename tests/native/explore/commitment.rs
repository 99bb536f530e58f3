//! Atomic commitment.

use interleave::explore::{End, Limits, Search};

use super::{Spec, permutations};

/// The state of a resource manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Rm {
    Working,
    Prepared,
    Committed,
    Aborted,
    Failed,
}

/// Two-phase commit after Gray and Lamport, *Consensus on Transaction Commit*. Messages are a set from which
/// none is removed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TwoPhase<const N: usize> {
    rms: [Rm; N],
    /// What the transaction manager has decided.
    decided: Option<Rm>,
    /// The resource managers whose `Prepared` the transaction manager has received.
    received: [bool; N],
    /// The resource managers that have sent `Prepared`.
    prepared: [bool; N],
}

pub fn two_phase<const N: usize>() -> Spec<TwoPhase<N>> {
    let start = TwoPhase {
        rms: [Rm::Working; N],
        decided: None,
        received: [false; N],
        prepared: [false; N],
    };
    Spec::new(vec![start], |state| {
        let mut next = Vec::new();
        let mut add = |change: &dyn Fn(&mut TwoPhase<N>)| {
            let mut state = state.clone();
            change(&mut state);
            next.push(state);
        };
        if state.decided.is_none() {
            if state.received == [true; N] {
                add(&|state| state.decided = Some(Rm::Committed));
            }
            add(&|state| state.decided = Some(Rm::Aborted));
        }
        for rm in 0..N {
            if state.decided.is_none() && state.prepared[rm] {
                add(&|state| state.received[rm] = true);
            }
            if state.rms[rm] == Rm::Working {
                add(&|state| {
                    state.rms[rm] = Rm::Prepared;
                    state.prepared[rm] = true;
                });
                add(&|state| state.rms[rm] = Rm::Aborted);
            }
            if let Some(decision) = state.decided {
                add(&|state| state.rms[rm] = decision);
            }
        }
        next
    })
}

#[test]
fn two_phase_commit() {
    let mut search = Search::new(two_phase::<3>(), Limits::default());
    assert_eq!(search.run(), End::Exhausted);
    let levels = search.levels().len();
    assert_eq!((search.distinct(), search.generated(), levels), (288, 1_146, 11));
    let mut search = Search::new(two_phase::<5>(), Limits::default());
    assert_eq!(search.run(), End::Exhausted);
    let levels = search.levels().len();
    assert_eq!((search.distinct(), search.generated(), levels), (8_832, 58_146, 17));
}

/// Resource managers are alike: how many there are of each kind says everything. (Stateright finds 665 states
/// here, because it takes some symmetric states for different ones, depending on the order of its search.)
#[test]
fn two_phase_commit_with_symmetry() {
    let mut spec = two_phase::<5>();
    spec.canonical = |state| {
        let mut rms: Vec<_> =
            (0..5).map(|rm| (state.rms[rm], state.received[rm], state.prepared[rm])).collect();
        rms.sort_unstable();
        let mut canonical = state.clone();
        for (rm, (what, received, prepared)) in rms.into_iter().enumerate() {
            canonical.rms[rm] = what;
            canonical.received[rm] = received;
            canonical.prepared[rm] = prepared;
        }
        canonical
    };
    let (distinct, depth) = spec.count();
    // Maps each of the 8,832 states to the smallest of its 120 symmetric states.
    let mut search = Search::new(two_phase::<5>(), Limits::default());
    search.run();
    let orders = permutations::<5>();
    let smallest = |state: TwoPhase<5>| {
        let permuted = orders.iter().map(|order| TwoPhase {
            rms: order.map(|rm| state.rms[rm]),
            received: order.map(|rm| state.received[rm]),
            prepared: order.map(|rm| state.prepared[rm]),
            ..state
        });
        permuted.min()
    };
    let states = (0..search.distinct()).filter_map(|state| search.path(state).1.pop());
    let orbits: std::collections::BTreeSet<_> = states.map(smallest).collect();
    assert_eq!((distinct as usize, depth), (orbits.len(), 17));
}

/// What a transaction commit has to do, however it is done (`TCommit`).
#[test]
fn transaction_commit() {
    let spec = Spec::new(vec![[Rm::Working; 3]], |rms| {
        let mut next = Vec::new();
        for rm in 0..3 {
            let mut add = |to| {
                let mut rms = *rms;
                rms[rm] = to;
                next.push(rms);
            };
            if rms[rm] == Rm::Working {
                add(Rm::Prepared);
            }
            let open = matches!(rms[rm], Rm::Working | Rm::Prepared);
            let can_commit = rms.iter().all(|rm| matches!(rm, Rm::Prepared | Rm::Committed));
            if rms[rm] == Rm::Prepared && can_commit {
                add(Rm::Committed);
            }
            if open && !rms.contains(&Rm::Committed) {
                add(Rm::Aborted);
            }
        }
        next
    });
    assert_eq!(spec.count(), (34, 7));
}

/// Two-phase commit with a backup of the transaction manager (`2PCwithBTM`): resource managers, what the
/// manager has announced, and how far each process is.
#[test]
fn two_phase_commit_with_a_backup_manager() {
    type State = ([Rm; 3], &'static str, [bool; 3], &'static str, &'static str);
    let start: State = ([Rm::Working; 3], "init", [false; 3], "start", "start");
    let spec = Spec::new(vec![start], |state| {
        let (rms, tm, done, manager, backup) = *state;
        let mut next: Vec<State> = Vec::new();
        for rm in 0..3 {
            if done[rm] {
                continue;
            }
            let mut add = |to| {
                let mut rms = rms;
                rms[rm] = to;
                next.push((rms, tm, done, manager, backup));
            };
            if !matches!(rms[rm], Rm::Working | Rm::Prepared) {
                let mut done = done;
                done[rm] = true;
                next.push((rms, tm, done, manager, backup));
                continue;
            }
            if rms[rm] == Rm::Working {
                add(Rm::Prepared);
            }
            if tm == "commit" {
                add(Rm::Committed);
            }
            if rms[rm] == Rm::Working || tm == "abort" {
                add(Rm::Aborted);
            }
            if !rms.contains(&Rm::Failed) {
                add(Rm::Failed);
            }
        }
        let can_commit = rms == [Rm::Prepared; 3] || rms.contains(&Rm::Committed);
        let lost = rms.contains(&Rm::Aborted) || rms.contains(&Rm::Failed);
        let can_abort = lost && !rms.contains(&Rm::Committed);
        match manager {
            "start" => {
                if can_commit {
                    next.push((rms, tm, done, "commit", backup));
                }
                if can_abort {
                    next.push((rms, tm, done, "abort", backup));
                }
            }
            "commit" | "abort" => next.push((rms, manager, done, "fail", backup)),
            "fail" => next.push((rms, "hidden", done, "done", backup)),
            _ => {}
        }
        match backup {
            "start" if tm == "hidden" => {
                if can_commit {
                    next.push((rms, tm, done, manager, "commit"));
                }
                if can_abort {
                    next.push((rms, tm, done, manager, "abort"));
                }
            }
            "commit" | "abort" => next.push((rms, backup, done, manager, "done")),
            _ => {}
        }
        next
    });
    // The manager remembers on which way it fails: `F1` after a commit, `F2` after an abort. What it has
    // announced tells them apart here.
    assert_eq!(spec.count(), (1_245, 15));
}

/// A participant of the protocols of Babaoglu and Toueg (`ACP_SB`, `ACP_NB`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Participant<const N: usize> {
    votes_yes: bool,
    alive: bool,
    /// `Some(true)`: commit.
    decision: Option<bool>,
    voted: bool,
    /// What it has forwarded to each participant, and as its own entry what it is about to decide.
    forwarded: [Option<bool>; N],
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Commitment<const N: usize> {
    participants: [Participant<N>; N],
    alive: bool,
    requested: [bool; N],
    votes: [Option<bool>; N],
    decision: Option<bool>,
    sent: [Option<bool>; N],
}

/// How a decision reaches all participants.
#[derive(Clone, Copy, PartialEq)]
enum Broadcast {
    /// The coordinator tells one after the other, and may crash in between.
    Simple,
    /// A participant decides only when it has told all others.
    Reliable,
    /// A participant decides, and then tells the others.
    Hasty,
}

fn commitment<const N: usize>(broadcast: Broadcast) -> Spec<Commitment<N>> {
    let initial = (0..1 << N).map(|votes: u32| Commitment {
        participants: std::array::from_fn(|place| Participant {
            votes_yes: votes >> place & 1 == 1,
            alive: true,
            decision: None,
            voted: false,
            forwarded: [None; N],
        }),
        alive: true,
        requested: [false; N],
        votes: [None; N],
        decision: None,
        sent: [None; N],
    });
    let mut spec = Spec::new(initial.collect(), move |state| {
        let mut next = Vec::new();
        let mut add = |change: &dyn Fn(&mut Commitment<N>)| {
            let mut state = state.clone();
            change(&mut state);
            next.push(state);
        };
        coordinator(state, &mut add);
        for i in 0..N {
            if state.participants[i].alive {
                participant(state, i, broadcast, &mut add);
            }
        }
        next
    });
    spec.is_safe = |state| {
        let decided = |what| state.participants.iter().any(|one| one.decision == Some(what));
        !(decided(true) && decided(false))
    };
    spec
}

type Add<'a, const N: usize> = &'a mut dyn FnMut(&dyn Fn(&mut Commitment<N>));

fn coordinator<const N: usize>(state: &Commitment<N>, add: Add<'_, N>) {
    if !state.alive {
        return;
    }
    add(&|state| state.alive = false);
    let all_requested = state.requested == [true; N];
    for i in 0..N {
        let Participant { alive, voted, votes_yes, .. } = state.participants[i];
        if !state.requested[i] {
            add(&|state| state.requested[i] = true);
        }
        if state.decision.is_none() && all_requested && state.votes[i].is_none() {
            if voted {
                add(&|state| state.votes[i] = Some(votes_yes));
            } else if !alive {
                add(&|state| state.decision = Some(false));
            }
        }
        if state.decision.is_some() && state.sent[i].is_none() {
            add(&|state| state.sent[i] = state.decision);
        }
    }
    if state.decision.is_none() && state.votes.iter().all(Option::is_some) {
        let commits = state.votes == [Some(true); N];
        add(&|state| state.decision = Some(commits));
    }
}

fn participant<const N: usize>(
    state: &Commitment<N>,
    i: usize,
    broadcast: Broadcast,
    add: Add<'_, N>,
) {
    let this = &state.participants[i];
    let undecided = this.decision.is_none();
    add(&|state| state.participants[i].alive = false);
    if state.requested[i] {
        add(&|state| state.participants[i].voted = true);
    }
    if undecided && (this.voted && !this.votes_yes || !state.alive && !state.requested[i]) {
        add(&|state| state.participants[i].decision = Some(false));
    }
    if broadcast != Broadcast::Reliable && undecided && state.sent[i].is_some() {
        add(&|state| state.participants[i].decision = state.sent[i]);
    }
    if broadcast == Broadcast::Simple {
        return;
    }
    let told = match broadcast {
        Broadcast::Reliable => this.forwarded[i],
        _ => this.decision,
    };
    for j in (0..N).filter(|&j| j != i) {
        if told.is_some() && this.forwarded[j].is_none() {
            add(&|state| state.participants[i].forwarded[j] = told);
        }
        let heard = state.participants[j].forwarded[i];
        match broadcast {
            Broadcast::Reliable if this.forwarded[i].is_none() && heard.is_some() => {
                add(&|state| state.participants[i].forwarded[i] = heard);
            }
            Broadcast::Hasty if undecided && heard.is_some() => {
                add(&|state| state.participants[i].decision = heard);
            }
            _ => {}
        }
    }
    if broadcast == Broadcast::Reliable {
        if this.forwarded[i].is_none() && state.sent[i].is_some() {
            add(&|state| state.participants[i].forwarded[i] = state.sent[i]);
        }
        if this.forwarded.iter().all(Option::is_some) {
            add(&|state| state.participants[i].decision = state.participants[i].forwarded[i]);
        }
    }
    // No participant that is alive will ever learn a decision.
    let living = |j: &usize| state.participants[*j].alive;
    let silent = (0..N).filter(living).all(|j| {
        let dead = state.participants.iter().filter(|other| !other.alive);
        state.sent[j].is_none() && dead.into_iter().all(|other| other.forwarded[j].is_none())
    });
    if undecided && !state.alive && silent {
        add(&|state| state.participants[i].decision = Some(false));
    }
}

#[test]
fn atomic_commitment_with_a_simple_broadcast() {
    assert_eq!(commitment::<3>(Broadcast::Simple).count(), (54_944, 21));
}

#[test]
fn non_blocking_atomic_commitment() {
    assert_eq!(commitment::<2>(Broadcast::Reliable).count(), (4_284, 19));
}

#[test]
fn a_participant_that_decides_before_it_has_told_the_others_breaks_agreement() {
    let mut search = Search::new(commitment::<2>(Broadcast::Hasty), Limits::default());
    let End::Violated(state, 0) = search.run() else { panic!("agreement holds") };
    let (actions, states) = search.path(state);
    assert_eq!(actions.len() + 1, states.len());
    assert!(states.windows(2).all(|pair| pair[0] != pair[1]));
}

/// Non-blocking atomic commitment after Raynal 1997 (`nbacc_ray97`) with two processes. A step receives some
/// of the votes that were sent, asks the failure detector, and may do one thing.
#[test]
fn non_blocking_atomic_commitment_with_a_failure_detector() {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    enum At {
        Yes,
        No,
        Sent,
        Abort,
        Commit,
        Crash,
    }
    // Votes are bits: yes of the first, no of the first, yes of the second, no of the second.
    type State = ([At; 2], [u8; 2], u8, [bool; 2]);
    let votes = [At::Yes, At::No];
    let suspicions = [false, true];
    let mut initial: Vec<State> = Vec::new();
    for (a, b) in votes.iter().flat_map(|a| votes.iter().map(move |b| (*a, *b))) {
        for (c, d) in suspicions.iter().flat_map(|c| suspicions.iter().map(move |d| (*c, *d))) {
            initial.push(([a, b], [0, 0], 0, [c, d]));
        }
    }
    let spec = Spec::new(initial, move |&(at, received, sent, suspects)| {
        let mut next: Vec<State> = Vec::new();
        for i in 0..2 {
            let possible = (0..16u8).filter(|r| r & !sent == 0 && received[i] & !r == 0);
            for (now, suspect) in possible.flat_map(|now| suspicions.map(|suspect| (now, suspect)))
            {
                let (mut received_now, mut suspects_now) = (received, suspects);
                received_now[i] = now;
                suspects_now[i] = suspect;
                let mut add = |to, sent| {
                    let mut at = at;
                    at[i] = to;
                    next.push((at, received_now, sent, suspects_now));
                };
                add(at[i], sent);
                if at[i] != At::Crash {
                    add(At::Crash, sent);
                }
                match at[i] {
                    At::Yes => add(At::Sent, sent | 1 << (2 * i)),
                    At::No => add(At::Sent, sent | 2 << (2 * i)),
                    At::Sent => {
                        if suspect || received[i] & 0b1010 != 0 {
                            add(At::Abort, sent);
                        }
                        if !suspect && now & 0b0101 == 0b0101 {
                            add(At::Commit, sent);
                        }
                    }
                    _ => {}
                }
            }
        }
        next
    });
    assert_eq!(spec.count(), (3_016, 7));
}

/// Non-blocking atomic commitment after Guerraoui 2001 (`nbacg_guer01`) with three processes. Only numbers of
/// votes are kept.
#[test]
fn non_blocking_atomic_commitment_that_counts_votes() {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    enum At {
        Yes,
        No,
        Sent,
        Abort,
        Commit,
        Crash,
    }
    /// Where each process is, whether it suspects a crash, and how many votes it has received, yes and no;
    /// how many were sent; and how many may have been sent by processes that crashed at that moment.
    type State = ([(At, bool, [u8; 2]); 3], [u8; 2], [u8; 2]);
    let initial = (0..64u32).map(|bits| {
        let process = |i: usize| {
            let vote = if bits >> i & 1 == 1 { At::Yes } else { At::No };
            (vote, bits >> (3 + i) & 1 == 1, [0, 0])
        };
        (std::array::from_fn(process), [0, 0], [0, 0])
    });
    let plus = |votes: [u8; 2], at| match at {
        At::Yes => [votes[0] + 1, votes[1]],
        At::No => [votes[0], votes[1] + 1],
        _ => votes,
    };
    let spec = Spec::new(initial.collect(), move |&(processes, sent, doubtful): &State| {
        let mut next: Vec<State> = Vec::new();
        for i in 0..3 {
            let (at, suspects, received) = processes[i];
            let mut add = |process, sent, doubtful| {
                let mut processes = processes;
                processes[i] = process;
                next.push((processes, sent, doubtful));
            };
            let to = |at| (at, suspects, received);
            if at != At::Crash {
                add(to(At::Crash), sent, plus(doubtful, at));
            }
            match at {
                At::Yes | At::No if suspects => add(to(At::Abort), sent, doubtful),
                At::Yes | At::No => add(to(At::Sent), plus(sent, at), doubtful),
                At::Sent => {
                    for (vote, which) in [At::Yes, At::No].into_iter().enumerate() {
                        if received[vote] < sent[vote] + doubtful[vote] {
                            add((at, suspects, plus(received, which)), sent, doubtful);
                        }
                    }
                    if received[1] > 0 {
                        add(to(At::Abort), sent, doubtful);
                    } else if received[0] >= 3 {
                        add(to(At::Commit), sent, doubtful);
                    }
                }
                _ => {}
            }
        }
        next
    });
    assert_eq!(spec.count(), (24_922, 16));
}
