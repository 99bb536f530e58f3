//! The cluster: nodes, the links between them, and what travels on them.
//!
//! [`Layout`] says where everything stands. [`Node`] and [`Link`] are plain values that can be
//! compared, so that the page draws again only what has changed, and [`elements`] is the whole
//! picture at once, for files. No protocol is named here: roles, generations and quorums come from
//! views.

pub mod annotations;
pub(super) mod arrange;
pub mod badge;
pub mod card;
pub mod cluster;
mod icon;
pub mod island;
pub mod layout;
pub(super) mod lines;
pub mod link;
pub mod logs;
pub mod message;
mod needs;
pub mod node;
pub mod partition;
mod queue;
pub mod quorum;
pub mod roles;
pub mod space;
#[doc(hidden)]
pub mod stream;
mod timers;
mod token;
pub mod way;

use std::rc::Rc;

pub use annotations::Annotations;
pub use cluster::{Cluster, Needs};
pub use layout::{Arrangement, Layout, Places, Plan};
pub use link::Link;
pub use logs::Logs;
pub use message::pill;
pub use node::Node;
pub use timers::timers;

use super::Element;
use super::scene::Scene;
use interleave_sim::info::LogWords;

/// How long a lost message shows its cross, in microseconds.
const RECENT: u64 = 40_000;

/// The whole network, from back to front. `words` are the protocol's for its log.
pub fn elements(scene: &Scene, layout: &Layout, words: LogWords) -> Vec<Element> {
    with_stream(scene, layout, words, Vec::new())
}

/// The same with a stream on its links.
pub(super) fn with_stream(
    scene: &Scene,
    layout: &Layout,
    words: LogWords,
    stream: Vec<Element>,
) -> Vec<Element> {
    let logs = Logs::new(scene, layout).map(Rc::new);
    let Annotations { under: mut out, over, space } = Annotations::new(scene, layout, words, 0.0);
    out.extend(Link::all(scene, layout).iter().flat_map(Link::elements));
    out.extend(stream);
    out.extend(message::within(scene, layout, RECENT, space));
    for id in layout.drawn() {
        let node = Node::new(scene, id, layout, logs.as_ref());
        let group = Element::group(layout.at(id)).class(node.class()).of_node(id);
        out.push(Element { children: node.elements(), ..group });
    }
    out.extend(timers(scene, layout, scene.now as f64));
    out.extend(over);
    out
}

/// The annotations around the logs in rows: indexes, notes and the legend.
pub fn rows(scene: &Scene, layout: &Layout, logs: &Logs, words: LogWords) -> Vec<Element> {
    let mut out = quorum::notes(scene, layout, logs);
    // A note at the foot takes the place of the legend.
    let taken = out.iter().any(|note| note.class.ends_with("foot"));
    if logs.last > 0 && !taken {
        out.push(logs::legend(layout, words.settled));
    }
    out.push(logs::head(layout, logs, words.place));
    out
}
