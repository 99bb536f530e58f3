//! What holds for the stage of every scenario of the library, at every caption and size.
//!
//! `ONLY=raft,saga-order` restricts the tests to the scenarios whose ids begin so.

mod groups;

use interleave::draw::still::Still;
use interleave::draw::{Area, Drawing, Element, Point, Shape, stage};
use interleave::scenario::{library, parse};
use interleave::sim::session::Watch;
use interleave::view::{MILLISECOND, Time};

/// The size of a figure, whether it is presented, and its smallest font size.
const SCREENS: [((f64, f64), bool, f64); 4] = [
    ((390.0, 560.0), false, 12.0),
    ((720.0, 480.0), false, 12.0),
    ((1_920.0, 1_080.0), false, 22.0),
    ((1_280.0, 800.0), true, 22.0),
];

/// Shapes may overlap by this much without a reader seeing it.
const TOLERANCE: f64 = 0.6;

/// A text of a drawing.
struct Text {
    words: String,
    size: f64,
    area: Area,
    /// The index of the card or pill that it is written on.
    on: Option<usize>,
    /// True inside a panel, which may shorten its users' values.
    in_panel: bool,
}

/// The texts of a drawing, and the cards and pills that hide what lies under them.
#[derive(Default)]
struct Parts {
    texts: Vec<Text>,
    boxes: Vec<Area>,
    cards: Vec<Area>,
}

fn has_class(element: &Element, class: &str) -> bool {
    element.class.split(' ').any(|word| word == class)
}

impl Parts {
    fn of(drawing: &Drawing) -> Parts {
        let mut parts = Parts::default();
        for element in &drawing.elements {
            parts.collect(element, Point::default(), None, false);
        }
        parts
    }

    fn collect(&mut self, element: &Element, origin: Point, mut on: Option<usize>, in_panel: bool) {
        let Shape::Group(at) = element.shape else {
            return element.visit_texts(origin, &mut |text, area| {
                let Shape::Text { text: words, size, .. } = &text.shape else { return };
                self.texts.push(Text { words: words.clone(), size: *size, area, on, in_panel });
            });
        };
        let origin = origin.moved(at.x, at.y);
        let is_card = has_class(element, "node");
        let ground = element.children.first().filter(|_| is_card || has_class(element, "pill"));
        if let Some(&Shape::Rect { at, width, height, .. }) = ground.map(|ground| &ground.shape) {
            let area = Area { at: origin.moved(at.x, at.y), width, height };
            on = Some(self.boxes.len());
            self.boxes.push(area);
            self.cards.extend(is_card.then_some(area));
        }
        for child in &element.children {
            // In rows, a server's log stands beside its card.
            let on = on.filter(|_| !has_class(child, "log"));
            self.collect(child, origin, on, in_panel || has_class(element, "picture"));
        }
    }

    fn says(&self, words: &str) -> bool {
        self.texts.iter().map(|text| &*text.words).collect::<Vec<_>>().join(" ").contains(words)
    }
}

fn overlap(one: Area, other: Area) -> bool {
    one.grown(-TOLERANCE).meets(other)
}

fn holds(outer: Area, inner: Area) -> bool {
    let outer = outer.grown(TOLERANCE);
    outer.contains(inner.at) && outer.contains(Point::new(inner.right(), inner.bottom()))
}

/// Returns what cannot be read in a drawing.
fn flaws(drawing: &Drawing, smallest: f64) -> Vec<String> {
    let Parts { texts, boxes, .. } = Parts::of(drawing);
    let whole = Area::new(drawing.width, drawing.height);
    let mut flaws = Vec::new();
    for (nth, text) in texts.iter().enumerate() {
        let mut blame = |is_wrong: bool, what: &str| {
            flaws.extend(is_wrong.then(|| format!("“{}” {what}", text.words)));
        };
        blame(text.size < smallest - 0.01, "is too small");
        blame(!holds(whole, text.area), "leaves the picture");
        // By itself, the sign stands for the beginning of a sequence.
        blame(!text.in_panel && text.words.ends_with('…') && text.words != "…", "is cut off");
        for (index, area) in boxes.iter().enumerate() {
            match text.on == Some(index) {
                true => blame(!holds(*area, text.area), "leaves its card"),
                false => blame(overlap(*area, text.area), "collides with a card or a message"),
            }
        }
        for other in texts[..nth].iter().filter(|other| overlap(other.area, text.area)) {
            blame(true, &format!("overlaps “{}”", other.words));
        }
    }
    for (nth, area) in boxes.iter().enumerate() {
        if !holds(whole, *area) || boxes[..nth].iter().any(|other| overlap(*other, *area)) {
            flaws.push(format!("the card or message at {} has no room", area.at));
        }
    }
    flaws
}

