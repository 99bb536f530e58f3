//! Errors that name their cause, and the slips at which only strict code stops.

use super::{files, logs, read, run_of, sentences, violations};

const ECHO: &str = "own_echo clients=1; at 0.1s c1 echo a; until 2s";
const LAX: &str = "own_echo clients=1 strict=off; until 2s";

#[track_caller]
fn assert_stops(code: &str, line: u32, cause: &str) {
    let found = violations(ECHO, code);
    let head = format!("n1 stopped at line {line} of the code: ");
    assert!(found.starts_with(&head) && found.contains(cause), "{code}\n{found}");
}

/// Expects that a statement stops a strict node in spite of a `catch`, and no other node.
#[track_caller]
fn assert_only_strict_stops(statement: &str, cause: &str) {
    let code = format!("node.on('a', () => {{}});\ntry {{ {statement} }} catch {{}}");
    assert_stops(&code, 2, cause);
    assert_eq!(violations(LAX, &code), "", "{statement}");
}

#[test]
fn each_sample_names_its_cause() {
    let expected = [
        ("busy-wait", "stand still while code runs, so wait with `await node.sleep(ms)`"),
        ("clone", ""),
        ("console-assert", "an assertion fails in n1 at line 3 of the code: two leaders"),
        ("error-called-silence", "n1 answers c1's echo hi only with error 13 (“no quorum”)"),
        ("import", "line 1 of the code: SyntaxError: there are no modules"),
        (
            "infinity-in-msg",
            "line 3 of the code: a message is JSON and cannot hold -Infinity in `v`",
        ),
        ("missing-brace", "line 1 of the code: SyntaxError: a } is missing for the { in line 1"),
        ("promise-any-fail", "error 0 (“n2 did not answer m within 1 ms; n3 did not answer m"),
        ("set-push", "line 3 of the code: TypeError: s.push is not a function"),
        ("smart-quotes", "‘ (U+2018) is a typographic quote; write '"),
        ("timeout-nan", "setTimeout needs a number of milliseconds, but got NaN"),
        ("ts-var", "line 1 of the code: SyntaxError: a type after `:` is TypeScript"),
        ("two-handlers", "line 2 of the code: a second node.on('echo', …)"),
    ];
    let samples = files("slips");
    assert_eq!(samples.len(), expected.len());
    for ((name, text), (of, cause)) in samples.iter().zip(expected) {
        let found = sentences(&*run_of(&read(text)));
        assert!(name == of && found.contains(cause), "{name}: {found}");
        assert_eq!(found.is_empty(), cause.is_empty(), "{name}: {found}");
    }
}

#[test]
fn brackets_quotes_and_comments_that_do_not_pair() {
    for (code, line, cause) in [
        (
            "f(() => {\n  if (a) {\n    b();\n});",
            1,
            "a } is missing for the { in line 1, before the ) in line 4; by the indentation, the { in line 2 lacks it",
        ),
        ("a();\nf(() => {\n  b();\n}\ng();", 2, "a ) is missing for the ( in line 2"),
        ("a();\nconst b = [1, 2;\nc();", 2, "a ] is missing for the [ in line 2"),
        ("if (a) {\n  f(g(1);\n}", 2, "a ) is missing for the ( in line 2, before the } in line 3"),
        ("a();\nf([1, 2);", 2, "a ] is missing for the [ in line 2, before the )"),
        ("if (a) {\n  f(1));\n}", 2, "the ) in line 2 has no ("),
        ("a();\nb = 1];", 2, "the ] in line 2 has no ["),
        (
            "if (a) {\n  if (b)\n    c();\n  }\n}",
            5,
            "the } in line 5 has no {; by the indentation, the one in line 4",
        ),
        (
            "f(() => {\n  a();\n  }\n  b();\n});",
            5,
            "the } in line 5 has no {; by the indentation, the one in line 3",
        ),
        (
            "f(() => {\n  if (a) { b(); }}\n  c({});\n});",
            4,
            "the } in line 4 has no {; the function has already ended in line 2",
        ),
        (
            "f('(', /[)/]\\)/, `{${{ a: '}' }.a}`, a / 2); // )\n/* ] */ {",
            2,
            "a } is missing for the { in line 2",
        ),
        ("a();\nf('it);\ng('x');", 2, "the text that begins with ' in line 2 does not end"),
        ("f(\"a);", 1, "the text that begins with \" in line 1"),
        ("f('a’);", 1, "’ (U+2019) does not end it"),
        ("a();\nf(`it);\ng();", 2, "a ` is missing for the ` in line 2"),
        ("a();\nf(`it ${a});\ng(`x`);", 2, "a ` is missing for the ` in line 2"),
        ("a();\nf(`it);\ng(`it's`);", 2, "a ` is missing for the ` in line 2"),
        ("a();\nf(`it ${a`);", 2, "missing for the"),
        ("a();\n/* note\nb();", 2, "a */ is missing for the /* in line 2"),
        ("/* a /* b */\n*/", 2, "the */ in line 2 has no /*"),
        ("a();\n/ note\nb();", 2, "a comment begins with //"),
        ("a();\nconst b =", 2, "the code ends after `=`"),
        ("let = = 1;\nf(", 1, "SyntaxError: "),
    ] {
        assert_stops(code, line, cause);
    }
}

