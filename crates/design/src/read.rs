//! Reads the lines of one design: first its parts and kinds of request, then the calls between them.

use super::model::*;
use super::problem::{Line, Problem};
use super::settings::*;
use super::values::{Value, Values};
use super::{advice, graph};
use interleave_sim::region::same_name;

/// How many lookups can wait at a cache.
const CACHE_QUEUE: u32 = 1_000;

/// How many writes a replica applies in the time of one query, unless its line says otherwise.
const APPLY_SPEED: u64 = 10;

const CALL_FORM: &str = "a line such as `call App > Orders` for each call";

/// Words that mean something else where a name can stand.
const RESERVED: [&str; 7] = ["all", "count", "reached", "load", "off", "for", "control"];

/// Words of `show` and `hide`. A name with a capital differs from them.
const OF_THE_STAGE: [&str; 9] =
    ["graph", "rows", "spacetime", "messages", "remark", "violation", "role", "timer", "slider"];

/// Returns the design without its nodes, or at least one problem.
pub fn read(lines: &[Line]) -> Result<Blueprint, Vec<Problem>> {
    let with_word = |word: &'static str| lines.iter().filter(move |line| line.words[0] == word);
    let implied = Line { number: 1, words: vec!["users".to_string(), "Users".to_string()] };
    let users = with_word("users").next().unwrap_or(&implied);
    let others = lines.iter().filter(|line| !std::ptr::eq(*line, users));

    let (mut problems, mut values) = (Vec::new(), Vec::new());
    let mut blueprint =
        Blueprint { parts: Vec::new(), requests: Vec::new(), control: None, advice: Vec::new() };
    for line in [users].into_iter().chain(others) {
        let Some(kind) = Kind::ALL.into_iter().find(|kind| kind.word() == line.words[0]) else {
            continue;
        };
        match part(line, kind, &blueprint) {
            Ok((part, given)) => {
                blueprint.parts.push(part);
                values.push(given);
            }
            Err(problem) => problems.push(problem),
        }
    }
    match requests(with_word("request")) {
        Ok(requests) => blueprint.requests = requests,
        Err(problem) => problems.push(problem),
    }
    // A call of a part whose line is wrong would only repeat that problem.
    if !problems.is_empty() {
        return Err(problems);
    }

    for line in with_word("call").take(CALLS_MAX) {
        match call(line, &blueprint, &values) {
            Ok((caller, call, given)) => {
                let [from, to] = [caller, call.callee].map(|part| &blueprint.parts[part]);
                blueprint.advice.extend(advice::on_call(from, to, &call, &given));
                blueprint.parts[caller].calls.push(call);
            }
            Err(problem) => problems.push(problem),
        }
    }
    if let Some(line) = with_word("call").nth(CALLS_MAX) {
        problems.push(line.problem(0, format!("a design has at most {CALLS_MAX} calls")));
    }
    for (part, given) in blueprint.parts.iter().zip(&values) {
        let advice = advice::on_part(&blueprint, part, given);
        blueprint.advice.extend(advice);
    }
    problems.extend(graph::check(&blueprint).err());
    if problems.is_empty() { Ok(blueprint) } else { Err(problems) }
}

/// Reads the second word of a line as a name.
fn name(line: &Line) -> Result<&str, Problem> {
    let expected = format!("a name of up to {NAME_MAX} letters, digits, `-` and `_`");
    let name = line.word(1, &expected)?;
    let is_id = |rest: &str| !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_digit());
    if name.trim_start_matches(['-', '=']) == ">" {
        return Err(line.problem(0, "a call begins with `call`").expected(CALL_FORM));
    }
    let why = if name.contains('=') {
        "is a setting, and the name comes first"
    } else if !name.starts_with(char::is_alphabetic) {
        "does not begin with a letter"
    } else if !name.chars().all(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_')) {
        "has a character that a name cannot have"
    } else if name.chars().count() > NAME_MAX {
        "is too long"
    } else if OF_THE_STAGE.contains(&name) {
        "is a word of the stage; give it a capital"
    } else if RESERVED.iter().any(|word| same_name(word, name))
        || name.strip_prefix(['n', 'c', 'N', 'C']).is_some_and(is_id)
    {
        "already has a meaning"
    } else {
        return Ok(name);
    };
    Err(line.problem(1, format!("`{name}` {why}")).expected(expected))
}

