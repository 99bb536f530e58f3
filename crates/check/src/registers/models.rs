//! Judges a history by one model.

use super::budget::Budget;
use super::chains::Chains;
use super::finding::{Conflict, Finding};
use super::history::History;
use super::sessions::Guarantee;
use super::sources::{Assignment, Sources, returned};
use super::{eventual, sequential, views};
use interleave_model::spec::Consistency;

/// A history with what all models need to know about it.
pub(super) struct Models<'a> {
    history: &'a History,
    chains: Chains,
    sources: Sources<'a>,
}

impl<'a> Models<'a> {
    /// Prepares a history.
    pub async fn new(history: &'a History, budget: &mut Budget) -> Models<'a> {
        Models {
            history,
            chains: Chains::new(history),
            sources: Sources::new(history, budget).await,
        }
    }

    /// Judges the history by a model.
    pub async fn judge(&self, model: Consistency, budget: &mut Budget) -> Finding {
        let Models { history, chains, sources } = self;
        let siblings = history.calls.iter().position(|call| !call.siblings.is_empty());
        let result = match (model, siblings, sources.unexplained) {
            (Consistency::Eventual, ..) => return eventual::judge(history),
            // A single order of all writes leaves a single value.
            (Consistency::Sequential, Some(read), _) | (.., Some(read)) => {
                return Finding::Violated(Conflict::of(read));
            }
            (Consistency::Sequential, ..) => {
                sequential::check(history, chains, sources, budget).await
            }
            _ => self.check_clients(model, budget).await,
        };
        match (result, siblings) {
            (None, _) => Finding::Undecided,
            (Some(Err(conflict)), _) => Finding::Violated(self.with_sources(conflict)),
            (Some(Ok(())), None) => Finding::Satisfied,
            // The models do not cover siblings, but the other reads can contradict each other.
            (Some(Ok(())), Some(_)) => Finding::Open("a read returned several values"),
        }
    }

    /// Checks a model that looks at the reads of one client at a time.
    async fn check_clients(
        &self,
        model: Consistency,
        budget: &mut Budget,
    ) -> Option<Result<(), Conflict>> {
        let calls = &self.history.calls;
        let reads = |client: &usize| {
            self.chains.calls[*client].iter().any(|&call| calls[call].found().is_some())
        };
        let mut readers: Vec<usize> = (0..self.history.clients()).filter(reads).collect();
        // The client of the last conflict stays in front, because it is likely to have the next one.
        let check = async |assignment: &Assignment, budget: &mut Budget| {
            for _ in 0..readers.len() {
                if let Err(conflict) =
                    self.check_client(model, readers[0], assignment, budget).await?
                {
                    return Some(Err(conflict));
                }
                readers.rotate_left(1);
            }
            Some(Ok(()))
        };
        self.sources.search(check, budget).await
    }

    async fn check_client(
        &self,
        model: Consistency,
        client: usize,
        assignment: &Assignment,
        budget: &mut Budget,
    ) -> Option<Result<(), Conflict>> {
        let Models { history, chains, .. } = self;
        let follows_all_reads = model.includes(Consistency::WritesFollowReads);
        let counts = |read: usize| follows_all_reads || history.calls[read].client == client;
        let mut graph = returned(chains, assignment, counts);
        budget.spend(graph.size()).await?;
        match model {
            Consistency::Causal | Consistency::Pram => {
                views::complete((history, chains), &mut graph, Some(client), assignment, budget)
                    .await
            }
            _ => {
                let guarantee = Guarantee { model, history, chains, assignment };
                guarantee.check(&mut graph, client, budget).await
            }
        }
    }

    /// Adds the writes that the reads of a conflict have returned, as far as they are certain.
    fn with_sources(&self, mut conflict: Conflict) -> Conflict {
        let sources = conflict.calls.iter().filter_map(|&call| self.sources.certain[call].as_ref());
        let writes: Vec<usize> = sources.map(|source| source.last()).collect();
        conflict.calls.extend(writes.into_iter().filter(|&write| write != self.chains.initial()));
        conflict
    }
}
