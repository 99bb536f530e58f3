//! Problems on consistent hashing: the keys that move, and the servers with copies.

use super::{Blank, Dice, Form, Item, Kind, Problem, Proof, mark, spaced};
use interleave_model::types::MILLISECOND as MS;

pub const KINDS: &[Kind] = &[
    Kind { id: "hashing-moves", title: "Which keys move?", attempt: moves },
    Kind { id: "hashing-copies", title: "Where are the copies?", attempt: copies },
];

const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];
const SIZE: u64 = 100;
/// Tokens and keys lie in different slots of the ring, so that their labels have room.
const SLOTS: usize = 16;

struct Ring {
    /// The positions of each server.
    tokens: Vec<Vec<u64>>,
    keys: Vec<u64>,
}

impl Ring {
    fn new(servers: usize, tokens: usize, keys: usize, dice: &mut Dice) -> Ring {
        let slots = dice.draw(servers * tokens + keys, SLOTS);
        let position = |slot| slot as u64 * SIZE / SLOTS as u64 + dice.below(2) as u64;
        let mut positions = Vec::from_iter(slots.into_iter().map(position));
        let mut keys = positions.split_off(servers * tokens);
        keys.sort();
        Ring { tokens: positions.chunks(tokens).map(Vec::from).collect(), keys }
    }

    /// The servers of all tokens, clockwise from a position.
    fn walk(&self, from: u64) -> Vec<usize> {
        let owned = self.tokens.iter().enumerate();
        let ahead = owned.flat_map(|(server, own)| {
            own.iter().map(move |at| ((at + SIZE - from) % SIZE, server))
        });
        let mut ahead = Vec::from_iter(ahead);
        ahead.sort();
        ahead.into_iter().map(|(_, server)| server).collect()
    }

    /// The run in which a server joins or leaves.
    fn problem(&self, copies: usize, action: &str, texts: [String; 2], blank: Blank) -> Problem {
        let mut scenario = format!(
            "interleave 1\nconsistent_hashing nodes={} clients=0 spares={} copies={copies} \
             size={SIZE} report=20ms\nnetwork delay=5ms\n",
            self.tokens.len(),
            usize::from(action.ends_with("join")),
        );
        for ((node, name), own) in (1..).zip(NAMES).zip(&self.tokens) {
            scenario +=
                &format!("given n{node} name {name}\ngiven n{node} place {}\n", spaced(own));
        }
        let keys = (1..).zip(&self.keys).map(|(number, at)| format!(" k{number}={at}"));
        scenario += &format!("given n1 keys{}\nat 100ms {action}\n", String::from_iter(keys));
        let [question, why] = texts;
        Problem {
            scenario,
            shown: "\"ring\"",
            hidden: "graph remark",
            withheld: "",
            question,
            why,
            asked_at: 99 * MS,
            until: 200 * MS,
            blank,
            proof: Proof { from: 99 * MS, trials: Vec::new() },
        }
    }
}

fn moves(dice: &mut Dice, level: u8) -> Option<Problem> {
    let (servers, tokens) = [(3, 1), (4, 1), (4, 2)][usize::from(level) - 1];
    let ring = Ring::new(servers, tokens, if level == 1 { 5 } else { 7 }, dice);
    let (new, own) = (servers - 1, &ring.tokens[servers - 1]);
    let moved = Vec::from_iter((1..).zip(&ring.keys).filter(|it| ring.walk(*it.1)[0] == new));
    // From the second level on, some problems go past position 0.
    let wraps = moved.iter().any(|(_, key)| own.iter().all(|token| token < key));
    if !(1..ring.keys.len()).contains(&moved.len()) || wraps && level == 1 {
        return None;
    }
    let name = NAMES[new];
    let places = super::listed(&Vec::from_iter(own.iter().map(u64::to_string)));
    let texts = [
        format!("Server {name} joins the ring at {places}. Tap every key that moves to {name}."),
        format!(
            "A key belongs to the next server clockwise. So {name} takes only {} between each of \
             its positions and the server before it.",
            mark("the keys", &Vec::from_iter(moved.iter().map(|(number, _)| format!("k{number}"))))
        ),
    ];
    let form =
        Form::Some((1..=ring.keys.len()).map(|key| Item::plain(format!("k{key}"))).collect());
    let blank = Blank::new(99 * MS, format!("moves n{servers}"), form);
    Some(ring.problem(1, &format!("n{servers} join"), texts, blank))
}

fn copies(dice: &mut Dice, level: u8) -> Option<Problem> {
    let (servers, tokens, copies) = [(4, 1, 2), (4, 2, 2), (5, 2, 3)][usize::from(level) - 1];
    let ring = Ring::new(servers, tokens, 1, dice);
    let walk = ring.walk(ring.keys[0]);
    let leaver = walk[dice.below(copies)];
    // With virtual nodes, the walk should meet a server twice.
    let next = Vec::from_iter(walk.iter().filter(|server| **server != leaver).take(copies));
    let skips = (1..copies).any(|nth| next[..nth].contains(&next[nth]));
    if level > 1 && !skips {
        return None;
    }
    let texts = [
        format!(
            "Each key has {copies} copies, and server {} is about to leave. Tap every server that \
             will hold k1 afterwards.",
            NAMES[leaver]
        ),
        format!(
            "The copies of {} are on the first {copies} different servers clockwise from it. \
             A further position of a server that already has a copy is skipped.",
            mark("a key", &["k1"])
        ),
    ];
    let others = (0..servers).filter(|server| *server != leaver);
    let form = Form::Some(others.map(|it| Item::new(NAMES[it], format!("n{}", it + 1))).collect());
    let action = format!("n{} leave", leaver + 1);
    Some(ring.problem(copies, &action, texts, Blank::new(200 * MS, "copies k1", form)))
}