fn part<'a>(line: &'a Line, kind: Kind, so_far: &Blueprint) -> Result<(Part, Values<'a>), Problem> {
    let name = name(line)?;
    if kind == Kind::Users && !so_far.parts.is_empty() {
        let problem = line.problem(0, "a design has only one part for its users");
        return Err(problem.expected("a line `request` for each kind of request"));
    }
    if so_far.find(name).is_some() {
        let problem = line.problem(1, format!("there is already a part {name}"));
        return Err(problem.expected("a name of its own"));
    }
    let values = Values::read(line, 2, &kind.settings(), name)?;

    let (count, queue, time) = match kind {
        Kind::Service => (values.count(WORKERS), values.count(QUEUE), Some(TIME)),
        Kind::Database => (values.count(CONNECTIONS), values.count(QUEUE), Some(QUERY_TIME)),
        Kind::Cache => (1, CACHE_QUEUE, Some(LOOKUP_TIME)),
        Kind::Users | Kind::Balancer | Kind::Queue => (0, 0, None),
    };
    let time = time.map(|time| work(&values, time, name)).transpose()?;
    let (details, copies) = details(kind, &values, name, time)?;
    let part = Part {
        name: name.to_string(),
        kind,
        line: line.number,
        shards: values.count(SHARDS),
        copies,
        nodes: Vec::new(),
        regions: values.names(IN),
        is_global: values.is_on(GLOBAL),
        workers: time.map(|time| Workers { count, queue, time }),
        details,
        calls: Vec::new(),
    };
    Ok((part, values))
}

/// Returns the settings of the kind, and the number of nodes of a shard.
fn details(
    kind: Kind,
    values: &Values<'_>,
    name: &str,
    work: Option<Work>,
) -> Result<(Details, u32), Problem> {
    let mut copies = values.count(REPLICAS);
    let details = match kind {
        Kind::Users => Details::Users,
        Kind::Balancer => Details::Balancer(BalancerRules {
            policy: POLICY.words()[values.count(POLICY) as usize],
            check: values.optional(CHECK),
            limit: values.optional(LIMIT).map(|limit| limit as u32),
        }),
        Kind::Service => {
            let scaling = values.is_on(MAX).then(|| Scaling {
                least: copies,
                target: values.count(TARGET),
                every: values.time(EVERY),
                startup: values.time(STARTUP),
                cooldown: values.time(COOLDOWN),
            });
            if scaling.is_some() && values.count(MAX) < copies {
                let message = format!("{name} starts with {copies} replicas, which is more");
                return Err(values.problem(MAX, message).expected(format!("at least {copies}")));
            }
            copies = copies.max(values.count(MAX));
            let (errors, is_blocking) = (values.count(ERRORS), values.is_on(BLOCKING));
            Details::Service(ServiceRules { errors, is_blocking, scaling })
        }
        Kind::Cache => Details::Cache(CacheRules {
            capacity: values.count(CACHE_CAPACITY),
            ttl: values.optional(TTL),
            coalesces: values.is_on(COALESCE),
        }),
        Kind::Database => {
            copies = 1 + values.count(FOLLOWERS);
            Details::Database(DatabaseRules {
                reads: [Reads::Any, Reads::Primary, Reads::Replicas][values.count(READS) as usize],
                lag: values.time(LAG),
                apply: values
                    .optional(APPLY)
                    .unwrap_or(work.map_or(0, Work::typical) / APPLY_SPEED),
                is_sync: values.is_on(SYNC),
                failover: values.optional(FAILOVER).filter(|_| copies > 1),
            })
        }
        Kind::Queue => Details::Queue(QueueRules {
            capacity: values.count(QUEUE_CAPACITY),
            deliveries: values.count(DELIVERIES),
        }),
    };
    Ok((details, copies))
}

