//! The public paths of the releases. If this file does not compile, restore the item as an alias.
//!
//! Generic methods and the fields of generic structs and of variants are not listed.

#![allow(deprecated, unused_imports, reason = "the paths only have to exist")]

use interleave::protocols::communication::ping::Ping;
use interleave::sim::protocol::Protocol;
use interleave::*;

/// Imports the items of modules and the variants of enums.
macro_rules! items {
    ($($($parent:ident)::+ { $($name:ident)* })*) => {$({
        use interleave::$($parent)::+::{$($name as _),*};
    })*};
}

/// Names the fields of structs.
macro_rules! fields {
    ($($parent:ty { $($name:ident)* })*) => {$(
        let _ = |value: &$parent| {
            $(let _ = &value.$name;)*
        };
    )*};
}

/// Names the methods and constants of types.
macro_rules! members {
    ($($parent:ty { $($name:ident)* })*) => {$($(
        let _ = <$parent>::$name;
    )*)*};
}

#[test]
fn modules_keep_their_items() {
    items! {
        check { Conflict Effect History Interval Judgement Limits Outcome Undecided UntypedCall
            UntypedHistory Verdict explain isolation linearizability linearizability_in_turns
            registers turns Account Bare }
        check::Outcome { Done Refused Unknown }
        check::Verdict { Linearizable NotLinearizable Undecided }
        check::isolation { Anomaly Dependency Edge History Kind Report Status Transaction
            dependencies explain judge judge_in_turns judgement }
        check::isolation::Dependency { Anti PredicateAnti PredicateRead Read RealTime Write }
        check::isolation::Kind { Duplicate G0 G1a G1b G1c G2 G2Item GNonadjacent GSingle
            IncompatibleOrder Internal NoSnapshots Otv P4 Pmp RealTime Unserializable Unwritten }
        check::isolation::Status { Aborted Committed Unknown }
        check::registers { History judge }
        check::turns { Work end_turn finish turn }
        cli { main recording }
        cli::recording { Recording read }
        diagram { camera cone picture run trace window }
        diagram::camera { Axis Camera Columns MAX_EVENTS MOST Sight }
        diagram::camera::Axis { Events Time }
        diagram::cone { Focus Knowledge Relation compare contradicts explain Known verdict }
        diagram::cone::Relation { After Before Concurrent Outside Same }
        diagram::picture { Arrow EventMark Picture Span State Spot Stroke }
        diagram::picture::State { Authority Down Paused Side }
        diagram::run { Describe Recorded Tell }
        diagram::trace { Delivery Entry Host InFlight Kind Line Log Message Reading Trace Fate Sort
            }
        diagram::trace::Delivery { Arrived Copied Lost Missed }
        diagram::trace::Kind { Fault Local Receive Timer }
        diagram::window { EventInfo NO_HOST Window Dot NOBODY }
        draw { Anchor Area Colour Drawing Element Point Scene Shape Subject Theme between fixed
            network panels scene spacetime stage svg text }
        draw::Anchor { End Middle Start }
        draw::Colour { Arc Client ClientFill Edge Focus Following Gen0 Gen1 Gen2 Gen3 Gen4 Gen5 Gen6
            Gen7 Ground Ink Ink2 Ink3 Leading LeadingFill LeadingInk Line Link OnGen Paper Plain
            Settled Suspect SuspectFill Trying TryingFill Violated ViolatedFill }
        draw::Shape { Circle Group Path Rect Text }
        draw::Subject { Link Message Node Step }
        draw::Theme { Dark Light Page Print }
        draw::network { Arrangement Layout Link Logs Node Places Plan badge elements layout link
            logs message node partition quorum roles rows }
        draw::network::Plan { Around Columns Ring Row Rows Tiers }
        draw::network::badge { badge badge_width }
        draw::network::layout { Arrangement Columns EDGE Layout Places Plan REACH Rows Side point_on
            }
        draw::network::layout::Side { Above Below Left Right }
        draw::network::link { Link Way }
        draw::network::logs { Logs head legend row strip }
        draw::network::message { Letters MessageGroup Waiting all colour counts cross heap key
            lost_at picture place travelled }
        draw::network::node { Node circle form role shape timer }
        draw::network::partition { Sides elements members names push_point sides split }
        draw::network::quorum { notes outlines }
        draw::network::roles { key }
        draw::panels { headline large panel under }
        draw::scene { FLIGHTS_MAX LinkPair Scene SharedNode refresh }
        draw::spacetime { Diagram LEAST_PITCH Lanes MARGIN View describe explain intervention
            spacetime }
        draw::stage { Lane figure lanes lay_out log_words picture plan stage }
        draw::svg { write }
        draw::text { FAMILY clip seconds width wrap }
        exchange { MAX_FAULTS MAX_LOG MAX_LOG_EVENTS MAX_LOG_HOSTS clock expression jepsen
            json_lines matcher mermaid picture read recorded shiviz walk }
        exchange::clock { read write }
        exchange::expression { DELIMITER Execution Expression FORMATS Format Found Source add_detail
            add_particular is_log }
        exchange::jepsen { edn is_history judge recording }
        exchange::jepsen::edn { Edn Reader }
        exchange::jepsen::edn::Edn { List Map Nil Word }
        exchange::jepsen::judge { Judge SERVICES judge strongest }
        exchange::jepsen::recording { Recording read }
        exchange::json_lines { event write }
        exchange::matcher { find }
        exchange::mermaid { Diagram MAX_TEXT draw }
        exchange::picture { into_gif into_png into_svg link_in }
        exchange::read { Fault pairs read }
        exchange::recorded { RECORDED Recorded }
        exchange::shiviz { write }
        exchange::walk { Step Walk Window lanes }
        explore { End Expansion Limits Model Progress Search counterexample schedules }
        explore::End { Depth Exhausted States Violated }
        explore::Progress { Pending Reached Unknown }
        explore::counterexample { Counterexample Plan Tried can_search find }
        explore::schedules { Bounds Schedules SearchState }
        lesson { Answers Choice Exercise Lesson Next Prediction Step Suggestion Task definitions
            judge library read }
        lesson::Answers { Choices Server }
        lesson::Task { Exercise Explore Predict Read }
        lesson::definitions { explain explained }
        lesson::judge { Condition }
        lesson::library { TEXTS all }
        lesson::read { read }
        order { Key SortedMap sort_by_key }
        protocols { CATALOG Entry Family GivenError LISTINGS Listing blocks communication consensus
            find listing membership partitioning replication time transactions ballot broadcast
            channel clocks consistent_hashing logs multi_paxos mutual_exclusion mvcc paxos ping
            placement quorum raft sessions }
        protocols::Family { Communication Consensus Membership Partitioning Replication Time
            Transactions }
        protocols::ballot { Ballot }
        protocols::blocks { accounts answers ballot channel clocks logs merkle placement quorum
            sessions siblings }
        protocols::blocks::accounts { Total home is_shown }
        protocols::blocks::answers { answers }
        protocols::blocks::ballot { Ballot }
        protocols::blocks::channel { Arrival Channels Packet }
        protocols::blocks::clocks { hybrid lamport vector }
        protocols::blocks::clocks::hybrid { Hybrid }
        protocols::blocks::clocks::lamport { Lamport Timestamp }
        protocols::blocks::clocks::vector { Vector }
        protocols::blocks::logs { LogRow aligned }
        protocols::blocks::merkle { Tree leaf }
        protocols::blocks::placement { Placement Scheme Server bounded hash jump ketama maglev
            measure modulo rendezvous ring }
        protocols::blocks::placement::Scheme { Bounded Jump Maglev Modulo Rendezvous Ring }
        protocols::blocks::placement::bounded { Parts assign capacity }
        protocols::blocks::placement::jump { Jump bucket scaled }
        protocols::blocks::placement::ketama { key ring }
        protocols::blocks::placement::maglev { Maglev PAPER Permutation SMALL populate }
        protocols::blocks::placement::measure { Bound Figures Rival Trial }
        protocols::blocks::placement::measure::Rival { Ketama Store }
        protocols::blocks::placement::modulo { Modulo }
        protocols::blocks::placement::rendezvous { Rendezvous }
        protocols::blocks::placement::ring { Ring Token place position }
        protocols::blocks::quorum { SERVERS_MAX Tally bit majority nodes replicated_index tally }
        protocols::blocks::quorum::Tally { Lost Open Won }
        protocols::blocks::sessions { Command Journal Machine Requests Session redirect }
        protocols::blocks::sessions::Command { Client NoOp }
        protocols::blocks::siblings { Dot Seen Siblings }
        protocols::broadcast { Broadcast Cast Log Msg Name Order Record State }
        protocols::channel { Arrival Channels Packet }
        protocols::clocks { Clocks Diary History Message Stamps State }
        protocols::communication { ping }
        protocols::communication::ping { Asked Journal Msg Ping State }
        protocols::consensus { multi_paxos paxos raft }
        protocols::consensus::multi_paxos { Accept Accepted Chosen Heartbeat Learn Msg MultiPaxos
            Nack Prepare Promise State ledger state }
        protocols::consensus::multi_paxos::ledger { Ledger Proposal Slot }
        protocols::consensus::multi_paxos::state { Intake Open Recalled Role State }
        protocols::consensus::multi_paxos::state::Role { Candidate Follower Leader }
        protocols::consensus::paxos { Msg Paxos State state }
        protocols::consensus::paxos::state { Journal Phase Proposal State Text ballot_of }
        protocols::consensus::paxos::state::Phase { Accept Idle Prepare }
        protocols::consensus::raft { AppendEntries AppendEntriesReply AppendOutcome Msg Raft
            RequestVote RequestVoteReply State log state }
        protocols::consensus::raft::AppendOutcome { Conflict OldTerm Success }
        protocols::consensus::raft::log { Command Entries Entry Index Log Term }
        protocols::consensus::raft::state { Peer Recalled Role State }
        protocols::consensus::raft::state::Role { Candidate Follower Leader }
        protocols::consistent_hashing { ConsistentHashing }
        protocols::logs { LogRow aligned }
        protocols::membership { coordination detectors election gossip locks split_brain swim }
        protocols::membership::coordination { Call Coordination Ephemeral Leaders Msg State }
        protocols::membership::detectors { Detectors Heartbeat State Suspicions arrivals }
        protocols::membership::detectors::arrivals { Arrivals PHI Spread lateness phi }
        protocols::membership::election { Election Msg Rank State }
        protocols::membership::gossip { Gossip Msg News Seen State }
        protocols::membership::locks { Leases Locks Msg State }
        protocols::membership::split_brain { Copy Hello History Msg SplitBrain State }
        protocols::membership::swim { Claim Msg Opinions PERIOD Probe State Status Swim timeouts }
        protocols::membership::swim::Status { Alive Dead Suspect }
        protocols::membership::swim::timeouts { Suspicion Timeouts duration suspicion transmissions
            }
        protocols::multi_paxos { Accept Accepted Chosen Heartbeat Learn Msg MultiPaxos Nack Prepare
            Promise State ledger state }
        protocols::multi_paxos::ledger { Ledger Proposal Slot }
        protocols::multi_paxos::state { Intake Open Role State }
        protocols::mutual_exclusion { Grants Msg MutualExclusion Say State }
        protocols::mvcc { Msg Mvcc State conflicts diary level locks state store versions }
        protocols::mvcc::conflicts { Conflicts Record Structure }
        protocols::mvcc::diary { Diary Entry Line }
        protocols::mvcc::level { Flaws Level Rules Victim Winner }
        protocols::mvcc::locks { Held Locks Mode Need Wait }
        protocols::mvcc::state { Session State }
        protocols::mvcc::store { CONCURRENT_UPDATE DEADLOCK DEPENDENCIES Incident Report Store
            Transaction }
        protocols::mvcc::versions { Commit Row Sight TransactionId Version Versions value }
        protocols::partitioning { consistent_hashing }
        protocols::partitioning::consistent_hashing { ConsistentHashing }
        protocols::paxos { Msg Paxos State state }
        protocols::paxos::state { Journal Phase Proposal State Text ballot_of }
        protocols::ping { Asked Diary Msg Ping State }
        protocols::placement { Placement Scheme Server bounded hash jump ketama maglev measure
            modulo rendezvous ring }
        protocols::placement::bounded { Parts assign capacity }
        protocols::placement::jump { Jump bucket scaled }
        protocols::placement::ketama { key ring }
        protocols::placement::maglev { Maglev PAPER Permutation SMALL populate }
        protocols::placement::measure { Bound Figures Rival Trial }
        protocols::placement::modulo { Modulo }
        protocols::placement::rendezvous { Rendezvous }
        protocols::placement::ring { Ring Token place position }
        protocols::quorum { SERVERS_MAX Tally bit majority nodes replicated_index tally }
        protocols::raft { AppendEntries AppendEntriesReply AppendOutcome Msg Raft RequestVote
            RequestVoteReply State log state }
        protocols::raft::log { Command Entries Entry Index Log Term }
        protocols::raft::state { Peer Role State }
        protocols::replication { atomic_register crdt multi_leader primary_replica quorum_store }
        protocols::replication::atomic_register { AtomicRegister Copy Ended Monitor Msg Operation
            State Version }
        protocols::replication::crdt { Change Crdt Document Journal Letter Monitor Msg Stamp State
            Update }
        protocols::replication::crdt::Update { Erase Like Tag Title Type Untag }
        protocols::replication::multi_leader { Edit Items Journal Lists Monitor Msg MultiLeader
            Numbered Shared State }
        protocols::replication::multi_leader::Edit { Insert Nothing Remove }
        protocols::replication::primary_replica { Entry Log Monitor Msg Position PrimaryReplica
            State }
        protocols::replication::quorum_store { Copy Hashes Journal Monitor Msg QuorumStore State
            Written }
        protocols::sessions { Command Journal Machine Requests Session redirect }
        protocols::time { broadcast clocks mutual_exclusion hybrid lamport vector }
        protocols::time::broadcast { Broadcast Envelope Log Msg Name Order Record State }
        protocols::time::broadcast::Order { Causal Fifo None Total }
        protocols::time::clocks { Clocks History Journal Message Stamps State }
        protocols::time::hybrid { Hybrid }
        protocols::time::lamport { Lamport Timestamp }
        protocols::time::mutual_exclusion { Grants Msg MutualExclusion Stamped State }
        protocols::time::vector { Vector }
        protocols::transactions { atomic_commit idempotence mvcc saga write_ahead_log }
        protocols::transactions::atomic_commit { AtomicCommit Done Knowledge Msg Vote }
        protocols::transactions::atomic_commit::Knowledge { Outcome PreCommitted Recovered Uncertain
            }
        protocols::transactions::atomic_commit::Vote { No Read Yes }
        protocols::transactions::idempotence { Idempotence Key Msg Payment State }
        protocols::transactions::mvcc { Msg Mvcc State conflicts journal level locks state store
            versions }
        protocols::transactions::mvcc::conflicts { Conflicts Record Structure }
        protocols::transactions::mvcc::journal { Entry Journal Line }
        protocols::transactions::mvcc::level { Flaws Level Rules Victim Winner }
        protocols::transactions::mvcc::level::Level { ReadCommitted ReadUncommitted RepeatableRead
            SerializableLocks SerializableSsi Snapshot }
        protocols::transactions::mvcc::level::Victim { Last Youngest }
        protocols::transactions::mvcc::level::Winner { FirstCommitter FirstUpdater }
        protocols::transactions::mvcc::locks { Held Locks Mode Need Wait }
        protocols::transactions::mvcc::locks::Mode { Exclusive Shared }
        protocols::transactions::mvcc::locks::Need { Change Row }
        protocols::transactions::mvcc::state { Session State }
        protocols::transactions::mvcc::store { CONCURRENT_UPDATE DEADLOCK DEPENDENCIES Incident
            Report Store Transaction }
        protocols::transactions::mvcc::store::Incident { Answered ConcurrentUpdate Dangerous
            Deadlock GoesOn LookedAgain Waits }
        protocols::transactions::mvcc::versions { Commit Row TransactionId Version Versions
            Visibility value }
        protocols::transactions::mvcc::versions::Visibility { Newest Snapshot }
        protocols::transactions::saga { Msg Ordered Saga }
        protocols::transactions::saga::Ordered { Do Finished Undo }
        protocols::transactions::write_ahead_log { Msg WriteAheadLog }
        scenario { Diagnostic Document Expect LANES Parsed Say Scenario VERSION action anomalies
            bench captions commentary complete cursor diagnostic document expect fact fuzz glossary
            lex library limits link narration parse parse_bytes print revise run shrink trace units
            }
        scenario::action { ActionContext CLIENT_KINDS CLIENT_TIMERS VERBS action_words parse_action
            print_action print_scheduled print_target print_untimed read_action read_conditions
            read_rule second_setting unknown_setting Known read_weather }
        scenario::anomalies { ANOMALIES Level Levels Row SEEDS Table levels table }
        scenario::bench { LOADS MODES PROTOCOL Workload bare_loop }
        scenario::captions { statement with_captions }
        scenario::commentary { Commentary }
        scenario::complete { Candidate Completion complete }
        scenario::cursor { Cursor Part Read looks_like_node node_list node_words role_words }
        scenario::diagnostic { Diagnostic Fault Quote nearest one_of quote words_of }
        scenario::document { Document }
        scenario::expect { CallState Condition Counted Expect Expectation Fact FieldFact HistoryFact
            Op When as_number read_expectation }
        scenario::expect::CallState { Any Done Open Refused Unknown }
        scenario::expect::Condition { Down Paused Up }
        scenario::expect::Counted { Condition Role }
        scenario::expect::Expectation { Fact History Holds Recovered Violated }
        scenario::expect::Fact { Answer Calls Condition Count Field Log Note Reached Role Row }
        scenario::expect::HistoryFact { Is IsNot Shows }
        scenario::expect::Op { AtLeast AtMost Equal Less More NotEqual }
        scenario::expect::When { Always At By During Never }
        scenario::fact { Judged Scene }
        scenario::fuzz { Found SEEDS Violation ViolationKind as_counterexample judge operation
            scenario scenario_with sessions Breach BreachKind }
        scenario::fuzz::ViolationKind { History Property Recovery }
        scenario::glossary { TERMS Term all parts terms_in }
        scenario::lex { LexFault Lexed Token bare_or_quoted is_hidden lex quoted visible }
        scenario::library { LibraryEntry Summary all find }
        scenario::limits { AFTER_LAST DEFAULT_UNTIL MANUAL_STEP MAX_ACTIONS MAX_DIAGNOSTICS
            MAX_DRIFT_PPM MAX_EVENTS MAX_NODES MAX_REMARKS MAX_STRING MAX_TEXT MAX_TIME }
        scenario::link { DICTIONARY Link LinkError MAX_LINK Opened Position Target decode encode
            encode_library encode_text library_id open text_of }
        scenario::link::LinkError { BadPosition CutOff Garbled Invalid Lesson NewerVersion NoLink
            TooLarge UnknownPart UnknownScenario }
        scenario::link::Target { Lesson Library Text }
        scenario::narration { Caption Narrator Progress captions next reading_time }
        scenario::narration::Progress { Ended Holds Passes }
        scenario::revise { HeadPlace Span }
        scenario::run { MAX_LOOKS Outcome Position Report Runner advance check_limits run }
        scenario::shrink { shrink shrink_in_turns without_server }
        scenario::trace { describe_with_effects line what tale }
        scenario::units { DELAY_FORM SHARE_FORM TIME_FORM read_delay read_moment read_ppm_signed
            read_range read_share read_signed read_slot read_time show_change show_delay show_moment
            show_range show_share show_signed }
        service { ACCOUNTS Access Account Bank BankOp BankOut Consensus Consistency ConsistencyInfo
            DUPLICATE_KEY Found HAS_FAILED KeyValue KeyValueOp KeyValueOut MultiValue MultiValueOp
            MultiValueOut Nothing OPENING OpError OpInfo Predicate Propose RANDOM Response Rows
            Service ServiceInfo Statement Transactions TransactionsOp TransactionsOut sum workload
            Told }
        service::Access { Append Read Scan Write }
        service::BankOp { Audit Balance Order Transfer }
        service::BankOut { Amount Declined Ok }
        service::Consistency { Causal Eventual Linearizable MonotonicAtomicView MonotonicReads
            MonotonicWrites Pram ReadCommitted ReadUncommitted ReadYourWrites RepeatableRead
            Sequential Serializable SnapshotIsolation StrictSerializable WritesFollowReads }
        service::Found { Given List Siblings Unknown Value Version }
        service::KeyValueOp { Append Cas Delete Get Put }
        service::KeyValueOut { Mismatch Ok Value }
        service::MultiValueOp { Delete Get Put }
        service::MultiValueOut { Ok Values }
        service::Predicate { All AtLeast Equal Multiple }
        service::Response { Count Failed Ok Rows Value }
        service::Rows { Key Where }
        service::Statement { Abort Access Begin Commit }
        service::TransactionsOp { Abort Add Begin Commit Delete Insert Lock Read Write }
        sim { action chunks cluster command core digest explain info memory navigate pair protocol
            recovery rng run session status tally trace tree untimed verdict standing trail }
        sim::action { Action Delay Direction LinkChange MessageRef Moment Rule RuleEffect Scheduled
            Target }
        sim::action::Action { Clock Command Crash Cut Delay Deliver Drop Duplicate Fire Heal Hold
            Isolate Link Network Partition Pause Release Request Restart Resume Rule }
        sim::action::Delay { Tail Uniform }
        sim::action::Direction { BothWays OneWay }
        sim::action::MessageRef { Named Oldest }
        sim::action::RuleEffect { Delay Drop Duplicate }
        sim::action::Target { All Node Role }
        sim::chunks { Chunks }
        sim::cluster { Cluster }
        sim::command { Command example random read usage }
        sim::core { BACKOFF CLIENT_TIMERS Core FlightCore LostFlight MAX_IN_FLIGHT NEVER NodeCore
            REPLY REQUEST Ready RunningTimer SendResult TIMEOUT TimerTag Casualty Launch
            MOST_IN_FLIGHT }
        sim::core::Ready { Message Timer Wake }
        sim::digest { Digest }
        sim::explain { capitalized fault latest main_note sentence step }
        sim::info { ArgInfo ArgKind ClockForm ClockInfo CommandInfo Count Faults FlawInfo Importance
            Info LogWords MarkKind MessageInfo Note NoteInfo ParamInfo ParamKind ParamValue Params
            PropertyInfo PropertyKind RoleInfo StagePart TimerInfo }
        sim::info::ArgKind { Node Number Other Word }
        sim::info::ClockForm { Counter Hybrid Timestamp Vector }
        sim::info::Faults { Any Crashes }
        sim::info::Importance { Detail Step Turn }
        sim::info::MarkKind { Client Decision Fault Leadership Violation }
        sim::info::ParamKind { Choice Count Duration Flag Range }
        sim::info::ParamValue { Choice Count Duration Flag Range }
        sim::info::PropertyKind { Always Sometimes }
        sim::info::StagePart { Around Counts Graph Picture Rows SpaceTime Under }
        sim::memory { BUDGET SHORT SPENT count_with has_room has_room_for_copies make_room used }
        sim::navigate { Kind Search causes effects seek_time step_at }
        sim::navigate::Kind { Any Fault Lost Message Note Request Timer Violation Wake }
        sim::pair { Pair }
        sim::protocol { Answer Cx Effect EffectSink Op Out Packet Protocol Request Servers TimerTag
            Token }
        sim::protocol::Answer { Done Redirect Refused }
        sim::protocol::Effect { CancelTimer Note Reply Send SetTimer }
        sim::protocol::Packet { Message Reply Request }
        sim::recovery { PROMPT judge judge_without_clock }
        sim::rng { Rng Stream high_half mix }
        sim::rng::Stream { Link Node Workload }
        sim::run { Kind Run }
        sim::session { Call ClientRules Flight LinkConditions LinkSnapshot Loss LossReason Mark
            NodeSnapshot Outcome Recovery Session Setup TimerSnapshot Watch LinkShot NodeShot
            TimerShot Weather }
        sim::session::LossReason { Chance Cut Down Dropped Full }
        sim::session::Outcome { Done Open Refused Unknown }
        sim::session::Recovery { Complete Failed Pending }
        sim::standing { Condition Gone Standing sides }
        sim::status { ClusterStatus Condition LostMessage sides }
        sim::tally { DelayCache ROWS Spread Tally Ledger }
        sim::trace { Event EventKind Note Sent Stamp }
        sim::trace::EventKind { Action Missed Receive Timer Wake }
        sim::trail { Kind causes effects next seek_time }
        sim::tree { Branch BranchId MAX_BRANCHES Tree }
        sim::untimed { InFlight act can_arrive messages nodes_digest readable timers }
        sim::verdict { Finding Verdict Verdicts }
        view { Axis Cell ChainRow Count Field Form GraphEdge Head Level MICROSECOND MILLISECOND
            MatrixRow MessageName MessageView NodeId NodeNames NodeView Panel PanelMark Pointer
            Quorum RingOwner RingPlace SECOND Series Span Spot Time Tone TreeNode Unit Value dotted
            read_generation ring_lines ring_owners show_generation }
        view::Form { Bars Curve Line Points Steps }
        view::Panel { Chain Counts Graph Log Matrix Plot Ring Table Tree }
        view::Pointer { Node Step }
        view::Tone { Client Down Following Leading Neutral Settled Suspect Trying Violated }
        view::Unit { Number Thousandths Time }
        view::Value { Bool Duration Int Node Nodes None PerNode Text }
    }
}

