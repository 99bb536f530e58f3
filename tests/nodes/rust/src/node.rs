//! Maelstrom's protocol: one JSON message a line.

use std::io;

use serde_json::{Value, from_value, json};

pub struct Node {
    pub id: String,
    pub peers: Vec<String>,
}

impl Node {
    pub fn send(&self, dest: &str, body: &Value) {
        println!("{}", json!({"src": self.id, "dest": dest, "body": body}));
    }
}

#[derive(Clone)]
pub struct Message {
    pub id: Value,
    pub src: String,
    pub dest: String,
    pub body: Value,
}

impl Message {
    fn parse(line: &str) -> serde_json::Result<Self> {
        let mut message: Value = serde_json::from_str(line)?;
        Ok(Self {
            id: message["id"].take(),
            src: from_value(message["src"].take())?,
            dest: from_value(message["dest"].take())?,
            body: message["body"].take(),
        })
    }

    pub fn kind(&self) -> &str {
        self.body["type"].as_str().unwrap_or_default()
    }

    /// Answers with success and the fields of `body`.
    pub fn reply(&self, mut body: Value) {
        body["type"] = format!("{}_ok", self.kind()).into();
        self.answer(body);
    }

    pub fn fail(&self, code: u64) {
        self.answer(json!({"type": "error", "code": code}));
    }

    fn answer(&self, mut body: Value) {
        body["in_reply_to"] = self.body["msg_id"].clone();
        println!("{}", json!({"src": self.dest, "dest": self.src, "body": body}));
    }
}

/// Answers `init`, and passes all later messages to `handle` until the input ends.
pub fn serve(mut handle: impl FnMut(&Node, &Message)) -> io::Result<()> {
    let mut node = None;
    for line in io::stdin().lines() {
        let mut message = Message::parse(&line?)?;
        if message.kind() == "init" {
            let id: String = from_value(message.body["node_id"].take())?;
            let mut peers: Vec<String> = from_value(message.body["node_ids"].take())?;
            peers.retain(|peer| *peer != id);
            eprintln!("{id} is ready");
            node = Some(Node { id, peers });
            message.reply(json!({}));
        } else if let Some(node) = &node {
            handle(node, &message);
        }
    }
    Ok(())
}
