//! A protocol without its types.

use interleave_blocks::phrases::counted;
use interleave_design::Composer;
use interleave_model::spec::{OpError, Service, ServiceInfo, workload};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sim::action::Action;
use interleave_sim::command::FreshCommand;
use interleave_sim::info::StagePart;
use interleave_sim::info::{Faults, Info, Knob, Params};
use interleave_sim::load_panels;
use interleave_sim::protocol::Protocol;
use interleave_sim::rng::Rng;
use interleave_sim::roles::FormerRole;
use interleave_sim::rules::RuleGroup;
use interleave_sim::run::{Kind, Run};
use interleave_sim::session::{ClientRules, LinkConditions, Session, Setup, Watch};
use interleave_sim::{Demand, Exceptions, Need, QuestionInfo, statement};

use crate::family::Family;
use crate::workload::{CLIENT_TIMEOUT, WorkloadInfo};

/// A protocol without its types.
#[derive(Clone, Copy)]
pub struct Entry {
    /// The family that it belongs to.
    pub family: Family,
    /// Its static description.
    pub info: &'static Info,
    /// What its clients are promised.
    pub service: &'static ServiceInfo,
    /// Its engine.
    pub kind: Kind,
    /// Its algorithm in plain steps.
    pub rules: &'static [RuleGroup],
    /// The parameters that readers change beside the stage.
    pub knobs: &'static [Knob],
    /// The topics of the lines on its cards.
    pub topics: &'static [&'static str],
    pictures: &'static [StagePart],
    #[doc(hidden)]
    pub former_roles: &'static [FormerRole],
    /// The properties that hold only if clients repeat idempotency keys.
    pub needs_keys: &'static [&'static str],
    needs: &'static [Need],
    /// The server that gets the arrivals, if not the clients do.
    pub entrance: Option<NodeId>,
    /// The stops of the slider for the load.
    pub rates: &'static [u32],
    /// True if its servers need time for their work.
    pub has_service_time: bool,
    #[doc(hidden)]
    pub fuzzing: Fuzzing,
    #[doc(hidden)]
    pub exceptions: Exceptions,
    /// Lists the questions of exercises that it answers.
    #[doc(hidden)]
    pub questions: fn() -> Vec<QuestionInfo>,
    /// What reads its parts, if it is composed of parts.
    #[doc(hidden)]
    pub composer: Option<Composer>,
    /// What clients ask of the nodes, if these run the user's code.
    #[doc(hidden)]
    pub workload: Option<&'static WorkloadInfo>,
    /// What checks the lines of its consoles, if it has any.
    #[doc(hidden)]
    pub statements: Option<statement::Check>,
    node_name: fn(&Params, NodeId) -> Option<String>,
    parse_op: fn(&[&str]) -> Result<String, OpError>,
    generate_op: fn(&mut dyn FnMut(u32) -> u32) -> String,
    tolerates: fn(&Params) -> Faults,
    warnings: fn(&Params, Time) -> Vec<String>,
    bottleneck: fn(&Params, Demand) -> Option<String>,
    /// True if it has an entrance that gives up requests by itself.
    #[doc(hidden)]
    pub has_timeouts: bool,
    /// See [`Protocol::IGNORES_KEYS`].
    #[doc(hidden)]
    pub ignores_keys: bool,
    /// See [`Protocol::RETRIES`].
    #[doc(hidden)]
    pub allows_retries: bool,
    #[doc(hidden)]
    pub prepares_for_load: fn(&Params) -> bool,
    takes_users: bool,
    recovery_time: fn(&Params) -> Time,
}

/// The methods of [`Protocol`] that guide the fuzzer.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Fuzzing {
    pub tolerates_action: fn(&Params, &Action) -> bool,
    pub assumed_network: fn(&Params, LinkConditions) -> LinkConditions,
    pub focus: fn(&mut Params, &mut Rng),
    pub story: fn(&Params, &mut Rng) -> Vec<String>,
    pub counts_lost_disks: bool,
    pub alarms: &'static [&'static str],
    pub sent_once: &'static [&'static str],
    pub allows_calm: fn(&Params, Demand) -> bool,
    pub may_refuse: fn(&Params) -> bool,
    pub settling_time: fn(&Params) -> Time,
    pub replaceable: fn(&Params) -> &'static [&'static str],
    pub fresh_command: Option<FreshCommand>,
    own_recovery_time: Option<fn(&Setup) -> Option<Time>>,
}

/// Why a run cannot start: a given state is wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenError {
    /// Which of `Setup::given`.
    pub place: usize,
    /// What is wrong and what was expected.
    pub message: String,
}

impl Entry {
    /// The entry of a protocol outside the catalog, for `scenario::parse_with`. Its family is
    /// [`Family::Communication`].
    pub const fn of<P: Protocol>() -> Entry {
        Entry::in_family::<P>(Family::Communication)
    }