#[test]
fn structs_keep_their_fields() {
    fields! {
        check::Conflict { answers before calls minimal part wrong }
        check::Effect { at call }
        check::Judgement { against explanation kept needs_calls order promise shown }
        check::Limits { states }
        check::Undecided { answers explained part }
        check::UntypedCall { answered_at called_at refused }
        check::isolation::Anomaly { edges explanation kind transactions }
        check::isolation::Edge { dependency from key to }
        check::isolation::Report { anomalies committed order undecided }
        check::isolation::Transaction { accesses began_at calls ended_at last_call session status }
        diagram::camera::Camera { anchor axis pace scale x }
        diagram::camera::Columns { first full length xs }
        diagram::cone::Focus { at clock host number }
        diagram::cone::Knowledge { host last newer }
        diagram::picture::Arrow { delivery end from kind minor relation sent to }
        diagram::picture::EventMark { host importance kind mark number relation x }
        diagram::picture::Picture { arrows events known spans }
        diagram::picture::Span { from host state to }
        diagram::run::Recorded { describe run }
        diagram::trace::Entry { at authority clock conditions host importance kind mark messages }
        diagram::trace::Host { client name role }
        diagram::trace::InFlight { due_at from sent sent_at to }
        diagram::trace::Line { at clock host more what }
        diagram::trace::Log { hosts timed title }
        diagram::trace::Message { delivery from kind sent sent_at to }
        diagram::trace::Reading { clock complete form value }
        diagram::window::EventInfo { at host importance kind mark own }
        draw::Area { at height width }
        draw::Drawing { elements height label width }
        draw::Element { attributes children dash shape }
        draw::Point { x y }
        draw::Scene { calls flights in_flight info last_calls links losses names nodes now pictures
            sides step title verdicts }
        draw::network::Arrangement { moved plan ranks }
        draw::network::Link { a apart b layout ways }
        draw::network::Logs { first last }
        draw::network::Node { breaks breaks_first call counted layout logs own_log snapshot }
        draw::network::Places { area brief cells columns crowded height names pictures radius rows
            width }
        draw::network::layout::Columns { area foot head pitch }
        draw::network::layout::Rows { clients foot head logs name name_width pitch right }
        draw::network::link::Way { busy cut held lossy }
        draw::network::message::MessageGroup { at count flight }
        draw::scene::LinkPair { a b back there }
        draw::spacetime::Diagram { camera columns }
        draw::spacetime::Lanes { down height width }
        draw::spacetime::View { compared now position selected }
        draw::stage::Lane { name parts }
        exchange::expression::Execution { events label }
        exchange::expression::Expression { delimiter event }
        exchange::expression::Format { event title }
        exchange::expression::Found { clock event host last_line line more timestamp }
        exchange::expression::Source { expression format skipped text }
        exchange::jepsen::judge::Judge { info }
        exchange::jepsen::recording::Recording { name }
        exchange::mermaid::Diagram { cut_at text }
        exchange::read::Fault { line message }
        exchange::recorded::Recorded { about text title }
        exchange::walk::Step { event nodes }
        exchange::walk::Window { from until }
        explore::Limits { depth progress states }
        explore::counterexample::Counterexample { actions shortest statement text }
        explore::counterexample::Plan { bounds runs servers states }
        explore::counterexample::Tried { depth exhausted runs shrinking states }
        explore::schedules::Bounds { crashes duplicates losses retries timeouts }
        lesson::Choice { text when }
        lesson::Exercise { actions done_when goal hints solution why }
        lesson::Lesson { about description id minutes next question search steps title topic }
        lesson::Next { id question }
        lesson::Prediction { answers question until why }
        lesson::Step { at html play_to scenario task title }
        lesson::Suggestion { action text }
        protocols::Entry { family info kind service }
        protocols::GivenError { message place }
        protocols::Listing { clients family id reference servers service summary title }
        protocols::blocks::accounts::Total { at_start name now }
        protocols::blocks::ballot::Ballot { round }
        protocols::blocks::clocks::hybrid::Hybrid { c l }
        protocols::blocks::clocks::lamport::Timestamp { process time }
        protocols::blocks::logs::LogRow { cell last node up }
        protocols::blocks::placement::Server { id weight }
        protocols::blocks::placement::maglev::Permutation { offset skip }
        protocols::blocks::placement::measure::Bound { most source }
        protocols::blocks::placement::measure::Figures { bytes fullest joined left spread }
        protocols::blocks::placement::measure::Trial { keys servers }
        protocols::blocks::placement::ring::Token { at server }
        protocols::blocks::sessions::Machine { sessions store }
        protocols::blocks::sessions::Requests { appended waiting }
        protocols::consensus::multi_paxos::Accept { ballot chosen command slot }
        protocols::consensus::multi_paxos::Accepted { ballot slot }
        protocols::consensus::multi_paxos::Chosen { chosen first proposals }
        protocols::consensus::multi_paxos::Heartbeat { ballot chosen }
        protocols::consensus::multi_paxos::Learn { first }
        protocols::consensus::multi_paxos::Nack { ballot promised }
        protocols::consensus::multi_paxos::Prepare { ballot first }
        protocols::consensus::multi_paxos::Promise { accepted ballot }
        protocols::consensus::multi_paxos::ledger::Proposal { ballot command }
        protocols::consensus::multi_paxos::state::Intake { count last }
        protocols::consensus::multi_paxos::state::Open { accepted command overdue slot }
        protocols::consensus::paxos::state::Proposal { ballot value }
        protocols::consensus::raft::AppendEntries { entries leader_commit leader_id prev_log_index
            prev_log_term term }
        protocols::consensus::raft::AppendEntriesReply { outcome prev_log_index term }
        protocols::consensus::raft::RequestVote { candidate_id last_log_index last_log_term term }
        protocols::consensus::raft::RequestVoteReply { term vote_granted }
        protocols::consensus::raft::log::Entry { command term }
        protocols::consensus::raft::state::Peer { match_index next_index probing sent_commit }
        protocols::membership::detectors::arrivals::Arrivals { latest }
        protocols::membership::detectors::arrivals::Spread { deviation mean }
        protocols::membership::swim::Claim { about by incarnation status }
        protocols::membership::swim::Probe { target }
        protocols::membership::swim::timeouts::Suspicion { accusers since }
        protocols::membership::swim::timeouts::Timeouts { transmissions }
        protocols::replication::crdt::Document { clock text title titles updates }
        protocols::replication::crdt::Letter { after erased id letter }
        protocols::replication::primary_replica::Entry { command epoch }
        protocols::transactions::mvcc::conflicts::Conflicts { records }
        protocols::transactions::mvcc::conflicts::Record { commit id reads replaced_by snapshot
            wrote }
        protocols::transactions::mvcc::journal::Entry { id transaction }
        protocols::transactions::mvcc::journal::Journal { count lines open }
        protocols::transactions::mvcc::journal::Line { answer asked at client number transaction
            waits }
        protocols::transactions::mvcc::level::Flaws { no_predicate_locks own_writes_unseen
            read_locks_released second_writer_wins snapshot_at_first_write ssi_edge_missing
            vacuum_ignores_snapshots write_locks_released }
        protocols::transactions::mvcc::level::Rules { flaws level victim winner }
        protocols::transactions::mvcc::locks::Held { by key mode }
        protocols::transactions::mvcc::locks::Locks { held predicates waits }
        protocols::transactions::mvcc::locks::Wait { need who }
        protocols::transactions::mvcc::state::Session { answer asked_to_commit client failed number
            transaction }
        protocols::transactions::mvcc::store::Report { answers incidents }
        protocols::transactions::mvcc::store::Store { begun conflicts locks running versions }
        protocols::transactions::mvcc::store::Transaction { id snapshot statement }
        protocols::transactions::mvcc::versions::Row { key versions }
        protocols::transactions::mvcc::versions::Version { commit number value writer }
        protocols::transactions::mvcc::versions::Versions { commits }
        scenario::Diagnostic { column known length line message suggestion }
        scenario::Expect { line text what }
        scenario::Parsed { diagnostics document scenario }
        scenario::Say { at text }
        scenario::Scenario { beside entry expects name poster says script_lines setup stage title
            until until_line }
        scenario::action::ActionContext { entry names }
        scenario::anomalies::Levels { levels param }
        scenario::anomalies::Row { broken promise shown word }
        scenario::anomalies::Table { param rows }
        scenario::commentary::Commentary { captions until }
        scenario::complete::Candidate { what word }
        scenario::complete::Completion { candidates from }
        scenario::cursor::Part { column text }
        scenario::expect::FieldFact { name of op target value }
        scenario::fuzz::Found { digest notes_reached reached steps undecided violation }
        scenario::fuzz::Violation { at because kind }
        scenario::glossary::Term { definition families forms name }
        scenario::lex::LexFault { column length message }
        scenario::lex::Lexed { comment end fault tokens }
        scenario::lex::Token { column length quoted text }
        scenario::library::LibraryEntry { id text }
        scenario::library::Summary { about flawed id protocol title }
        scenario::link::Link { position target }
        scenario::link::Opened { document library made_with position scenario }
        scenario::link::Position { at events }
        scenario::narration::Narrator { waits }
        scenario::revise::HeadPlace { line name }
        scenario::revise::Span { column length line }
        scenario::run::Outcome { decided failure line text }
        scenario::run::Position { at step }
        scenario::run::Report { beside digest notes_reached outcomes steps stopped time verdicts
            violations }
        service::ConsistencyInfo { doc id title transactions what }
        service::OpError { message word }
        service::OpInfo { args doc name }
        service::ServiceInfo { id ops promise title }
        service::TransactionsOut { accesses response }
        sim::action::LinkChange { delay duplicate_ppm fifo loss_ppm }
        sim::action::Moment { at slot }
        sim::action::Rule { effect from kind to until }
        sim::action::Scheduled { action moment recorded }
        sim::cluster::Cluster { engine world }
        sim::command::Command { id }
        sim::core::Core { by_hand losses names network nodes now slot steps up }
        sim::core::FlightCore { due_at held kind name sent_at sent_step to }
        sim::core::LostFlight { lost_at lost_step slot why }
        sim::core::NodeCore { clock crashes paused rng sent }
        sim::core::RunningTimer { due_at set_at tag }
        sim::core::SendResult { copy due_at lost name slot }
        sim::info::ArgInfo { kind name }
        sim::info::ClockInfo { complete form id title }
        sim::info::CommandInfo { args doc id }
        sim::info::Count { default max min }
        sim::info::FlawInfo { caught_by doc id source }
        sim::info::Info { authority clients clocks commands flaws id messages notes params
            properties reference revision roles servers stage summary timers title }
        sim::info::LogWords { place settled }
        sim::info::MessageInfo { doc id reply }
        sim::info::Note { id plain text }
        sim::info::NoteInfo { doc id importance mark plain text }
        sim::info::ParamInfo { doc kind name }
        sim::info::Params { clients flaws servers values }
        sim::info::PropertyInfo { id kind source statement title }
        sim::info::RoleInfo { doc id plural tone }
        sim::info::TimerInfo { doc id }
        sim::run::Kind { info make }
        sim::session::Call { attempts called_at called_step client op outcome }
        sim::session::ClientRules { backoff key retry timeout }
        sim::session::Flight { due_at generation held kind name refusal reply sent_at sent_step to }
        sim::session::LinkConditions { delay duplicate_ppm fifo loss_ppm }
        sim::session::LinkSnapshot { conditions cut held in_flight lost sent }
        sim::session::Loss { flight lost_at why }
        sim::session::Mark { at kind step }
        sim::session::NodeSnapshot { client clock crashes drift_ppm id lamport name offset_us paused
            timers up vector view }
        sim::session::Setup { clients given manual network params script seed }
        sim::session::TimerSnapshot { due_at name set_at }
        sim::session::Watch { properties trace }
        sim::status::ClusterStatus { lost nodes }
        sim::status::Condition { down paused side }
        sim::status::LostMessage { message sent_step to }
        sim::tally::Spread { median most }
        sim::tally::Tally { answered calls client_messages delays latency lost messages outages }
        sim::trace::Event { at broke cause kind lamport node notes reached sent stamps status step
            vector }
        sim::trace::Sent { due_at kind lost message to }
        sim::trace::Stamp { clock value }
        sim::tree::Branch { id parent session }
        sim::untimed::InFlight { digest slot }
        sim::verdict::Finding { at because nodes step }
        sim::verdict::Verdict { finding property }
        view::Axis { label range unit }
        view::Cell { detail generation index label tone }
        view::ChainRow { head joint spots }
        view::Count { detail label number tone total }
        view::Field { durable name paper value }
        view::GraphEdge { detail from label to tone }
        view::Head { label of }
        view::Level { at label tone }
        view::MatrixRow { head marks spots }
        view::MessageName { copy from number }
        view::MessageView { fields generation kind refusal reply summary }
        view::NodeView { fields generation headline letter panels quorums role tone }
        view::PanelMark { index name }
        view::Quorum { entry members needed of what }
        view::RingOwner { arcs generation keys moving name of tokens }
        view::RingPlace { at spot token }
        view::Series { form generation label points tone }
        view::Spot { id label }
        view::TreeNode { branch parent spot }
    }
}

