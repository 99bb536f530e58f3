//! The tables of size limits. Each value comes from the constant that the code enforces.

use std::fmt::Display;
use std::fs;

use interleave::cli::limits as cli;
use interleave::formats::{self, LogLimits};
use interleave::lesson::{self, inbox};
use interleave::player::limits as page;
use interleave::protocols::communication::{map_reduce, pub_sub};
use interleave::protocols::consensus::{multi_paxos, raft};
use interleave::protocols::membership::election;
use interleave::protocols::partitioning::consistent_hashing;
use interleave::protocols::services::balancing;
use interleave::protocols::time::clocks;
use interleave::protocols::{self, blocks};
use interleave::scenario::{limits as scenario, link};
use interleave::sim::{self, load, memory};
use interleave::types::{SECOND, Time};
use interleave::{check, draw, spec};
use interleave_analysis::explore::schedules;
use interleave_analysis::sweep;
use interleave_design as design;
use interleave_exercise::{diagram, schedule};
use interleave_sandbox::limits::{self as sandbox, KIB, MIB};
use interleave_sandbox::programs;
use interleave_sql::limits as sql;
use interleave_user_code::{self as user_code, Limits};

use super::{table_head, table_row};

const GIB: usize = 1 << 30;
const HOUR: Time = 3_600 * SECOND;

/// The tables that have been written so far.
#[derive(Default)]
struct Tables(String);

impl Tables {
    /// Starts a table under a heading. `note` is an introduction, or empty.
    fn area(&mut self, heading: &str, note: &str) {
        self.0 += &format!("\n### {heading}\n\n");
        if !note.is_empty() {
            self.0 += &format!("{note}\n\n");
        }
        self.0 += &table_head(&["what", "limit"]);
    }

    fn row(&mut self, what: &str, limit: String) {
        self.0 += &table_row(&[what, &limit]);
    }

    /// Adds a limit that is a plain number.
    fn count(&mut self, what: &str, limit: impl Display) {
        self.row(what, number(limit));
    }
}

/// Returns a whole number with commas between the thousands.
fn number(value: impl Display) -> String {
    let mut text = value.to_string();
    let mut place = text.len();
    while place > 3 {
        place -= 3;
        text.insert(place, ',');
    }
    text
}

fn bytes(value: impl TryInto<usize>) -> String {
    let Ok(value) = value.try_into() else { panic!("a size that fits into memory") };
    for (unit, name) in [(GIB, "GiB"), (MIB, "MiB"), (KIB, "KiB")] {
        if value >= unit && value % (unit / 2) == 0 {
            return format!("{} {name}", value as f64 / unit as f64);
        }
    }
    format!("{} bytes", number(value))
}

fn duration(time: Time) -> String {
    if time >= HOUR {
        return format!("{} h", time as f64 / HOUR as f64);
    }
    format!("{} s", time as f64 / SECOND as f64)
}

/// Converts a size that is proportional to the width of a pointer, to a target of so many bits.
fn on_target(size: usize, bits: usize) -> String {
    bytes(size / usize::BITS as usize * bits)
}

pub fn all() -> String {
    let mut tables = Tables::default();
    scenarios(&mut tables);
    runs(&mut tables);
    loads(&mut tables);
    exercises(&mut tables);
    statements(&mut tables);
    designs(&mut tables);
    own_code(&mut tables);
    maelstrom(&mut tables);
    lessons(&mut tables);
    hand_ins(&mut tables);
    scorm(&mut tables);
    histories(&mut tables);
    logs(&mut tables);
    frames(&mut tables);
    tables.0
}

fn scenarios(t: &mut Tables) {
    t.area("Scenarios and links", "");
    t.row("size of a scenario", bytes(scenario::MAX_TEXT));
    t.count("actions", scenario::MAX_ACTIONS);
    t.row("`say` lines and `expect` lines", format!("{} each", scenario::MAX_REMARKS));
    t.count("characters in a word or a quoted text", scenario::MAX_STRING);
    t.count("characters in the name of a node or a region", scenario::MAX_NAME);
    t.count("nodes, including clients", scenario::MAX_NODES);
    t.count("regions", sim::region::MAX_REGIONS);
    t.row("virtual time, and the offset of a clock", duration(scenario::MAX_TIME));
    t.row("drift of a clock", format!("±{} %", scenario::MAX_DRIFT_PPM / 10_000));
    t.count("operations in one `random` action", spec::RANDOM_MAX);
    t.count("errors reported for one scenario", scenario::MAX_DIAGNOSTICS);
    t.row("size of a link", bytes(link::MAX_LINK));
}

