//! The stages of designs, and of any protocol in regions.

use interleave::draw::still::Still;
use interleave::draw::{Area, Drawing, Element, Point, Shape, Theme, stage, svg};
use interleave::scenario::parse_full;
use interleave::sim::session::Watch;
use interleave::view::{MILLISECOND, Time};

use super::{EMBED, Parts, flaws, has_class, holds};
use crate::expected;

const WIDE: (f64, f64) = (960.0, 440.0);
const PHONE: (f64, f64) = (390.0, 460.0);

const SHOP: &str = "design\nnetwork delay=0.5ms\nregion Frankfurt\nregion Virginia\n\
    between Frankfurt Virginia one_way=45ms\nusers Users\n\
    balancer Balancer policy=two_choices in=Frankfurt\nservice App replicas=3 in=Frankfurt\n\
    cache Cache in=Frankfurt\ndatabase Orders replicas=1 reads=primary in=Frankfurt,Virginia\n\
    queue Mails in=Frankfurt\nservice Mailer replicas=2 in=Frankfurt\n\
    call Users > Balancer\ncall Balancer > App\ncall App > Orders cache=Cache\n\
    call App > Mails for=write mode=async\ncall Mails > Mailer\nat 0s load 100/s keys=200";

const WEB: &str = "design\nnetwork delay=0.5ms\nusers Users\nbalancer Front\nservice App replicas=3\n\
    database Orders\ncall Users > Front\ncall Front > App\ncall App > Orders\nat 0s load 100/s";

const RAFT: &str = "raft nodes=5 clients=1\nregion Frankfurt n1 n2\nregion Virginia n3 n4\n\
    region Tokyo n5\nbetween Frankfurt Virginia one_way=45ms\n\
    between Frankfurt Tokyo one_way=120ms\nbetween Virginia Tokyo one_way=75ms";

/// The stage of a text after some milliseconds, as its `show` lines and marks direct it.
fn drawn(text: &str, at: Time, size: (f64, f64)) -> Drawing {
    let parsed = parse_full(&format!("interleave 1\n{text}\n"));
    let scenario = parsed.unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    let lanes = stage::lanes(&scenario, &*session);
    session.run_to(at * MILLISECOND, u64::MAX);
    Still::of(&scenario, &*session, &lanes).stage(&mut *session, size)
}

/// The elements of a class, each with its origin.
fn all<'a>(drawing: &'a Drawing, class: &str) -> Vec<(Point, &'a Element)> {
    let mut open = Vec::from_iter(drawing.elements.iter().rev().map(|it| (Point::default(), it)));
    let mut found = Vec::new();
    while let Some((origin, element)) = open.pop() {
        found.extend(has_class(element, class).then_some((origin, element)));
        if let Shape::Group(at) = element.shape {
            open.extend(element.children.iter().rev().map(|it| (origin.moved(at.x, at.y), it)));
        }
    }
    found
}

fn frames(drawing: &Drawing) -> Vec<Area> {
    let area = |(origin, frame): (Point, &Element)| match frame.shape {
        Shape::Rect { at, width, height, .. } => {
            Area { at: origin.moved(at.x, at.y), width, height }
        }
        _ => panic!("a frame is a rectangle"),
    };
    all(drawing, "region").into_iter().map(area).collect()
}

/// The cards with a name.
fn cards(drawing: &Drawing, name: &str) -> Vec<Area> {
    let Parts { texts, boxes, .. } = Parts::of(drawing);
    texts.iter().filter(|it| it.words == name).filter_map(|it| Some(boxes[it.on?])).collect()
}

/// The points of each arrow, with the corners of its turns.
fn arrows(drawing: &Drawing) -> Vec<Vec<Point>> {
    let mut arrows = Vec::new();
    for (origin, calls) in all(drawing, "calls") {
        let Shape::Path(path) = &calls.shape else { panic!("arrows are a path") };
        for arrow in path.split('M').skip(1) {
            let numbers = arrow.split([' ', 'L', 'Q']).map(|it| it.parse().expect("a number"));
            let numbers: Vec<f64> = numbers.collect();
            arrows.push(numbers.chunks(2).map(|it| origin.moved(it[0], it[1])).collect());
        }
    }
    arrows
}