#[test]
fn types_keep_their_methods() {
    members! {
        Ping { client_picture first_server given init kind may_wait message_view new observe
            on_command on_crash on_message on_request on_start on_timer picture promise
            recovery_time tolerates unrecovered view }
        check::Judgement { because of_nothing of_operations of_transactions title }
        check::isolation::Anomaly { forbidden_by }
        check::isolation::Dependency { is_anti label }
        check::isolation::History { add calls_of given name new rename transactions value_given }
        check::isolation::Kind { ALL id title }
        check::isolation::Report { against allows levels }
        check::registers::History { writes }
        diagram::camera::Axis { Order }
        diagram::camera::Camera { capacity fit pan place towards zoom look }
        diagram::camera::Columns { at hit last moment nearest }
        diagram::cone::Focus { chain_to knowledge new own relation relation_to on stands }
        diagram::cone::Relation { Apart }
        diagram::picture::EventMark { is_minor }
        diagram::picture::Picture { update take }
        diagram::trace::Log { new push }
        diagram::trace::Reading { vector }
        diagram::window::Window { authority clear conditions event hosts knows load messages trim
            dot reach settle standings }
        draw::Area { bottom inset meets middle new right }
        draw::Colour { ALL generation reference value variable }
        draw::Drawing { placed push }
        draw::Element { anchor bold child circle corner dashed end fill group line middle opacity
            push rect stroke subject }
        draw::Point { at_angle distance moved new towards }
        draw::Scene { all broken_by broken_first_by last_call link name new node of part split }
        draw::network::Arrangement { new }
        draw::network::Layout { new }
        draw::network::Link { all elements label }
        draw::network::Logs { column end is_settled new }
        draw::network::Node { class elements label new }
        draw::network::Places { along at centre columns_fit has_middle message narrow neighbour path
            radius_of roomy side surrounds terse timers way }
        draw::network::Plan { ALL find word }
        draw::network::message::Letters { letter new }
        draw::scene::SharedNode { log }
        draw::spacetime::Diagram { draw event_at fit moment tooltip }
        draw::spacetime::Lanes { at breadth hosts_at length margin new pitch point split }
        dyn diagram::trace::Trace { authorities captions conditions count describe entry hosts
            in_flight readings says stamps timed standing words }
        dyn sim::session::Session { act act_behind ahead back beside beside_mut calls check_action
            digest event find_message flights forget_one fork head in_flight info judge
            judge_in_turns lane last_calls leave_future link losses marks memory message missing
            names next_at node notes_reached now oldest_flights picture promise recall recovery
            run_to seek setup slot step step_before step_count switch_lane thin verdicts turn }
        exchange::expression::Expression { fault }
        exchange::expression::Source { new unread }
        exchange::jepsen::edn::Edn { get list scalar word }
        exchange::jepsen::edn::Reader { line new rest skip value }
        exchange::jepsen::recording::Recording { of_transactions transactions }
        exchange::walk::Walk { new run }
        exchange::walk::Window { ALL }
        explore::schedules::Schedules { counterexample entry new violation with_progress }
        lesson::Prediction { right }
        lesson::judge::Condition { holds read }
        protocols::Entry { client_rules generate_op parse_op recovery_time start tolerates here }
        protocols::Family { ALL id title }
        protocols::Listing { entry }
        protocols::blocks::accounts::Total { of tone }
        protocols::blocks::ballot::Ballot { generation is_none new node parse }
        protocols::blocks::clocks::hybrid::Hybrid { receive show tick }
        protocols::blocks::clocks::lamport::Lamport { receive tick }
        protocols::blocks::clocks::vector::Vector { compare get merge new raise show tick }
        protocols::blocks::merkle::Tree { children differing hash }
        protocols::blocks::placement::Scheme { ALL WORDS find place word }
        protocols::blocks::placement::bounded::Parts { new }
        protocols::blocks::placement::jump::Jump { new }
        protocols::blocks::placement::maglev::Maglev { new }
        protocols::blocks::placement::maglev::Permutation { nth of }
        protocols::blocks::placement::measure::Rival { ALL fullest_at_most joined_at_most measure
            place word }
        protocols::blocks::placement::modulo::Modulo { new }
        protocols::blocks::placement::rendezvous::Rendezvous { new }
        protocols::blocks::placement::ring::Ring { new of successor tokens }
        protocols::blocks::sessions::Command { cell text }
        protocols::blocks::sessions::Journal { get is_empty len push }
        protocols::blocks::sessions::Machine { apply session }
        protocols::blocks::sessions::Requests { know }
        protocols::blocks::siblings::Seen { add from_words has join next show to_words }
        protocols::consensus::multi_paxos::ledger::Ledger { get last range set written }
        protocols::consensus::raft::log::Entry { no_op }
        protocols::consensus::raft::log::Log { append entries first_index_of_term_at get last_index
            last_index_within_term last_term slice term truncate_from truncations }
        protocols::membership::detectors::arrivals::Arrivals { expected gaps heartbeat learn spread
            variance }
        protocols::membership::detectors::arrivals::Spread { after }
        protocols::membership::swim::Claim { overrides }
        protocols::membership::swim::Status { word }
        protocols::membership::swim::timeouts::Timeouts { confirm due new }
        protocols::replication::crdt::Document { additions apply has_room letters likes merge new
            stamp tags }
        protocols::replication::multi_leader::Edit { after apply text }
        protocols::replication::primary_replica::Log { batch common ends epoch get keep position
            push range }
        protocols::transactions::mvcc::conflicts::Conflicts { abort begin commit dangerous forget
            read write }
        protocols::transactions::mvcc::journal::Journal { answered asked began did ended history
            waits }
        protocols::transactions::mvcc::level::Level { ALL WORDS keeps_snapshot locks_reads of
            promise word }
        protocols::transactions::mvcc::level::Rules { locks_predicates locks_writes of }
        protocols::transactions::mvcc::locks::Locks { acquire circle circles edges in_the_way leave
            next release release_reads release_row wait }
        protocols::transactions::mvcc::locks::Need { key }
        protocols::transactions::mvcc::store::Store { begin cancel end_deadlocks execute horizon
            snapshots transaction vacuum }
        protocols::transactions::mvcc::versions::Row { committed seen }
        protocols::transactions::mvcc::versions::Version { found }
        protocols::transactions::mvcc::versions::Versions { abort clear commit found found_all given
            row rows vacuum write }
        scenario::Diagnostic { nearest offering text }
        scenario::Document { alone beside_flawless find_head lines parse tidy with_flaws_apart
            with_head with_recorded with_script with_scripts without_second }
        scenario::Scenario { caption_at highlight lane_titles lanes made_with names revision start
            start_alone to_text said_at }
        scenario::action::ActionContext { info }
        scenario::anomalies::Level { run }
        scenario::anomalies::Table { to_markdown }
        scenario::bench::Workload { digest messages named new run session }
        scenario::commentary::Commentary { new }
        scenario::cursor::Cursor { back choice client finish keyword line missing new node node_of
            number number_in peek rest sees setting take take_if take_rest target target_of text
            time unknown word }
        scenario::expect::Op { is_order }
        scenario::fact::Scene { judge looks new }
        scenario::fuzz::ViolationKind { name }
        scenario::glossary::Term { is_of }
        scenario::library::LibraryEntry { scenario summary }
        scenario::narration::Narrator { advance hold read resume }
        scenario::revise::Span { covers }
        scenario::run::Position { reached_at }
        scenario::run::Report { failures passed }
        scenario::run::Runner { finish new session step }
        service::Account { all check name opening people }
        service::BankOp { changes is_read_only }
        service::Consistency { ALL includes info }
        service::KeyValue { get }
        service::KeyValueOp { short }
        service::MultiValueOp { key }
        service::Predicate { parse print selects }
        service::Response { read }
        service::Rows { parse print select }
        service::ServiceInfo { find }
        sim::action::Action { is_for_every_run }
        sim::action::Delay { sample }
        sim::action::Moment { key }
        sim::cluster::Cluster { crash digest duplicate new restart step switch_off view }
        sim::command::Command { node number word }
        sim::core::Core { cancel_timer crash delay deliver duplicate fire_timer flight flights
            in_flight is_due is_manual lose new next_at pass pause remove_flight resume send set_cut
            set_drift set_held set_timer slots take_next timers land launch }
        sim::digest::Digest { value word }
        sim::info::ClockForm { is_total show }
        sim::info::Info { note stage_parts }
        sim::info::NoteInfo { marked new write }
        sim::info::ParamKind { default_value }
        sim::info::Params { choice count defaults duration flag flaw range value }
        sim::info::StagePart { name panel }
        sim::navigate::Kind { fits of }
        sim::navigate::Search { advance next }
        sim::pair::Pair { new }
        sim::protocol::Cx<Ping> { broadcast choose clock give_token me names new others
            reply send servers stamp switch_off token }
        sim::rng::Rng { below between chance new next_u64 stream }
        sim::run::Run { of }
        sim::session::ClientRules { of patience }
        sim::session::LossReason { text }
        sim::session::Watch { ALL PROPERTIES RAW }
        sim::status::ClusterStatus { of }
        sim::tally::Tally { messages_per_call of shown unavailable_us with }
        sim::tree::Tree { act branches current forget_one keep new restore session session_mut
            switch switch_lane turn }
        sim::verdict::Verdict { broken }
        sim::verdict::Verdicts { all any_broken new }
        view::Axis { from new span ticks }
        view::MessageName { parse text }
        view::NodeId { index }
        view::NodeNames { all clients find is_client name servers }
        view::NodeView { field }
        view::Panel { durable errors is_empty text title faults }
        view::Quorum { count reached state }
        view::RingPlace { spread }
        view::Spot { generation of strong text tone }
        view::Tone { colour word }
        view::Unit { show }
        view::Value { show }
    }
}

/// Timers are set and cancelled by their tags too.
const _: fn(&mut sim::protocol::Cx<Ping>, sim::protocol::TimerTag) = |cx, tag| {
    cx.set_timer(tag, 1, 2);
    cx.cancel_timer(tag);
};