fn work(values: &Values<'_>, time: &Setting, name: &str) -> Result<Work, Problem> {
    let median = values.time(time);
    let (why, expected) = match (values.get(time), values.optional(P99)) {
        (Value::Mean(mean), None) => return Ok(Work::Exponential { mean }),
        (Value::Mean(_), Some(_)) => ("follows from its exponential time", "no `p99`"),
        (_, None) => return Ok(Work::Fixed(median)),
        (_, Some(p99)) if p99 < median => ("is below its median", "at least its `time`"),
        (_, Some(p99)) => return Ok(Work::LogNormal { median, p99 }),
    };
    Err(values.problem(P99, format!("the 99th percentile of {name} {why}")).expected(expected))
}

fn requests<'a>(lines: impl Iterator<Item = &'a Line>) -> Result<Vec<Request>, Problem> {
    let (mut requests, mut unshared) = (Vec::<Request>::new(), Vec::new());
    let (mut left, mut last) = (WHOLE, None);
    for line in lines {
        let name = name(line)?;
        if requests.len() == REQUESTS_MAX {
            let message = format!("a design has at most {REQUESTS_MAX} kinds of request");
            return Err(line.problem(0, message));
        }
        if requests.iter().any(|other| same_name(&other.name, name)) {
            return Err(line.problem(1, format!("there is already a kind of request {name}")));
        }
        let values = Values::read(line, 2, REQUEST_SETTINGS, name)?;
        let share = values.count(SHARE);
        let too_much = || values.problem(SHARE, format!("with {name}, the shares exceed 100%"));
        left = left.checked_sub(share).ok_or_else(too_much)?;
        unshared.extend((!values.is_on(SHARE)).then_some(requests.len()));
        let does = match values.place(REQUEST_DOES) {
            Some(_) => REQUEST_DOES.words()[values.count(REQUEST_DOES) as usize],
            None => usual_access(name),
        };
        let access = if does == "write" { Access::Write } else { Access::Read };
        requests.push(Request { name: name.to_string(), share, access });
        last = Some(values);
    }

    let Some(last) = last else {
        let usual = |name: &str, share, access| Request { name: name.to_string(), share, access };
        return Ok(vec![
            usual("read", 900_000, Access::Read),
            usual("write", 100_000, Access::Write),
        ]);
    };
    for (done, request) in unshared.iter().enumerate() {
        requests[*request].share = left / (unshared.len() - done) as u32;
        left -= requests[*request].share;
    }
    if left > 0 {
        let problem = last.problem(SHARE, "the shares of the requests are below 100%".to_string());
        return Err(problem.expected("a kind without a `share`, which gets the rest"));
    }
    Ok(requests)
}

