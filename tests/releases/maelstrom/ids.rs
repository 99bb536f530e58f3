//! The source of the module beside it: a node for `unique-ids` that forgets its count in a crash.
//!
//! `rustc --edition 2024 --target wasm32-wasip1 -C opt-level=z -C lto -C strip=symbols ids.rs`

/// Returns the value of the first field with this name in a line of JSON.
fn field<'a>(line: &'a str, name: &str) -> &'a str {
    let (_, rest) = line.split_once(&format!("\"{name}\":")).unwrap_or_default();
    rest.split([',', '}']).next().unwrap_or_default().trim_matches('"')
}

fn main() {
    for (count, line) in std::io::stdin().lines().map_while(Result::ok).enumerate() {
        let [me, to, id, kind] = ["dest", "src", "msg_id", "type"].map(|name| field(&line, name));
        let body = format!(r#"{{"type":"{kind}_ok","in_reply_to":{id},"id":"{me}-{count}"}}"#);
        println!(r#"{{"src":"{me}","dest":"{to}","body":{body}}}"#);
    }
}
