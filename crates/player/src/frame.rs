//! The markup of a frame, as authors paste it into their own pages.
//!
//! Every frame that the page hands out is written here. `docs/reference/embed-reference.md`
//! gives the reasons for its attributes.

/// The height that a lesson or a course needs, in CSS pixels.
pub const LESSON_HEIGHT: u32 = 720;

/// A frame that shows a run, a lesson or a course.
#[derive(Clone, Copy, Debug)]
pub struct Frame<'a> {
    /// What it loads.
    pub address: &'a str,
    /// The title of what it shows.
    pub title: &'a str,
    /// Its height in CSS pixels. It is as wide as the text around it.
    pub height: u32,
    /// True if it loads only when the reader comes near. Until then it is missing from a print.
    pub is_lazy: bool,
}

impl Frame<'_> {
    /// Returns the frame in HTML.
    pub fn html(self) -> String {
        self.element("src", &self.style(), "referrerpolicy=\"no-referrer\"")
    }

    /// Returns the frame for a slide of reveal.js, which decides itself when to load it.
    pub fn slide(self) -> String {
        // Only preloaded frames are in the PDF. But reveal.js does not wait for them before it
        // announces their slide, so the frame of the slide that opens first would miss that.
        const PRELOAD: &str = "data-preload onload=\"if (this.closest('section')?.matches('.present')) \
                               this.contentWindow.postMessage('slide:start', '*')\"";

        let rest = format!("referrerpolicy=\"no-referrer\" {PRELOAD}");
        Frame { is_lazy: false, ..self }.element("data-src", &self.style(), &rest)
    }

    /// Returns the frame in JSX, which takes a style as an object and names attributes in camel
    /// case.
    pub fn jsx(self) -> String {
        let style = format!("{{{{width: '100%', height: {}, border: 0}}}}", self.height);
        self.element("src", &style, "referrerPolicy=\"no-referrer\"")
    }

    fn style(self) -> String {
        format!("\"width:100%;height:{}px;border:0\"", self.height)
    }

    fn element(self, source: &str, style: &str, rest: &str) -> String {
        let (address, title, height) = (escape(self.address), escape(self.title), self.height);
        let loading = if self.is_lazy { " loading=\"lazy\"" } else { "" };
        format!(
            "<iframe {source}=\"{address}\" title=\"{title} (interactive)\" width=\"100%\" \
             height=\"{height}\" style={style}{loading} allow=\"fullscreen; clipboard-write\" \
             data-external=\"1\" {rest}></iframe>"
        )
    }
}

/// Returns a text as the value of an attribute.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}