fn assert_legible(drawing: &Drawing, case: &str) {
    assert_eq!(flaws(drawing, 12.0), [""; 0], "{case}");
    let (cards, frames) = (Parts::of(drawing).cards, frames(drawing));
    for leg in arrows(drawing).iter().flat_map(|arrow| arrow.windows(2)) {
        for at in (0..=100).map(|nth| leg[0].towards(leg[1], f64::from(nth) / 100.0)) {
            let is_hidden = cards.iter().any(|card| card.grown(-1.0).contains(at));
            assert!(!is_hidden, "an arrow passes through a card at {at}: {case}");
        }
    }
    for (nth, frame) in frames.iter().enumerate() {
        assert!(holds(Area::new(drawing.width, drawing.height), *frame), "{case}");
        assert!(frames[..nth].iter().all(|other| !other.meets(*frame)), "{case}");
        assert!(cards.iter().all(|card| holds(*frame, *card) || !frame.meets(*card)), "{case}");
    }
}

/// A design of so many parts besides the users. Each is called by one or two of those before it.
fn random_design(parts: usize, seed: u64) -> String {
    let mut state = seed;
    let mut below = |bound: usize| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound
    };
    let (mut text, mut callers) = ("design\nusers Users\n".to_string(), vec!["Users".to_string()]);
    for nth in 0..parts {
        let name = format!("Part{nth}");
        let mut own = vec![below(callers.len()), below(callers.len())];
        own.truncate(if own[0] != own[1] && below(4) == 0 { 2 } else { 1 });
        own.iter().for_each(|it| text += &format!("call {} > {name}\n", callers[*it]));
        if below(3) == 0 {
            text += &format!("database {name}\n");
        } else {
            text += &format!("service {name} replicas={}\n", 1 + below(3));
            callers.push(name);
        }
    }
    text + "at 0s load 50/s"
}

#[test]
fn designs_of_up_to_30_parts_can_be_read_at_every_size() {
    for parts in [0, 1, 2, 3, 5, 8, 12, 18, 29] {
        for seed in 1..=4 {
            let text = random_design(parts, seed);
            for size in [WIDE, EMBED, PHONE] {
                let stage = drawn(&text, 300, size);
                assert_legible(&stage, &format!("{size:?}\n{text}"));
                assert_eq!(Parts::of(&stage).cards.len(), parts + 1);
                assert_eq!(arrows(&stage).len(), text.matches("call ").count());
            }
        }
    }
}

#[test]
fn a_chain_of_30_parts_is_folded_and_not_shrunk() {
    let link = |nth: usize| format!("service S{}\ncall S{nth} > S{}\n", nth + 1, nth + 1);
    let text = "design\nusers S0\n".to_string() + &String::from_iter((0..29).map(link));
    for size in [WIDE, EMBED, PHONE] {
        assert_legible(&drawn(&text, 0, size), &format!("{size:?}"));
    }
}

#[test]
fn calls_run_to_the_right_on_a_wide_stage_and_down_on_a_phone() {
    let middles = |size| {
        let stage = drawn(WEB, 500, size);
        ["Users", "Front", "App", "Orders"].map(|name| cards(&stage, name)[0].middle())
    };
    assert!(middles(WIDE).windows(2).all(|it| it[0].x < it[1].x && it[0].y == it[1].y));
    assert!(middles(PHONE).windows(2).all(|it| it[0].y < it[1].y && it[0].x == it[1].x));
}

