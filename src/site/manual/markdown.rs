//! Turns a file of the manual into HTML, and its scenarios into live figures.

use maud::{Markup, PreEscaped, html};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use super::links::{self, Base};
use crate::scenario::{library, link, parse_full};
use crate::site::layout;

/// A page's text up to the next heading of the second level.
#[derive(Default)]
pub struct Section {
    /// The text of its heading.
    pub title: String,
    /// The id of that heading; empty for the introduction.
    pub anchor: String,
    /// Its words, without markup and without blocks of code.
    pub text: String,
}

/// A comment `<!-- interleave draw SCENARIO [--at T] --output FILE -->`. Its picture shows a plain
/// moment of a run, so a live figure can take its place.
struct Moment<'a> {
    scenario: &'a str,
    at: Option<&'a str>,
    file: &'a str,
}

fn moment(line: &str) -> Option<Moment<'_>> {
    let words: Vec<&str> = line.strip_prefix("<!-- interleave draw ")?.split_whitespace().collect();
    match words[..] {
        [scenario, "--output", file, "-->"] => Some(Moment { scenario, at: None, file }),
        [scenario, "--at", at, "--output", file, "-->"] => {
            Some(Moment { scenario, at: Some(at), file })
        }
        _ => None,
    }
}

fn events(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES)
}

/// Consumes the events up to the end of an element, and returns its text.
fn text_until<'a>(end: TagEnd, events: &mut impl Iterator<Item = Event<'a>>) -> String {
    let mut text = String::new();
    for event in events {
        match event {
            Event::End(found) if found == end => break,
            Event::Text(part) | Event::Code(part) => text.push_str(&part),
            Event::SoftBreak => text.push(' '),
            _ => {}
        }
    }
    text
}

/// Returns the id that a heading has on GitHub, so that a link leads to it in both places.
pub fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|letter| letter.is_alphanumeric() || " -_".contains(*letter));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

/// Returns the first sentence of the first paragraph.
pub fn first_sentence(text: &str) -> String {
    let mut rest = events(text).skip_while(|event| *event != Event::Start(Tag::Paragraph));
    let paragraph = text_until(TagEnd::Paragraph, &mut rest);
    match paragraph.split_once(". ") {
        Some((sentence, _)) => format!("{sentence}."),
        None => paragraph,
    }
}

/// Returns the introduction of a page, and then its sections.
pub fn sections(text: &str) -> Vec<Section> {
    let mut sections = Vec::new();
    let mut section = Section::default();
    let mut events = events(text);
    while let Some(event) = events.next() {
        match event {
            Event::Start(Tag::Heading { level: level @ HeadingLevel::H2, .. }) => {
                let title = text_until(TagEnd::Heading(level), &mut events);
                sections.push(section);
                section = Section { anchor: anchor(&title), title, text: String::new() };
            }
            Event::Start(Tag::CodeBlock(_)) => drop(text_until(TagEnd::CodeBlock, &mut events)),
            Event::Text(part) | Event::Code(part) => section.text.push_str(&part),
            Event::SoftBreak | Event::End(_) => section.text.push(' '),
            _ => {}
        }
    }
    sections.push(section);
    sections
}

/// Returns the HTML of a page.
pub fn render(text: &str, base: &Base) -> Result<Markup, String> {
    let moments: Vec<Moment> = text.lines().filter_map(moment).collect();
    let all: Vec<Event> = events(text).collect();
    let mut rest = all.iter().cloned();
    let mut shown = Vec::new();
    let raw = |markup: Markup| Event::Html(markup.into_string().into());
    while let Some(event) = rest.next() {
        match event {
            Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
                let id = Some(anchor(&text_until(TagEnd::Heading(level), &mut rest.clone())).into());
                shown.push(Event::Start(Tag::Heading { level, id, classes, attrs }));
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                let inside = rest.by_ref().take_while(|it| *it != Event::End(TagEnd::Link));
                shown.push(raw(hyperlink(&dest_url, inside.collect(), base)));
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                let alt = text_until(TagEnd::Image, &mut rest);
                let image = image(&base.address(&dest_url).unwrap_or_default(), &alt);
                match moments.iter().find(|it| dest_url.ends_with(&format!("/{}", it.file))) {
                    Some(moment) => shown.push(raw(live_picture(moment, image, text, base)?)),
                    None => shown.push(raw(image)),
                }
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                let code = text_until(TagEnd::CodeBlock, &mut rest);
                shown.push(raw(block(fence(&kind), &code, &moments, base)?));
            }
            // A wide table scrolls, also by keys.
            Event::Start(Tag::Table(_)) => {
                shown.extend([Event::Html("<div class=\"table\" tabindex=\"0\">".into()), event]);
            }
            Event::End(TagEnd::Table) => shown.extend([event, Event::Html("</div>".into())]),
            // A long name may break behind an underscore, so that it fits a narrow column.
            Event::Code(code) => shown.push(raw(html! {
                code { @for part in code.split_inclusive('_') { (part) @if part.ends_with('_') { wbr; } } }
            })),
            // Comments are for the tests and the search.
            Event::Html(_) => {}
            event => shown.push(event),
        }
    }
    Ok(to_html(shown))
}

fn to_html(events: Vec<Event>) -> Markup {
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events.into_iter());
    PreEscaped(html)
}

