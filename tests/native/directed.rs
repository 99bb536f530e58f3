//! The room that an author's stage gives to messages on a phone.

use interleave::draw::{Drawing, Element, Point, Shape};

use crate::evidence::{count, drawn, of_class};

const THREE: &str = "raft nodes=3 clients=2 election=50s..60s heartbeat=10s no_op=off\n\
                     network delay=10ms\nstage graph\nat 0s fire n1 election";

/// The middles of the cards, in the order of their nodes.
fn cards(elements: &[Element]) -> Vec<Point> {
    let of = |element: &Element| match element.shape {
        Shape::Group(at) if element.class.starts_with("node ") => vec![at],
        _ => cards(&element.children),
    };
    elements.iter().flat_map(of).collect()
}

#[test]
fn hidden_clients_keep_their_names_and_leave_their_room_to_the_servers() {
    let [full, bare] = ["show c1 c2", "hide c1 c2"]
        .map(|line| drawn(&format!("{THREE}\nshow log role\n{line}"), 50));
    let reach = |drawing: &Drawing| {
        let cards = cards(&drawing.elements);
        cards[0].distance(cards[1])
    };
    assert_eq!((count(&full, "no request"), count(&bare, "no request")), (2, 0));
    assert_eq!(count(&bare, "c2"), 1);
    assert!(reach(&bare) > reach(&full) + 20.0, "{} and {}", reach(&bare), reach(&full));
}

#[test]
fn a_card_without_lines_has_its_timer_beside_its_name() {
    let picture = drawn("raft nodes=5 clients=0\nshow role timer\nhide log", 20);
    let frames = of_class(&picture.elements, "shape");
    assert!(
        frames.iter().all(|it| matches!(it.shape, Shape::Rect { height, .. } if height < 50.0))
    );
    assert_eq!((frames.len(), count(&picture, " ms")), (5, 5));
}

#[test]
fn a_crowded_broadcast_is_worded_once_and_lit_on_every_link() {
    let lines = "raft nodes=7 clients=0 election=50s..60s\nnetwork delay=10ms\nstage graph\n\
                 at 0s fire n1 election\nshow role RequestVote\nhide log\n\
                 say 0s \"[Six requests](see:RequestVote) leave.\"";
    let picture = drawn(lines, 5);
    assert_eq!(of_class(&picture.elements, "pill").len(), 1);
    assert_eq!(of_class(&picture.elements, "lit").len(), 6);
}

#[test]
fn a_cross_goes_when_a_later_message_takes_its_link() {
    let lines = format!(
        "{THREE}\nshow role\nat 30ms cut n1 > n2\nat 40ms fire n1 heartbeat\nat 55ms heal\n\
         at 56ms fire n1 heartbeat"
    );
    let crosses = |at_ms| of_class(&drawn(&lines, at_ms).elements, "lost").len();
    assert_eq!([54, 60].map(crosses), [1, 0]);
}

#[test]
fn a_kind_of_message_is_hidden_even_if_a_field_has_its_name() {
    let lines = "broadcast nodes=3\nnetwork delay=50ms\nshow delivered\nat 0.1s n1 broadcast tea";
    let said = |line: &str| count(&drawn(&format!("{lines}\n{line}"), 120), "says");
    assert_eq!(
        ["", "hide Broadcast", "hide n1.Broadcast", "hide n2.Broadcast"].map(said),
        [2, 0, 0, 2]
    );
}
