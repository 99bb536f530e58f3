//! The last parameter of each node names the bug that `wrong` plants.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::io;

use serde_json::{Value, json};

use crate::node::{Message, serve};

pub fn echo(request: &Message, encode_twice: bool) {
    let payload = &request.body["echo"];
    let payload = if encode_twice { payload.to_string().into() } else { payload.clone() };
    request.reply(json!({"echo": payload}));
}

/// Counts after a prefix that changes when a crash resets the counter.
pub fn unique_ids(reuse_prefix: bool) -> io::Result<()> {
    let incarnation = if reuse_prefix { 0 } else { RandomState::new().hash_one(()) };
    let mut counter = 0_u64;
    serve(|node, request| {
        counter += 1;
        request.reply(json!({"id": format!("{}-{incarnation:x}-{counter}", node.id)}));
    })
}

/// Sends each value to every peer once. One blocking thread has no timer for retries, so a read
/// repairs losses: it waits for the values of all peers, and goes unanswered in a partition.
pub fn broadcast(skip_repair: bool) -> io::Result<()> {
    let mut seen = BTreeSet::new();
    let mut reads = BTreeMap::new();
    let mut last_id = 0_u64;
    serve(|node, message| {
        let body = &message.body;
        let tell_peers = |body| node.peers.iter().for_each(|peer| node.send(peer, &body));
        match message.kind() {
            "topology" => message.reply(json!({})),
            "broadcast" => {
                seen.extend(body["message"].as_i64());
                tell_peers(json!({"type": "push", "message": body["message"]}));
                message.reply(json!({}));
            }
            "push" => seen.extend(body["message"].as_i64()),
            "read" if skip_repair || node.peers.is_empty() => {
                message.reply(json!({"messages": seen}));
            }
            "read" => {
                last_id += 1;
                reads.insert(last_id, (message.clone(), node.peers.clone()));
                tell_peers(json!({"type": "pull", "msg_id": last_id}));
            }
            "pull" => message.reply(json!({"messages": seen})),
            "pull_ok" => {
                let values = body["messages"].as_array().into_iter().flatten();
                seen.extend(values.filter_map(Value::as_i64));
                let Some(id) = body["in_reply_to"].as_u64() else { return };
                let Some((read, awaited)) = reads.get_mut(&id) else { return };
                awaited.retain(|peer| *peer != message.src);
                if awaited.is_empty() {
                    read.reply(json!({"messages": seen}));
                    reads.remove(&id);
                }
            }
            kind => eprintln!("ignoring {kind}"),
        }
    })
}