#[test]
fn every_caption_of_the_library_can_be_read_at_every_size() {
    let only = std::env::var("ONLY").unwrap_or_default().replace('_', "-");
    let chosen = library::all().iter().filter(|it| only.split(',').any(|id| it.id.starts_with(id)));
    let (mut wrong, mut pictures) = (Vec::new(), 0);
    for entry in chosen {
        let scenario = entry.scenario().expect("the library reads");
        let mut session = scenario.start(Watch::ALL).expect("the library starts");
        let lanes = stage::lanes(&scenario, &*session);
        let mut still = Still::new(&*session, &scenario.title, &lanes);
        for say in &scenario.says {
            session.run_to(say.at, u64::MAX);
            for (size, presenting, smallest) in SCREENS {
                still.presenting = presenting;
                let flaws = flaws(&still.figure(&mut *session, &say.text, size), smallest);
                let case = format!("{} at {}us, {}×{}", entry.id, say.at, size.0, size.1);
                wrong.extend(flaws.into_iter().map(|flaw| format!("{case}: {flaw}")));
                pictures += 1;
            }
        }
    }
    assert!(pictures > 0, "no scenario begins with {only}");
    assert!(wrong.is_empty(), "{} flaws:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn the_check_finds_small_cut_and_overlapping_texts() {
    let mut drawing = Drawing::new(100.0, 100.0, "");
    for (x, y, size, words) in
        [(0.0, 20.0, 11.0, "a"), (2.0, 20.0, 12.0, "b…"), (98.0, 60.0, 12.0, "c")]
    {
        drawing.push(Element::text(Point::new(x, y), size, words));
    }
    let found =
        ["“a” is too small", "“b…” is cut off", "“b…” overlaps “a”", "“c” leaves the picture"];
    assert_eq!(flaws(&drawing, 12.0), found);
}

/// The stages of a scenario's text at some times, in milliseconds.
fn stages(text: &str, times: &[Time], size: (f64, f64)) -> Vec<Drawing> {
    let parsed = parse(&format!("interleave 1\n{text}\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{text}: {:?}", parsed.diagnostics));
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    let lanes = stage::lanes(&scenario, &*session);
    let draw = |at: &Time| {
        session.run_to(at * MILLISECOND, u64::MAX);
        stage::stage(&mut *session, "", &lanes, size)
    };
    times.iter().map(draw).collect()
}

const EMBED: (f64, f64) = (720.0, 380.0);

#[test]
fn cards_keep_their_places_through_a_partition() {
    let text = "raft nodes=5 clients=1\nstage graph\nat 500ms c1 put x 1\nat 700ms crash n2\n\
                at 900ms partition n1 n2 | n3 n4 n5 c1\nat 1s heal";
    let stages = stages(text, &[0, 300, 600, 800, 1_100, 1_100], EMBED);
    let first = Parts::of(&stages[0]).cards;
    assert_eq!(first.len(), 6);
    assert!(stages.iter().all(|stage| Parts::of(stage).cards == first));

    let split = Parts::of(&self::stages(text, &[950], EMBED)[0]);
    assert!(split.says("2 of 5 servers") && split.says("3 of 5 servers"));
    assert_eq!(split.cards, first);
}

#[test]
fn every_kind_of_fault_is_visible_with_or_without_a_graph() {
    let faults = [
        ("crash n1", "crashed"),
        ("pause n1", "paused"),
        ("isolate c1", "cut off"),
        ("cut c1 <> n1", "cut"),
        ("hold c1 > n1", "held"),
        ("link c1 <> n1 delay=300ms", "slow, 300 ms"),
        ("link c1 <> n1 loss=30%", "30 % lost"),
    ];
    for pictures in ["graph", "\"transcript\"", "spacetime"] {
        for (action, words) in faults {
            let text = format!("mvcc clients=2\nstage {pictures}\nat 10ms {action}");
            let shown = stages(&text, &[0, 20], EMBED);
            let says = |nth: usize| Parts::of(&shown[nth]).says(words);
            assert!(!says(0) && says(1), "{action} on {pictures}");
        }
    }
}

#[test]
fn any_number_of_nodes_and_long_names_fit() {
    for servers in [2, 3, 4, 6, 7, 9, 12, 13, 20, 24, 25, 64] {
        let text =
            format!("ping nodes={servers}\ngiven n2 name Wolfeschlegelste\nat 150ms isolate n2");
        for size in [(240.0, 200.0), (390.0, 420.0), EMBED, (667.0, 190.0)] {
            for stage in stages(&text, &[105, 160], size) {
                assert_eq!(flaws(&stage, 12.0), [""; 0], "{servers} servers at {size:?}");
            }
        }
    }
}