/// Reads `call App > Orders …`, and returns the caller and the settings of the line too.
fn call<'a>(
    line: &'a Line,
    blueprint: &Blueprint,
    parts: &[Values<'_>],
) -> Result<(usize, Call, Values<'a>), Problem> {
    let names = |fits: &dyn Fn(usize, &Part) -> bool| {
        let fitting = blueprint.parts.iter().enumerate().filter(|(index, it)| fits(*index, it));
        Vec::from_iter(fitting.map(|(_, part)| &part.name))
    };
    let can_call = |caller: usize, callee: usize| {
        let [from, to] = [caller, callee].map(|part| blueprint.parts[part].kind);
        from.callees().contains(&to) && !blueprint.reached_from(callee).contains(&caller)
    };
    let part_at = |place: usize, fits: &dyn Fn(usize, &Part) -> bool| {
        let name = line.word(place, "a part").map_err(|it| it.offering(names(fits)))?;
        let unknown = || line.problem(place, format!("there is no part `{name}`"));
        blueprint.find(name).ok_or_else(|| unknown().offering(names(fits)))
    };
    let all = 0..blueprint.parts.len();
    let caller = part_at(1, &|caller, _| all.clone().any(|callee| can_call(caller, callee)))?;
    let from = &blueprint.parts[caller];
    let mut arrows = line.words.iter().enumerate().take(5).skip(2);
    if let Some((place, _)) = arrows.find(|(at, it)| it.contains(if *at == 2 { '<' } else { '>' }))
    {
        let why = "a call has one caller, and then one callee";
        return Err(line.problem(place, why).expected(CALL_FORM));
    }
    if line.words.get(2).is_none_or(|arrow| arrow != ">") {
        return Err(line.problem(2, "an arrow is missing here").offering([">"]));
    }
    let callee = part_at(3, &|callee, _| can_call(caller, callee))?;
    let to = &blueprint.parts[callee];
    if !from.kind.callees().contains(&to.kind) {
        let why = match (from.kind, to.kind) {
            (Kind::Database, _) => "a database only answers",
            (_, Kind::Users) => "users only ask",
            (Kind::Queue, _) => "a queue delivers to services",
            _ => "a balancer passes requests on to services, caches and balancers",
        };
        return Err(line.problem(3, format!("{} cannot call {}: {why}", from.name, to.name)));
    }

    let owner = format!("the call from {} to {}", from.name, to.name);
    let values = Values::read(line, 4, &from.kind.call_settings(), &owner)?;
    let cache = values.names(CACHE).pop().map(|name| {
        let is_cache = |part: &usize| blueprint.parts[*part].kind == Kind::Cache && *part != callee;
        let wrong = || values.problem(CACHE, format!("{owner} cannot use `{name}` as its cache"));
        let cache = blueprint.find(&name).filter(is_cache);
        cache.ok_or_else(|| {
            wrong().expected(CACHE.expected()).offering(names(&|part, _| is_cache(&part)))
        })
    });
    let call = Call {
        line: line.number,
        callee,
        cache: cache.transpose()?,
        access: [None, Some(Access::Read), Some(Access::Write)][values.count(DOES) as usize],
        requests: kinds(&values, &blueprint.requests)?,
        chance: values.count(CHANCE),
        mode: [Mode::Sequence, Mode::Parallel, Mode::Async][values.count(MODE) as usize],
        times: values.count(TIMES),
        is_optional: values.is_on(OPTIONAL),
        weight: values.count(WEIGHT),
        guards: guards(from.kind, &parts[caller], &values),
    };
    Ok((caller, call, values))
}

/// The kinds of request that make a call, a bit for each.
fn kinds(values: &Values<'_>, requests: &[Request]) -> Result<u32, Problem> {
    let mut kinds = if values.place(FOR).is_some() { 0 } else { u32::MAX };
    for name in values.names(FOR) {
        let Some(kind) = requests.iter().position(|it| same_name(&it.name, &name)) else {
            let problem = values.problem(FOR, format!("there is no kind of request `{name}`"));
            return Err(problem.offering(requests.iter().map(|it| &it.name)));
        };
        kinds |= 1 << kind;
    }
    Ok(kinds)
}

/// The guards of a call: its own, or else those of its caller.
fn guards(kind: Kind, caller: &Values<'_>, call: &Values<'_>) -> Guards {
    let get = |setting| if call.place(setting).is_some() { call } else { caller }.optional(setting);
    let timeout = match kind {
        Kind::Users => PATIENCE,
        Kind::Queue => REDELIVERY,
        _ => TIMEOUT,
    };
    Guards {
        timeout: get(timeout).unwrap_or(0),
        retries: get(RETRIES).unwrap_or(0) as u8,
        backoff: get(BACKOFF),
        has_jitter: get(JITTER).is_some(),
        has_budget: get(BUDGET).is_some(),
        breaker: get(BREAKER),
        bulkhead: get(BULKHEAD).map(|limit| limit as u32),
    }
}