#[test]
fn characters_that_javascript_lacks() {
    for (code, cause) in [
        ("f(“a”)", "“ (U+201C) is a typographic quote; write \""),
        ("f(´a´)", "(U+00B4) is an accent"),
        ("a = 2 – 1", "– (U+2013) is a dash; write -"),
        ("f(…all)", "write ..."),
        ("if (a ≤ b) f()", "write <="),
        ("f()\u{37e}", "a Greek question mark"),
        ("f（1）", "(U+FF08) is a full-width sign; write ("),
        ("f\u{200b}()", "U+200B is an invisible character"),
        ("a = 5€", "€ (U+20AC) can stand only in a text"),
        ("# note", "begins no comment; write //"),
    ] {
        assert_stops(&format!("const größe = '“€'; // ‘\n{code}"), 2, cause);
    }
}

#[test]
fn modules_and_typescript() {
    for code in [
        "import fs from 'fs';",
        "import * as fs from 'fs';",
        "import 'fs';",
        "export const a = 1;",
        "export default function () {}",
        "export { a };",
        "f(import.meta.url);",
    ] {
        assert_stops(&format!("const o = {{ import: 1 }};\n{code}"), 2, "there are no modules");
    }
    for code in [
        "const seen: Set<number> = new Set();",
        "const { a }: Body = b;",
        "function f(a: number) {}",
        "function f(a, b?: string) {}",
        "function f(): void {}",
        "node.on('a', async (req: Message) => {});",
        "const f = (a): number => 1;",
        "class A { term: number = 0; }",
        "class A { private term = 0; }",
        "class A implements B {}",
        "interface Entry { term: number }",
        "type Role = 'leader' | 'follower';",
        "enum Role { Leader }",
        "declare const node: any;",
        "const a = b as Entry;",
        "const a = [1] as const;",
        "const a = new Map<string, number[]>();",
        "const a = new Set<string>([]);",
        "function first<T>(a) {}",
        "map.get(1)!.push(2);",
    ] {
        assert_stops(&format!("\n{code}"), 2, "is TypeScript");
    }
    for code in [
        "node.send('n2', type: 'a');",
        "f(a ? b : c d);",
        "f({ type: 1 a: 2 });",
        "if (a < B c) {}",
    ] {
        let found = violations(ECHO, code);
        assert!(found.contains("SyntaxError") && !found.contains("TypeScript"), "{found}");
    }
}

#[test]
fn what_is_not_a_function_has_its_name() {
    for (call, callee) in [
        ("s.push(1)", "s.push"),
        ("n()", "n"),
        ("s.size()", "s.size"),
        ("s.push(String(n), n + 1, { a: 1 })", "s.push"),
        ("console.log('é😀', list.contains(n))", "list.contains"),
        ("list.push(s.get(1), n)", "s.get"),
        ("list.push(s.get(n))", "s.get or list.push"),
        ("list.map((it) => it.trim())", "it.trim"),
        ("list.forEach(function (it) { it.trim() })", "it.trim"),
        ("list.filter((it) => it).first().trim()", "list.filter(…).first"),
        ("list.each((it) => { s.add(it); })", "list.each"),
        ("list.each(async (it, at) => s.add(it), 1)", "list.each"),
        ("list.each(function (it) { s.add(it); })", "list.each"),
        ("list.each(it => it.a)", "list.each"),
        ("s.push(`a${n}b`)", "s.push"),
        ("s.push({ n, list })", "s.push"),
        ("if (s.has(n) || s.includes(n)) s.add(n)", "s.includes"),
        ("list[0](n)", "list[0]"),
        ("s?.push(...list)", "s?.push"),
        ("node.peers().has('n2')", "node.peers().has"),
        ("node.disk(1)", "node.disk"),
        ("console.print(n)", "console.print"),
        ("await Promise.race(list).done()", "Promise.race(…).done"),
    ] {
        let head = "const s = new Set(), list = [1], n = 1;";
        let cause = format!("TypeError: {callee} is not a function");
        assert_stops(&format!("{head} {call};"), 1, &cause);
        assert_stops(&format!("{head}\n  {call}\ns.add(2);"), 2, &cause);
    }
    assert_stops(
        "const s = new Set();\ns.push({\n  a: s.size,\n});",
        3,
        "s.push is not a function",
    );
    assert_stops("const A = () => 1;\nnew A();", 2, "A is not a constructor");
    assert_stops("\n[1].map(undefined);", 2, "map(…) needs a function as its argument");
    let found = violations(ECHO, "node.show({});\nnode.invariant('x', (nodes) => nodes.has(1));");
    assert!(found.ends_with("TypeError: nodes.has is not a function"), "{found}");
}