    /// The entry of a protocol of a family.
    pub const fn in_family<P: Protocol>(family: Family) -> Entry {
        Entry {
            family,
            info: P::INFO,
            service: &<P::Service as Service>::INFO,
            kind: Kind::of::<P>(),
            rules: P::RULES,
            knobs: P::KNOBS,
            topics: P::TOPICS,
            pictures: P::PICTURES,
            former_roles: P::FORMER_ROLES,
            needs_keys: P::NEEDS_KEYS,
            needs: P::NEEDS,
            entrance: P::ENTRANCE,
            rates: P::RATES,
            has_service_time: P::HAS_SERVICE_TIME,
            fuzzing: Fuzzing {
                tolerates_action: P::tolerates_action,
                assumed_network: P::assumed_network,
                focus: P::focus,
                story: P::story,
                counts_lost_disks: P::COUNTS_LOST_DISKS,
                alarms: P::ALARMS,
                sent_once: P::SENT_ONCE,
                allows_calm: P::allows_calm,
                may_refuse: P::may_refuse,
                settling_time: P::settling_time,
                replaceable: P::replaceable,
                fresh_command: P::FRESH_COMMAND,
                own_recovery_time: if P::IS_COMPOSED { Some(own_recovery_time::<P>) } else { None },
            },
            exceptions: P::EXCEPTIONS,
            questions: if P::QUESTIONS.is_empty() { Vec::new } else { questions::<P> },
            composer: if P::IS_COMPOSED { Some(Composer::NEW) } else { None },
            workload: None,
            statements: P::STATEMENTS,
            node_name: node_name::<P>,
            parse_op: parse_op::<P::Service>,
            generate_op: generate_op::<P::Service>,
            tolerates: P::tolerates,
            warnings: P::warnings,
            bottleneck: P::bottleneck,
            has_timeouts: P::ENTRANCE.is_some() && P::HAS_TIMEOUTS,
            ignores_keys: P::IGNORES_KEYS,
            allows_retries: P::RETRIES,
            prepares_for_load: P::prepares_for_load,
            takes_users: P::TAKES_USERS,
            recovery_time: P::recovery_time,
        }
    }

    /// Makes it the entry of a workload for the user's code.
    #[doc(hidden)]
    pub const fn with_workload(self, workload: &'static WorkloadInfo) -> Entry {
        Entry { workload: Some(workload), ..self }
    }

    /// Starts a run.
    pub fn start(&self, setup: Setup, watch: Watch) -> Result<Box<dyn Session>, GivenError> {
        match Run::of(self.kind, setup, watch) {
            Ok(run) => Ok(Box::new(run.needing_keys(self.needs_keys))),
            Err((place, message)) => Err(GivenError { place, message }),
        }
    }

    /// The same with its own type, for a run that is driven from outside.
    #[doc(hidden)]
    pub fn start_run(&self, setup: Setup, watch: Watch) -> Result<Run, String> {
        Run::of(self.kind, setup, watch).map_err(|(_, message)| message)
    }

    /// Returns true if the action `load` works in a cluster with these nodes.
    pub fn takes_load(&self, names: NodeNames) -> bool {
        self.entrance.is_some() || names.clients > 0 && !self.service.ops.is_empty()
    }

    /// Returns true if its text has the parts and calls of a design.
    pub fn is_composed(&self) -> bool {
        self.composer.is_some()
    }

    /// Returns true if its nodes run the code in the scenario's text.
    pub fn runs_code(&self) -> bool {
        self.workload.is_some()
    }

    /// Returns the default behaviour of its clients.
    pub fn client_rules(&self) -> ClientRules {
        let rules = ClientRules::of(self.service.promise);
        if self.runs_code() { ClientRules { timeout: CLIENT_TIMEOUT, ..rules } } else { rules }
    }

    /// The protocol's name for a node, if it has one: `Coordinator`.
    pub fn node_name(&self, params: &Params, node: NodeId) -> Option<String> {
        (self.node_name)(params, node)
    }

    /// The same for a run. The given states of an exercise may decide it.
    #[doc(hidden)]
    pub fn node_name_in(&self, setup: &Setup, node: NodeId) -> Option<String> {
        let usual = self.node_name(&setup.params, node)?;
        if (self.questions)().is_empty() {
            return Some(usual);
        }
        let Params { servers, clients, .. } = setup.params;
        (self.kind.make)(setup).node_name(node, NodeNames { servers, clients })
    }

    /// Parses an operation of the service, and returns its canonical text.
    pub fn parse_op(&self, words: &[&str]) -> Result<String, OpError> {
        (self.parse_op)(words)
    }

    /// The faults under which it keeps its properties with these parameters.
    pub fn tolerates(&self, params: &Params) -> Faults {
        (self.tolerates)(params)
    }

