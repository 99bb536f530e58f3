//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a server publishes news",
        source: "Demers et al. 1987, section 1.1",
        on: &[Trigger::Command("publish")],
        rules: &[Rule::noted(
            "Store the news with the next version number.",
            &[Note::Published.id()],
        )],
    },
    RuleGroup {
        when: "Push: when a round begins",
        source: "Demers et al. 1987, section 1.3",
        on: &[Trigger::Timer(Timer::Round.id())],
        rules: &[Rule::sends("If you know any news, send all of it to a random server.", "Push")],
    },
    RuleGroup {
        when: "Pull: when a round begins",
        source: "Demers et al. 1987, section 1.3",
        on: &[Trigger::Timer(Timer::Round.id())],
        rules: &[Rule::sends("Ask a random server for news.", "Pull")],
    },
    RuleGroup {
        when: "Push–pull: when a round begins",
        source: "Demers et al. 1987, section 1.3",
        on: &[Trigger::Timer(Timer::Round.id())],
        rules: &[Rule::sends(
            "Send all the news that you know to a random server, and ask for its news in return.",
            "Exchange",
        )],
    },
    RuleGroup {
        when: "Pull and push–pull: when a server is asked",
        source: "Demers et al. 1987, section 1.3",
        on: &[Trigger::Message("Pull"), Trigger::Message("Exchange")],
        rules: &[Rule::sends("Answer with the news that the other server is missing.", "Answer")],
    },
    RuleGroup {
        when: "When news arrives",
        source: "Demers et al. 1987, section 1.3",
        on: &[
            Trigger::Message("Push"),
            Trigger::Message("Exchange"),
            Trigger::Message("Answer"),
            Trigger::Message("Rumour"),
        ],
        rules: &[Rule::noted(
            "Keep the news only if its version is newer than yours.",
            &[Note::Learned.id(), Note::LearnedWithdrawn.id()],
        )
        .flaws(&[Flaw::VersionsIgnored.id()])],
    },
    RuleGroup {
        when: "Rumours: when a round begins",
        source: "Demers et al. 1987, section 1.4",
        on: &[Trigger::Timer(Timer::Round.id())],
        rules: &[Rule::sends(
            "Pick a random server, and send it the rumours that you are still spreading.",
            "Rumour",
        )],
    },
    RuleGroup {
        when: "Rumours: when a rumour or a reply arrives",
        source: "Demers et al. 1987, section 1.4",
        on: &[Trigger::Message("Rumour"), Trigger::Message("Feedback")],
        rules: &[
            Rule::sends("Tell the sender whether the rumour was new to you.", "Feedback"),
            Rule::noted(
                "Stop spreading a rumour once enough servers in a row have replied that they \
                 already knew it.",
                &[Note::LostInterest.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a server withdraws its news",
        source: "Demers et al. 1987, death certificates",
        on: &[Trigger::Command("withdraw")],
        rules: &[Rule::noted(
            "Replace the news with a death certificate, which spreads like a newer version.",
            &[Note::Withdrawn.id()],
        )
        .flaws(&[Flaw::NoDeathCertificate.id()])],
    },
];