fn runs(t: &mut Tables) {
    t.area("Runs and exports", "");
    t.count("events in `run` and `check` (the run then stops)", scenario::MAX_EVENTS);
    t.count("messages in flight (further messages are lost)", sim::core::MAX_IN_FLIGHT);
    t.row("memory for all runs in the browser", on_target(memory::BUDGET, 32));
    t.row("memory for all runs on a 64-bit command line", on_target(memory::BUDGET, 64));
    t.count("requests and commands in an exhaustive search", schedules::MAX_REQUESTS);
    t.count("frames of a GIF (the end of a longer run plays faster)", cli::GIF_FRAMES);
    t.count("characters in a Mermaid diagram (the rest is cut off)", formats::mermaid::MAX_TEXT);
}

fn loads(t: &mut Tables) {
    t.area("Load", "");
    t.count("requests per second", load::MAX_RATE);
    t.count("open requests (further arrivals are refused)", load::MAX_OPEN);
    t.count("`keys`", load::MAX_KEYS);
    t.row("`skew`", (f64::from(load::MAX_SKEW) / 100.0).to_string());
    t.row("`patience`", duration(load::MAX_PATIENCE));
    t.count("`queue` of a `serve` action", load::MAX_QUEUE);
    t.count("factor of a `slow` action", load::Slowdown::MAX);
    t.row("`bandwidth`", format!("{} GB/s", load::MAX_BANDWIDTH / 1_000_000_000));
    t.count("runs in a sweep", sweep::MAX_RUNS);
    t.count("expected requests in all runs of a sweep", sweep::MAX_REQUESTS);
}

fn exercises(t: &mut Tables) {
    t.area("Exercises and given states", "");
    t.count("`ask` lines", scenario::MAX_QUESTIONS);
    t.count("`raft`: entries in a given log", raft::ENTRIES_MAX);
    t.count("`paxos`: number of a ballot", blocks::ballot::ROUND_MAX);
    t.count("`multi_paxos`: slots in a given log", multi_paxos::SLOTS_MAX);
    t.count("`clocks`: named events of a node", clocks::NAMES_MAX);
    t.count("`clocks`: letters in the name of an event", clocks::LETTERS_MAX);
    t.count("`clocks`: events in a run with questions", clocks::EVENTS_MAX);
    t.count("`clocks`: columns of a diagram", diagram::COLUMNS_MAX);
    t.count("hash ring: `size`", consistent_hashing::SIZE_MAX);
    t.count("hash ring: tokens or keys in a `given` line", consistent_hashing::POSITIONS_MAX);
    t.count("schedule: steps", schedule::STEPS_MAX);
    t.count("schedule: transactions", schedule::TRANSACTIONS_MAX);
    t.count("schedule: keys", schedule::ROWS_MAX);
    t.count("`election`: given number of a server", election::NUMBER_MAX);
    t.count("`balancing`: given weight of a server", balancing::WEIGHT_MAX);
    t.count("`pub_sub`: given filters of a subscriber", pub_sub::FILTERS_MAX);
    t.count("`map_reduce`: characters in the given text", map_reduce::LETTERS_MAX);
}

fn statements(t: &mut Tables) {
    t.area("SQL", "");
    t.row("size of a script", bytes(sql::MAX_TEXT));
    t.count("sessions", sql::MAX_SESSIONS);
    t.count("tables", sql::MAX_TABLES);
    t.count("columns in a table", sql::MAX_COLUMNS);
    t.count("statements, without the final `COMMIT` of each session", sql::MAX_STATEMENTS);
    t.count("rows in all `VALUES` lists together", sql::MAX_ROWS);
    t.count("tokens in a statement", sql::MAX_TOKENS);
    t.count("nesting depth of an expression", sql::MAX_DEPTH);
    t.count("characters in a text value", sql::MAX_LENGTH);
    t.count("digits in a number", sql::MAX_DIGITS);
    t.count("row changes (further writes fail with error 54000)", sql::MAX_CHANGES);
}

fn designs(t: &mut Tables) {
    t.area(
        "Designs",
        "The limit on nodes includes the replicas that autoscaling may start. \
         Two designs side by side share this limit.",
    );
    t.count("nodes", design::NODES_MAX);
    t.count("`call` lines", design::CALLS_MAX);
    t.count("kinds of request", design::REQUESTS_MAX);
    t.count("calls caused by one request, without retries", design::FAN_OUT_MAX);
    t.count("characters in a name", design::NAME_MAX);
    t.count("events simulated to trace one request", sim::request::MOST_EVENTS);
    t.count("rows in the picture of a trace (the text has all rows)", draw::request::MOST_ROWS);
}