#[test]
fn arrows_do_not_cross_because_of_the_order_of_the_lines() {
    let text = "design\nusers Users\nservice A\nservice B\ndatabase OfB\ndatabase OfA\n\
                call Users > A\ncall Users > B\ncall B > OfB\ncall A > OfA";
    let stage = drawn(text, 0, WIDE);
    let y = |name| cards(&stage, name)[0].middle().y;
    assert_eq!((y("A"), y("B")), (y("OfA"), y("OfB")));
}

#[test]
fn a_stack_counts_its_replicas_and_names_their_faults() {
    let faults = [
        ("heal", "× 3"),
        ("crash App-1", "2 of 3 up"),
        ("crash App", "crashed"),
        ("slow App-2 5x", "1 of 3 slow"),
        ("pause App-3", "1 of 3 paused"),
        ("isolate App-2", "1 of 3 cut off"),
        ("cut App <> Orders", "cut"),
        ("cut App-2 <> Orders", "1 of 3 cut"),
    ];
    for size in [WIDE, PHONE] {
        let before = Parts::of(&drawn(WEB, 0, size)).cards;
        for (fault, words) in faults {
            let stage = drawn(&format!("{WEB}\nat 100ms {fault}"), 600, size);
            let parts = Parts::of(&stage);
            assert!(parts.texts.iter().any(|it| it.words == words), "{fault} at {size:?}");
            assert_eq!(parts.cards, before, "{fault} moves a card");
            assert_legible(&stage, fault);
        }
    }
}

#[test]
fn a_stack_grows_in_its_place() {
    let text = "design\nusers Users\nservice App max=4 workers=1 time=10ms every=1s startup=1s\n\
                call Users > App\nat 0s load 250/s";
    let [early, late] = [100, 9_000].map(|at| Parts::of(&drawn(text, at, WIDE)));
    assert!(early.says("× 1") && late.says("× 4"));
    assert_eq!(early.cards, late.cards);
}

#[test]
fn a_band_is_as_wide_as_the_requests_of_all_replicas() {
    let stage = drawn(WEB, 3_000, WIDE);
    let width = |(_, stream): (_, &Element)| stream.children[0].stroke.expect("a band").1;
    let bands: Vec<f64> = all(&stage, "stream").into_iter().map(width).collect();
    assert_eq!(bands.len(), 3);
    // Each request passes each arrow once. A third of the users' band would be about 3 wide.
    assert!(bands.iter().all(|band| (6.0..15.0).contains(band)), "{bands:?}");
}

#[test]
fn an_author_names_parts_and_replicas() {
    let opened = drawn(&format!("{WEB}\nshow App-2"), 500, WIDE);
    assert!(["App-1", "App-2", "App-3"].iter().all(|name| cards(&opened, name).len() == 1));
    assert_eq!(arrows(&opened).len(), 7);
    assert_legible(&opened, "an open stack");

    let busy = |text: &str| {
        let parts = Parts::of(&drawn(text, 500, WIDE));
        parts.texts.iter().filter(|it| it.words.ends_with("% busy")).count()
    };
    assert_eq!((busy(WEB), busy(&format!("{WEB}\nhide App.busy"))), (2, 1));

    for name in ["App", "App-3"] {
        let stage = drawn(&format!("{WEB}\nsay 0s \"[It](see:{name}) works.\""), 500, WIDE);
        let lights = all(&stage, "lit");
        assert!(lights.len() == 1 && cards(&stage, "App")[0].contains(lights[0].0), "{name}");
    }
}

#[test]
fn a_part_that_nothing_calls_says_so() {
    for size in [WIDE, PHONE] {
        let stage = drawn(&format!("{WEB}\ncache Spare"), 100, size);
        assert!(Parts::of(&stage).says("nothing calls it"), "{size:?}");
        assert_legible(&stage, "a part without calls");
    }
}