#[test]
fn a_delay_must_be_a_number() {
    for (call, got) in [
        (
            "setTimeout(Date, Math.random * 2)",
            "setTimeout needs a number of milliseconds, but got NaN",
        ),
        ("setTimeout(Date, {}.ms)", "got undefined"),
        ("setTimeout(Date, Math.max())", "got -Infinity"),
        ("setTimeout(Date, '1s')", "got '1s'"),
        (
            "setInterval(Date, Math.random)",
            "setInterval needs a number of milliseconds, but got [function",
        ),
        ("setInterval(Date), 100", "got undefined"),
        ("node.sleep(NaN)", "node.sleep needs"),
        ("node.sleep(null)", "got null"),
        ("node.rpc('n2', { type: 'a' }, NaN)", "node.rpc needs a number of milliseconds"),
    ] {
        assert_only_strict_stops(call, got);
    }
    let code = "setTimeout(() => console.log('none'));
        for (const ms of [-5, '20', Infinity]) setTimeout((it) => console.log(it, Date.now()), ms, ms);";
    assert_eq!(logs("own_echo nodes=1", code), ["n1: none", "n1: -5 1", "n1: 20 20"]);
}

#[test]
fn nothing_is_changed_silently_in_a_message_or_on_the_disk() {
    for (value, cause) in [
        ("NaN", "NaN in `v`; it would become null"),
        ("{ a: [1, { b: Infinity }] }", "Infinity in `v.a[1].b`"),
        ("[1, undefined]", "undefined in `v[1]`"),
        ("Array(2)", "undefined in `v[0]`"),
        ("Object.assign([], { n1: 5 })", "an array with the field 'n1' in `v`"),
        ("[new Date()]", "a Date in `v[0]`; write date.getTime()"),
        ("/a/", "a RegExp"),
        ("new TypeError('a')", "an Error"),
        ("new Uint8Array(1)", "a Uint8Array in `v`; write [...it]"),
        ("new ArrayBuffer(1)", "an ArrayBuffer"),
        ("new WeakMap()", "a WeakMap"),
        ("Symbol()", "a symbol"),
        ("new (class A { #n = 1; n() { return this.#n; } })()", "the `#n` of A"),
        ("new (class extends class A { get n() { return 1; } } {})()", "the `n` of A"),
        ("Object.create({ n: 1 })", "the `n` of a prototype"),
        ("{ toJSON: () => [NaN] }", "NaN in `v[0]`"),
        ("new Set()", "a Set"),
        ("[10n]", "a BigInt; write Number(it)"),
    ] {
        let body = format!("{{ type: 'a', v: {value} }}");
        let cause = format!("is JSON and cannot hold {cause}");
        assert_only_strict_stops(&format!("node.send('n2', {body})"), &cause);
        assert_stops(&format!("node.disk.set('a', {body})"), 1, &cause);
    }
    for call in [
        "node.rpc('n2', { type: 'a', v: NaN })",
        "node.reply({ src: 'n2', body: {} }, { type: 'a', v: NaN })",
        "node.rpc('n2', new (class { type = 'a'; get v() { return 1; } })())",
        "node.disk.get([NaN])",
        "node.disk.set('a', new Date())",
    ] {
        assert_only_strict_stops(call, "is JSON and cannot hold");
    }
}