/// Returns the limit on pending timers, which the JavaScript around a node's code enforces.
fn pending_timers() -> u32 {
    let source = fs::read_to_string("crates/sandbox/src/prelude/time.js").expect("the prelude");
    let line = source.lines().find_map(|line| line.strip_prefix("const TIMERS_MAX = "));
    line.expect("the constant").trim_end_matches(';').parse().expect("a number")
}

fn messages_per_second(limits: &Limits) -> String {
    format!("{}, plus {} for each node", number(limits.messages), user_code::MESSAGES_PER_PEER)
}

fn own_code(t: &mut Tables) {
    let workload = &protocols::WORKLOADS[0];
    let limits = Limits::OF_CODE;
    t.area(
        "Own code",
        "A node stops if its code exceeds a limit, and the code cannot catch the error. An *event* \
         is a start, a message or a timer, including the `await`s that it resumes. *Fuel* measures \
         work: one event has enough for about 300,000 iterations of an empty `for` loop. The JSON \
         of a message body must be nested less than 128 levels deep.",
    );
    t.count("nodes", workload.servers.max);
    t.count("clients", workload.clients.max);
    t.row("memory of a node", bytes(sandbox::NODE_MIB * MIB));
    t.row("memory of all nodes, divided equally", bytes(sandbox::CLUSTER_MIB * MIB));
    t.row("stack", format!("{} slots (about 330 nested calls)", number(sandbox::STACK_SLOTS)));
    t.row("JSON of a message body, or of a key or value on the disk", bytes(sandbox::JSON_BYTES));
    t.row("size of a disk", bytes(user_code::DISK_BYTES));
    t.row("size of an id or a text in an answer", bytes(user_code::TEXT_MAX));
    t.count("message types", sim::kinds::NUMBERS.len());
    t.count("invariants", user_code::INVARIANTS_MAX);
    t.count("pending timers, `sleep`s and `rpc`s of a node", pending_timers());
    t.count("characters in a log line (the rest is cut off)", sandbox::TEXT_CHARS);
    t.count("fuel in one event", sandbox::FUEL_PER_EVENT);
    t.count("log lines in one event", sandbox::LOGS_PER_EVENT);
    t.count("messages, timer changes, writes and logs in one event", sandbox::EFFECTS_PER_EVENT);
    t.count("fuel of a node per virtual second", limits.fuel);
    t.row("messages from a node per virtual second", messages_per_second(&limits));
    t.count("timers of a node that fire per virtual second", user_code::TIMERS);
    t.count("log lines of a node per virtual second", limits.logs);
    t.row("events and output of a run, divided among the nodes", bytes(limits.run_bytes));
    t.count(
        "separate ranges among the possible sums of a counter (with more, the result is undecided)",
        check::workloads::RANGES_MAX,
    );
}

fn maelstrom(t: &mut Tables) {
    let workload = &protocols::WORKLOADS[0];
    let limits = Limits::OF_PROGRAMS;
    t.area(
        "Maelstrom programs",
        "A program fails the test if it exceeds a limit on time, output or memory. \
         A report that exceeds its limits is shortened, and says so.",
    );
    // Maelstrom's services take the place of one node.
    t.count("nodes", workload.servers.max - 1);
    t.count("nodes and clients together (further clients are left out)", scenario::MAX_NODES - 1);
    t.row("time to answer the first `topology`", duration(user_code::FIRST_TOPOLOGY_WAIT));
    t.row("time to answer `init` or a later `topology`", duration(user_code::SETUP_WAIT));
    t.row("size of a line of output", bytes(programs::LINE_BYTES));
    t.row("messages from a node per second", messages_per_second(&limits));
    t.count("log lines of a node per second", limits.logs);
    t.row("output of a test, divided among the nodes", bytes(limits.run_bytes));
    t.row("WASI module: size of the file", bytes(programs::MODULE_BYTES));
    t.count("WASI module: calls and loop iterations without waiting", programs::FUEL_PER_TURN);
    t.row("WASI module: memory of a node", bytes(sandbox::MODULE_MIB * MIB));
    t.row("WASI module: memory of all nodes, divided equally", bytes(sandbox::MODULES_MIB * MIB));
    t.count("report: events in the diagram", cli::REPORT_EVENTS);
    t.count("report: rows of the history", cli::REPORT_FOLDS * cli::FOLD_ROWS);
    t.count("report: log lines", cli::REPORT_LOG_LINES);
    t.count("report: last log lines of a node that has stopped", user_code::LAST_LINES);
}