#[test]
fn a_part_has_a_stack_in_each_of_its_regions() {
    for size in [WIDE, EMBED, PHONE] {
        let stage = drawn(SHOP, 1_000, size);
        assert_legible(&stage, &format!("{size:?}"));
        let (frames, orders) = (frames(&stage), cards(&stage, "Orders"));
        assert!(holds(frames[0], orders[0]) && holds(frames[1], orders[1]));
        assert!(holds(frames[0], cards(&stage, "App")[0]));
        for outside in ["Users", "Control"].map(|name| cards(&stage, name)[0]) {
            assert!(frames.iter().all(|frame| !frame.meets(outside)));
        }
        // Six calls. The control has no arrow, and the copy to Virginia is no call.
        assert_eq!(arrows(&stage).len(), 6);
        assert!(Parts::of(&stage).says("45 ms"));
    }
}

#[test]
fn a_region_is_not_cut_off_because_the_only_one_that_it_talks_to_is() {
    let parts = Parts::of(&drawn(&format!("{SHOP}\nat 10ms isolate Frankfurt"), 20, WIDE));
    assert!(parts.says("Frankfurt cut off") && !parts.says("Virginia cut off"));
}

#[test]
fn servers_stand_in_the_frames_of_their_regions() {
    for pictures in ["graph", "rows"] {
        for size in [WIDE, EMBED, PHONE] {
            let stage = drawn(&format!("{RAFT}\nstage {pictures}"), 1_500, size);
            let (case, frames) = (format!("{pictures} at {size:?}"), frames(&stage));
            assert_legible(&stage, &case);
            for (name, region) in [("n1", 0), ("n2", 0), ("n3", 1), ("n4", 1), ("n5", 2)] {
                assert!(holds(frames[region], cards(&stage, name)[0]), "{name}, {case}");
            }
            let parts = Parts::of(&stage);
            assert!(["45 ms", "75 ms", "120 ms"].iter().all(|it| parts.says(it)), "{case}");
            assert!(!parts.says("slow"), "a distance is no fault: {case}");
        }
    }
}

#[test]
fn faults_of_regions_show_and_move_no_card() {
    let faults = [
        ("isolate Tokyo", "Tokyo cut off", 0),
        ("crash Virginia", "Virginia down", 0),
        ("link n1 <> n5 delay=400ms", "slow, 400 ms", 0),
        // No frame shows this partition, so it has its crack.
        ("partition n1 n3 | n2 n4 n5", "2 of 5", 1),
    ];
    for (fault, words, cracks) in faults {
        let [before, stage] =
            [0, 20].map(|at| drawn(&format!("{RAFT}\nat 10ms {fault}"), at, WIDE));
        let before = Parts::of(&before).cards;
        assert!(Parts::of(&stage).says(words), "{fault}");
        assert_eq!(all(&stage, "rift").len(), cracks, "{fault}");
        assert_eq!(Parts::of(&stage).cards, before, "{fault}");
    }
}

#[test]
fn up_to_eight_regions_have_frames_even_if_they_are_empty() {
    for count in 1..=8 {
        let region = |nth: usize| match nth {
            ..=4 => format!("region Zone{nth} n{nth}\n"),
            _ => format!("region Zone{nth}\n"),
        };
        let text = "ping nodes=6\n".to_string() + &String::from_iter((1..=count).map(region));
        for size in [WIDE, EMBED, PHONE] {
            let stage = drawn(&text, 0, size);
            assert_eq!(frames(&stage).len(), count);
            assert_legible(&stage, &format!("{count} regions at {size:?}"));
        }
    }
}

#[test]
fn golden_pictures_of_groups_are_unchanged() {
    let crashed = format!("{SHOP}\nat 1s crash App-2");
    let moments =
        [("shop", &*crashed, WIDE), ("shop_phone", &crashed, PHONE), ("regions", RAFT, EMBED)];
    for (name, text, size) in moments {
        let picture = svg::write(&drawn(text, 1_500, size), Theme::Light);
        assert!(picture.contains(">Frankfurt</text>"), "names stay text");
        expected::file(&format!("golden/draw/groups/{name}.svg")).assert_eq(&picture);
    }
}