/// Returns a link, or only its text if its file has no address. The id of a lesson or a scenario
/// becomes its title.
fn hyperlink(target: &str, inside: Vec<Event>, base: &Base) -> Markup {
    let title = match &inside[..] {
        [Event::Code(id)] if links::stem(target) == &**id => links::title(target),
        _ => None,
    };
    let text = title.map_or_else(|| to_html(inside), |title| html! { (title) });
    let Some(address) = base.address(target) else { return text };
    // The reader follows a guide in the laboratory, and needs both.
    let window = target.starts_with(links::LOCAL_SITE).then_some("_blank");
    html! { a href=(address) target=[window] { (text) } }
}

/// Returns the words after the opening fence of a block.
fn fence<'a>(kind: &'a CodeBlockKind) -> &'a str {
    match kind {
        CodeBlockKind::Fenced(words) => words,
        CodeBlockKind::Indented => "",
    }
}

/// Returns the name of the file that a block shows.
fn title(fence: &str) -> Option<&str> {
    Some(fence.split_once("title=\"")?.1.split_once('"')?.0)
}

fn image(address: &str, alt: &str) -> Markup {
    // `tests/browser/pictures.mjs` takes screenshots at this density.
    let density = address.ends_with(".png").then(|| format!("{address} 1.5x"));
    html! { img src=(address) srcset=[density] alt=(alt); }
}

/// Returns a block of code. A scenario is followed by its figure, unless a picture shows it.
fn block(fence: &str, code: &str, moments: &[Moment], base: &Base) -> Result<Markup, String> {
    let language = fence.split(' ').next().unwrap_or_default();
    let has_picture = moments.iter().any(|moment| Some(moment.scenario) == title(fence));
    Ok(html! {
        figure.code {
            @if let Some(title) = title(fence) { figcaption { (title) } }
            pre tabindex="0" {
                @if language == "console" { (console(code)) } @else { code { (code) } }
            }
        }
        @if language == "interleave" && !has_picture {
            @let address = format!("{}{}", base.root, fragment(code)?);
            (layout::figure(&address, html! { "Run this scenario" }))
        }
    })
}

/// Returns commands with their output. Selecting a command leaves out its prompt.
fn console(code: &str) -> Markup {
    html! {
        @for line in code.lines() {
            @match line.strip_prefix("$ ") {
                Some(command) => kbd { (command) },
                None => samp { (line) },
            }
            "\n"
        }
    }
}

/// Returns the figure of a moment, whose scenario is a file of the page, a link or in the library.
fn live_picture(moment: &Moment, image: Markup, text: &str, base: &Base) -> Result<Markup, String> {
    let mut events = events(text);
    let is_its_block = |event: &Event| match event {
        Event::Start(Tag::CodeBlock(kind)) => title(fence(kind)) == Some(moment.scenario),
        _ => false,
    };
    let fragment = if events.any(|event| is_its_block(&event)) {
        fragment(&text_until(TagEnd::CodeBlock, &mut events))?
    } else if moment.scenario.starts_with("'#/") {
        moment.scenario.trim_matches('\'').to_string()
    } else if library::find(moment.scenario).is_some() {
        link::encode_library(moment.scenario, None)
    } else {
        return Ok(image);
    };
    let poster = moment.at.map(|at| format!("?poster={at}")).unwrap_or_default();
    Ok(layout::figure(&format!("{}{poster}{fragment}", base.root), image))
}

/// Returns the link to a scenario, from its `#` on.
fn fragment(scenario: &str) -> Result<String, String> {
    let scenario = parse_full(scenario).map_err(|errors| format!("a scenario: {errors:?}"))?;
    link::encode_full(&scenario, None).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCENARIO: &str = "```interleave title=\"a.scenario\"\ninterleave 1\nping\n```\n";

    fn rendered(text: &str) -> String {
        let base = Base { file: "docs/guides/a.md", root: "../../", source: None };
        render(text, &base).unwrap().0
    }

    fn picture(options: &str) -> String {
        format!("<!-- interleave draw {options} --output a.svg -->\n\n![A](../pictures/a.svg)\n")
    }

    #[test]
    fn a_scenario_has_one_figure_with_or_without_a_picture() {
        let alone = rendered(SCENARIO);
        assert_eq!(alone.matches("href=\"../../#/s/1.").count(), 1, "{alone}");

        let pictured = rendered(&format!("{SCENARIO}\n{}", picture("a.scenario --at 1s")));
        assert_eq!(pictured.matches("#/s/1.").count(), 1, "{pictured}");
        assert!(pictured.contains("href=\"../../?poster=1s#/s/1."), "{pictured}");
    }

    #[test]
    fn only_a_picture_of_a_plain_moment_becomes_a_figure() {
        assert!(rendered(&picture("ping-first")).contains("#/g/ping-first"));
        assert!(rendered(&picture("'#/g/ping-first'")).contains("\"../../#/g/ping-first\""));
        assert_eq!(
            rendered(&picture("ping-first --only spacetime")),
            "<p><img src=\"../../docs/pictures/a.svg\" alt=\"A\"></p>\n"
        );
    }

    #[test]
    fn a_link_shows_the_title_in_place_of_an_id() {
        let file = "../../crates/lesson/lessons/consensus/who-is-in-charge.md";
        let html = rendered(&format!("[`who-is-in-charge`]({file}), [*it*]({file})"));
        let start = "<a href=\"../../lessons/who-is-in-charge/\">";
        assert_eq!(html, format!("<p>{start}Who is in charge?</a>, {start}<em>it</em></a></p>\n"));
    }

    #[test]
    fn code_stays_text() {
        let html = rendered("```console\n$ echo '<b>'\n<b>\n```");
        assert!(html.contains("<kbd>echo '&lt;b&gt;'</kbd>\n<samp>&lt;b&gt;</samp>"), "{html}");
    }
}