    /// Describes the settings that cannot work if a message and its answer take up to `round_trip`.
    pub fn warnings(&self, params: &Params, round_trip: Time) -> Vec<String> {
        (self.warnings)(params, round_trip)
    }

    /// Returns the setting without which a flaw or a parameter has no effect, if the run lacks it.
    pub fn unmet_need(&self, subject: &str, setup: &Setup) -> Option<String> {
        self.needs.iter().find_map(|need| need.unmet(subject, self.info, setup))
    }

    /// Returns true if its users do not wait for each other.
    #[doc(hidden)]
    pub fn has_open_load(&self) -> bool {
        self.entrance.is_some() || self.takes_users
    }

    /// Says what can hold up the load of a run even without `serve`, if anything can.
    #[doc(hidden)]
    pub fn bottleneck(&self, setup: &Setup) -> Option<String> {
        // All requests of an entrance take a few links, while a quorum can do without a slow one.
        let demands = Demand::all(setup, self.entrance.is_some());
        let shares_clients = !self.has_open_load() && !demands.is_empty();
        let mut found: Option<(u32, String)> = None;
        for demand in demands {
            if found.as_ref().is_none_or(|(rate, _)| demand.rate > *rate) {
                let limit = (self.bottleneck)(&setup.params, demand);
                found = limit.map(|limit| (demand.rate, limit)).or(found);
            }
        }
        found.map(|(_, limit)| limit).or_else(|| {
            let clients = counted(setup.params.clients.into(), "client");
            shares_clients
                .then(|| format!("under load, users queue for {clients} with one call at a time"))
        })
    }

    /// Returns the [bottleneck](Entry::bottleneck) of a run, or else its caution.
    #[doc(hidden)]
    pub fn limit(&self, setup: &Setup) -> Option<String> {
        self.bottleneck(setup).or_else(|| self.caution(setup))
    }

    /// Says which setting makes a run repeat, refuse or suspect without a fault, unless a warning
    /// does. For a protocol that takes load, that matters only under a load.
    fn caution(&self, setup: &Setup) -> Option<String> {
        let mut demands = Demand::all(setup, false);
        if !self.takes_load(NodeNames { servers: setup.params.servers, clients: 1 }) {
            demands.push(Demand::even(0, setup.slowest_link(setup.network)));
        }
        demands.retain(|it| self.warnings(&setup.params, it.network.round_trip()).is_empty());
        demands.into_iter().find_map(|demand| (self.exceptions.caution)(&setup.params, demand))
    }

    /// Every picture that a scenario can put on the stage, with those of a load if it can take one.
    pub fn stage_parts(&self) -> Vec<StagePart> {
        let mut parts = self.info.stage_parts();
        parts.extend(self.pictures);
        let takes_load = self.entrance.is_some() || !self.service.ops.is_empty();
        for part in load_panels::STAGE_PARTS {
            if takes_load && parts.iter().all(|other| other.name() != part.name()) {
                parts.push(part);
            }
        }
        parts
    }

    /// How long the servers take at most to recover, once every fault has ended.
    pub fn recovery_time(&self, params: &Params) -> Time {
        (self.recovery_time)(params)
    }

    /// The same for a run, whose design may decide it.
    #[doc(hidden)]
    pub fn recovery_time_of(&self, setup: &Setup) -> Time {
        let own = self.fuzzing.own_recovery_time.and_then(|time| time(setup));
        own.unwrap_or_else(|| self.recovery_time(&setup.params))
    }

    /// A random operation. Only for services that have any.
    pub fn generate_op(&self, choose: &mut dyn FnMut(u32) -> u32) -> String {
        (self.generate_op)(choose)
    }
}

// The catalog copies every entry. It would compile these functions a second time if they could be
// inlined.
#[inline(never)]
fn node_name<P: Protocol>(params: &Params, node: NodeId) -> Option<String> {
    P::new(params).node_name(node, NodeNames { servers: params.servers, clients: params.clients })
}

#[inline(never)]
fn questions<P: Protocol>() -> Vec<QuestionInfo> {
    P::QUESTIONS.iter().map(|question| question.info).collect()
}

#[inline(never)]
fn own_recovery_time<P: Protocol>(setup: &Setup) -> Option<Time> {
    P::of_setup(setup).own_recovery_time()
}

#[inline(never)]
fn parse_op<S: Service>(words: &[&str]) -> Result<String, OpError> {
    if workload(words)?.is_some() {
        return Ok(words.join(" "));
    }
    Ok(S::print_op(&S::parse(words)?))
}

#[inline(never)]
fn generate_op<S: Service>(choose: &mut dyn FnMut(u32) -> u32) -> String {
    S::print_op(&S::generate(choose))
}
