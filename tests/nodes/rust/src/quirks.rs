//! Nodes whose verdict depends on a detail of Maelstrom's inputs or meanings.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::time::UNIX_EPOCH;

use serde_json::{Value, json};

use crate::node::serve;

/// Hands out ids from some source. All of them pass Maelstrom.
pub fn ids(source: &str) -> io::Result<()> {
    let now = || UNIX_EPOCH.elapsed().unwrap_or_default();
    let (born, mut count) = (now(), 0);
    serve(|node, request| {
        count += 1;
        let (me, number) = (&node.id, &request.body["msg_id"]);
        let id = match source {
            "start" => format!("[{},{count}]", born.as_micros()),
            "clock" => now().as_nanos().to_string(),
            "envelope" => request.id.to_string(),
            "wide" => format!("1{}{count:020}", &me[1..]),
            "huge" => format!("1{}{count:02000}", &me[1..]),
            _ => json!(format!("\0\u{7f}\u{202e}{me} {count}")).to_string(),
        };
        let body = format!(r#"{{"type":"generate_ok","in_reply_to":{number},"id":{id}}}"#);
        println!(r#"{{"src":"{me}","dest":"{}","body":{body}}}"#, request.src);
    })
}

/// A store on a single node.
pub fn store(quirk: &str) -> io::Result<()> {
    let (mut values, mut had, mut count) = (BTreeMap::new(), BTreeSet::new(), 0);
    serve(|_, request| {
        let (body, kind) = (&request.body, request.kind());
        let key = body["key"].to_string();
        count += 1;
        let new = match (kind, values.get(&key)) {
            _ if quirk == "refuses" && count % 5 == 0 => return request.fail(20 + count % 2 * 2),
            ("cas", _) if quirk == "never-swaps" => return request.fail(22),
            ("write", _) => &body["value"],
            (_, None) => return request.fail(20),
            ("read", Some(value)) if quirk == "text" => {
                return request.reply(json!({"value": Value::to_string(value)}));
            }
            ("read", Some(value)) => return request.reply(json!({"value": value})),
            (_, Some(value)) if *value != body["from"] => return request.fail(22),
            _ => &body["to"],
        };
        if had.insert((key.clone(), new.to_string())) || quirk != "drops-repeats" {
            values.insert(key, new.clone());
        }
        request.reply(json!({}));
    })
}

/// A broadcast that is acknowledged only when all nodes have it.
pub fn patient_broadcast(drops_zero: bool) -> io::Result<()> {
    let (mut seen, mut waiting) = (BTreeSet::new(), BTreeMap::new());
    serve(|node, message| {
        let number = message.body["message"].as_i64();
        seen.extend(number.filter(|number| *number != 0 || !drops_zero));
        let tell = |to: &str, kind: &str| node.send(to, &json!({"type": kind, "message": number}));
        match message.kind() {
            "broadcast" => {
                waiting.insert(number, (message.clone(), node.peers.len()));
                node.peers.iter().for_each(|peer| tell(peer, "copy"));
            }
            "copy" => tell(&message.src, "copied"),
            "copied" => {
                let Some((request, missing)) = waiting.get_mut(&number) else { return };
                *missing -= 1;
                if *missing == 0 {
                    request.reply(json!({}));
                }
            }
            "read" => message.reply(json!({"messages": seen})),
            _ => message.reply(json!({})),
        }
    })
}
