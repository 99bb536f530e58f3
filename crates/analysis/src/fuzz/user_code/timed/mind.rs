//! What the adversary carries from one story to the next.

use super::arena::Arena;
use super::dice::Dice;
use super::director::{Director, Habits};
use super::means::Means;
use super::recipe::{Cookbook, Recipe};
use interleave_entry::{Terms, WorkloadInfo};
use interleave_sim::rng::{Rng, Stream};

#[doc(hidden)]
pub struct Mind {
    pub(super) dice: Dice,
    means: Vec<Means>,
    /// `None` before the first performance.
    habits: Option<Habits>,
    cookbook: Cookbook,
    /// That of the latest [`Mind::perform`].
    recipe: Option<Recipe>,
}

impl Mind {
    pub fn new(seed: u64, means: Vec<Means>) -> Mind {
        let dice = Dice(Rng::stream(seed, Stream::Workload));
        Mind { dice, means, habits: None, cookbook: Cookbook::default(), recipe: None }
    }

    /// Tells a story in a run that has no faults at present, and leaves it without any. The first call
    /// only studies the code.
    #[cfg(not(target_arch = "wasm32"))]
    pub async fn harass(&mut self, arena: &mut dyn Arena, workload: Workload) {
        let mut director = self.perform(arena, workload).await;
        director.let_answers_arrive().await;
        director.reunite();
    }

    pub(super) async fn perform<'a>(
        &'a mut self,
        arena: &'a mut dyn Arena,
        workload: Workload,
    ) -> Director<'a> {
        let has_leader = self.habits.is_some_and(|it| it.heartbeat.is_some());
        let recipe = self.cookbook.next(&self.means, has_leader, &mut self.dice);
        self.recipe = Some(recipe.clone());
        self.follow(recipe, arena, workload).await
    }

    /// Like the latest [`Mind::perform`], but with less of everything.
    pub(super) async fn perform_again<'a>(
        &'a mut self,
        arena: &'a mut dyn Arena,
        workload: Workload,
    ) -> Director<'a> {
        match &self.recipe {
            Some(recipe) => {
                let recipe = recipe.simpler(&mut self.dice);
                self.follow(recipe, arena, workload).await
            }
            None => self.perform(arena, workload).await,
        }
    }

    async fn follow<'a>(
        &'a mut self,
        recipe: Recipe,
        arena: &'a mut dyn Arena,
        workload: Workload,
    ) -> Director<'a> {
        let known = (self.habits.unwrap_or_default(), recipe.clone());
        let mut director = Director::new(arena, &mut self.dice, workload, &self.means, known);
        match self.habits {
            Some(_) => director.perform().await,
            None => self.habits = Some(director.study().await),
        }
        self.cookbook.learn(recipe, std::mem::take(&mut director.behaviour));
        director
    }
}

type Workload = (&'static WorkloadInfo, Terms);