fn lessons(t: &mut Tables) {
    t.area(
        "Lessons and courses",
        "If a lesson or a course is too large for a link, share it as a file. The conditions of a \
         step are its lines `fact`, `choice`, `and`, `fails when`, `wrong`, `may change` and \
         `may add`. In a code task, the code may compute for about one second per run, on average. \
         In other steps, a run that checks the lesson stops after about 2,000 calls of small handlers.",
    );
    t.row("size of a lesson or a course", bytes(lesson::read::BYTES_MAX));
    t.count("lessons in a course", lesson::course::LESSONS_MAX);
    t.count("steps in a lesson", lesson::read::STEPS_MAX);
    t.count("beats (sentences) in a step", lesson::read::BEATS_MAX);
    t.count("conditions in a step", lesson::read::CHECKS_MAX);
    t.count("items in a list with `;`, or nodes in a `tap`", lesson::read::PARTS_MAX);
    t.count("events in a checked run", lesson::EVENTS_MAX);
    t.count("`runs` of a code task", lesson::code::RUNS_MAX);
    t.count("errors reported for one file", lesson::read::PROBLEMS_MAX);
}

fn hand_ins(t: &mut Tables) {
    t.area(
        "Hand-ins",
        "Each limit applies to one file that you grade, with everything inside it. If the archive \
         of one student is refused, the other students are still graded.",
    );
    t.row("size of the file, and of each file inside it", bytes(inbox::FILE_MAX));
    t.row("unpacked size of all archives in the file", bytes(inbox::UNPACKED_MAX));
    t.row("files and hand-ins inside the file", format!("{} each", number(inbox::ENTRIES_MAX)));
    t.count("nesting depth of archives and mails", inbox::DEPTH_MAX);
    t.count("parts of a mail", inbox::PARTS_MAX);
    t.count("nesting depth of the parts of a mail", inbox::NESTING_MAX);
    t.count("cells in a table, or values in a JSON file", inbox::VALUES_MAX);
}

fn scorm(t: &mut Tables) {
    t.area(
        "SCORM",
        "Interleave refuses to package a course whose basic progress could exceed its limit.",
    );
    t.count(
        "characters saved for an attempt (further details are dropped)",
        lesson::suspend::LENGTH_MAX,
    );
    t.row("basic progress (steps, answers and results)", bytes(lesson::suspend::ROOM));
    t.count("characters in a reported response", lesson::tracking::TEXT_MAX);
}

/// Returns a limit that differs between the command line and the browser.
fn both(command_line: String, browser: String) -> String {
    format!("{command_line} (browser: {browser})")
}

fn histories(t: &mut Tables) {
    t.area(
        "Histories",
        "The checker searches through possible states. If it reaches the limit on states or \
         memory, its verdict is *undecided*. For long histories, the limit on states is higher.",
    );
    let size = both(bytes(cli::HISTORY_BYTES), bytes(formats::MAX_HISTORY));
    t.row("size of a history, after unpacking", size);
    t.count("values in one list or map", formats::jepsen::VALUES_MAX);
    let browser = || on_target(page::HISTORY_MEMORY, 32);
    t.row("memory for reading", both(bytes(cli::READING_MEMORY), browser()));
    t.row("memory for reading and checking", both(bytes(cli::CHECKING_MEMORY), browser()));
    let states = both(number(cli::HISTORY_SEARCH.states), number(check::Limits::default().states));
    t.row("states searched for each key", states);
}

fn logs(t: &mut Tables) {
    t.area("Logs with vector clocks", "");
    t.row("size of a log", both(bytes(cli::LOG_BYTES), bytes(formats::MAX_LOG)));
    t.row("events", both(number(cli::LOG.events), number(LogLimits::PAGE.events)));
    t.row("hosts", both(number(cli::LOG.hosts), number(LogLimits::PAGE.hosts)));
    t.count("number of events times number of hosts", cli::LOG.clock_entries);
    t.count("errors reported for one log", formats::MAX_FAULTS);
}

fn frames(t: &mut Tables) {
    t.area("Messages to and from frames", "");
    t.count("characters in the `id` of a message", page::SHORT_FIELD);
    t.count("characters in an action, a condition or a note", page::LONGEST_LINE);
    t.count("elements in a list", page::MAX_LIST_LEN);
    t.count("events in one `step`, forward or back", page::MAX_STEP_EVENTS);
    t.count("new events that one `seek` computes", page::MAX_SEEK_EVENTS);
    t.count("`event` messages at once (earlier events are skipped)", page::EVENTS_AT_ONCE);
}