#[test]
fn what_json_keeps_may_be_sent() {
    let code = "class Entry { term = 1; isOld() { return this.#is(); } #is() {} }
        class Clock { #n = 2; toJSON() { return this.#n; } }
        node.on('a', ({ body }) => console.log(body.v));
        const error = await node.rpc('n1', { type: 'b_ok' }, 1).catch((it) => it);
        const v = [{ a: undefined }, null, 'null', -0, new Entry(), new Clock(), Object.create(null)];
        node.disk.set('error', error);
        node.send('n1', { type: 'a', v });";
    assert_eq!(logs("own_echo nodes=1", code), ["n1: [{}, null, 'null', 0, {term: 1}, 2, {}]"]);
}

#[test]
fn forgotten_brackets_and_a_forgotten_await() {
    for (statement, cause) in [
        ("node.peers.length", "node.peers is a function; call it with ()"),
        ("for (const peer of node.peers);", "node.peers is a function"),
        ("for (const peer in node.peers);", "node.peers is a function"),
        ("node.nodeIds.map(String)", "node.nodeIds is a function"),
        ("node.nodeId.slice(1)", "node.nodeId is a function"),
        ("node.rpc('n2', { type: 'a' }).value", "a promise has no `value`; put `await`"),
        ("(async () => {})().body", "a promise has no `body`"),
        ("console.assert(() => false)", "needs a condition, but got a function"),
    ] {
        assert_only_strict_stops(statement, cause);
    }
    let code = "const { peers } = node, later = node.sleep(1);
        later.value = 5;
        console.assert(peers), console.assert([() => {}][0]);
        console.log(later.value, peers.call(null), await node.nodeId.bind(node)(), peers, later);";
    let told = "n1: 5 [] n1 [function peers] [Promise]";
    assert_eq!(logs("own_echo nodes=1", code), [told]);
}

#[test]
fn a_type_has_one_handler() {
    assert_only_strict_stops("node.on('a', () => 1)", "a second node.on('a', …) would replace");
    assert_eq!(violations("own_echo", "for (const _ of [1, 2]) node.on('a', Date);"), "");
}

/// The values are those of Node.js 20.
#[test]
fn structured_clone_copies_what_a_browser_copies() {
    let code = "const bytes = Uint8Array.of(1, 2, 3), error = new RangeError('x', { cause: [1] });
        const all = { bytes, part: bytes.subarray(1), r: /a/g, error, gaps: Array(2), n: Object(1) };
        const copy = structuredClone(all);
        copy.bytes[1] = 9;
        console.log(copy.part[0], bytes[1], copy.r, copy.error, copy.error.cause, copy.gaps.length, +copy.n);
        for (const it of [new WeakMap(), Symbol(), [].values()])
          try { structuredClone(it); } catch { console.log('refused'); }";
    let refused = "n1: refused";
    let copied = "n1: 9 2 /a/g RangeError: x [1] 2 1";
    assert_eq!(logs("own_echo nodes=1", code), [copied, refused, refused, refused]);
    assert_eq!(
        logs("own_echo nodes=1 strict=off", "console.log(structuredClone(/a/))"),
        ["n1: {}"]
    );
}

#[test]
fn promise_any_fails_with_what_it_holds() {
    let any = |errors| {
        format!("node.on('echo', () =>\nPromise.any([{errors}].map((it) => Promise.reject(it))));")
    };
    assert!(violations(ECHO, &any("{ code: 11 }, { code: 11 }")).starts_with("n1 refuses"));
    let mixed = any("{ code: 11, text: 'a' }, { code: 0, text: 'b' }");
    assert!(violations(ECHO, &mixed).contains("only with error 13 (“a; b”)"));
    let lax = violations(&ECHO.replace("clients=1", "strict=off"), &mixed);
    assert!(lax.starts_with("n1 stopped") && lax.ends_with("AggregateError: a; b"), "{lax}");
    assert_stops(&any("{ code: 0 }, new TypeError('slip')"), 2, "TypeError: slip");
    assert!(violations(ECHO, &any("")).ends_with("Promise.any got no promises"));
}

#[test]
fn only_a_loop_that_reads_a_clock_is_a_busy_wait() {
    for wait in ["while (performance.now() < 5);", "while (new Date() < 5) await null;"] {
        assert!(violations(ECHO, wait).contains("await node.sleep(ms)"), "{wait}");
    }
    assert!(violations(ECHO, "Date.now(); for (;;);").ends_with("as in an endless loop"));
}

#[test]
fn the_console_has_the_usual_members() {
    let code = "console.time('t'); console.group('g'); console.table([{ a: 1 }]); console.dir({ b: 2 }, {});
        console.count(); console.count(); console.countReset(); console.count(); console.trace('here');
        console.groupEnd(); console.clear(); await node.sleep(7); console.timeEnd('t');";
    assert_eq!(
        logs("own_echo nodes=1", code).join(" | ").replace("n1: ", ""),
        "g | [{a: 1}] | {b: 2} | default: 1 | default: 2 | default: 1 | here | t: 7 ms"
    );
}

#[test]
fn an_indefinite_error_is_quoted_only_for_its_own_request() {
    let code = "node.on('echo', async (req) => {
          if (req.body.echo === 'a') await node.sleep(1500).then(() => { throw { code: 1000 }; });
          if (req.body.echo === 'c') node.reply(req, { type: 'error', code: 1000 });
        });";
    // The fault excuses the first request, whose error comes during the second.
    let late = "own_echo available=total; at 0s c1 echo a; at 0.5s pause n1 for 1ms; at 1.2s c1 echo b; until 5s";
    assert!(violations(late, code).starts_with("n1 does not answer c1's echo b in time"));
    let found = violations("own_echo; at 0s c1 echo c; until 2s", code);
    assert_eq!(found, "n1 answers c1's echo c only with error 1000, although nothing has failed");
}
