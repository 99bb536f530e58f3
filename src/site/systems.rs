//! The page of all systems: one grid, family after family.

use std::collections::BTreeMap;

use maud::{Markup, html};

use super::pages::{Page, family_anchor, image, system_address};
use super::{catalog, system};
use crate::draw::Drawing;
use crate::protocols::{Entry, Listing, WORKLOADS};
use crate::scenario::{link, parse_full};

/// The address of the page, from the root of the site.
pub const PATH: &str = "systems/";
/// The id of the section about the user's own code.
pub const OWN_CODE: &str = "own-code";
const ROOT: &str = "../";
const ABOUT: &str = "Each has its rules, scenarios to run, and flaws that you can switch on.";

/// Returns the page.
pub fn page() -> Page {
    let of_system = |entry: &Entry| Some((entry.info.id.to_string(), system::thumbnail(entry)?));
    let thumbnails = catalog().into_iter().filter_map(of_system).collect();
    Page {
        path: PATH.to_string(),
        title: "All systems · Interleave".to_string(),
        description: format!("Distributed systems that run in your browser. {ABOUT}"),
        live: false,
        before: html! { main.site-more { (grid(&thumbnails)) (own_code()) } },
        after: html! {},
        picture: None,
        thumbnails,
        file: None,
    }
}

fn grid(thumbnails: &BTreeMap<String, Drawing>) -> Markup {
    let catalog = catalog();
    let families = || catalog.chunk_by(|one, other| one.family == other.family);
    html! {
        section #systems aria-label="Systems" {
            header.section-head {
                div {
                    h1 { "All systems" }
                    p { (ABOUT) }
                }
                nav aria-label="Families of systems" {
                    @for family in families().map(|entries| entries[0].family) {
                        a href={ "#" (family_anchor(family)) } { (family.title()) }
                    }
                    a href={ "#" (OWN_CODE) } { "Your own code" }
                }
            }
            ul.systems {
                @for (index, entry) in families().flat_map(|entries| entries.iter().enumerate()) {
                    li id=[(index == 0).then(|| family_anchor(entry.family))] {
                        a href={ (ROOT) (system_address(entry)) } {
                            @if thumbnails.contains_key(entry.info.id) { (image(ROOT, entry.info.id)) }
                            p.overline { (entry.family.title()) }
                            h2 { (entry.info.title) }
                            p { (entry.info.summary) }
                        }
                    }
                }
            }
        }
    }
}

/// The workloads, each with a link to its example in the laboratory.
fn own_code() -> Markup {
    let example = |listing: &Listing| {
        link::encode_full(&parse_full(listing.entry()?.workload?.example).ok()?, None).ok()
    };
    html! {
        section #(OWN_CODE) aria-label="Your own code" {
            header.section-head {
                div {
                    h2 { "Your own code" }
                    p {
                        "Write a protocol in JavaScript, and let the simulator try to break it. Learn it step by step in the chapter "
                        a href={ (ROOT) "lessons/build-a-server/" } { "Build it" } ", start from an example, or read "
                        a href={ (ROOT) "docs/own-code/" } { "how it works" } "."
                    }
                }
            }
            ul.systems {
                @for listing in WORKLOADS {
                    @if let Some(fragment) = example(listing) {
                        li {
                            a href={ (ROOT) (fragment) } {
                                p.overline { "JavaScript" }
                                h2 { (listing.title) }
                                p { (listing.summary) }
                            }
                        }
                    }
                }
            }
        }
    }
}
