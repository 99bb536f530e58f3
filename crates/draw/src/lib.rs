//! Drawings as pure functions of data and a size, independent of the browser.
//!
//! A [`Drawing`] is a small tree of shapes and texts. Every element has named colours, an
//! accessible name if it needs one, and the [`Subject`] that it represents. The page converts
//! drawings to SVG elements with one function, [`svg`] writes the same tree as a file, and tests
//! compare that text. So a change of style is a difference that can be reviewed.
//!
//! All of this compiles natively and for the page. It does not depend on the DOM, on a protocol or
//! on a moving run: a drawing shows a single moment.
//!
//! A `Scene` holds all that is visible of a run at one moment. The page makes elements of a
//! drawing, so that keyboards and screen readers reach nodes and links. It paints what moves on one
//! canvas.
//!
//! Texts are measured with the widths of the included typeface. So a drawing is the same on every
//! machine, and a test can check that a text fits. A letter that the typeface lacks gets an
//! estimated width and a font of the system.

pub mod client;
#[doc(hidden)]
pub mod consoles;
mod element;
pub mod faults;
#[doc(hidden)]
pub mod groups;
#[doc(hidden)]
pub mod incidents;
#[doc(hidden)]
pub mod lights;
pub mod network;
pub mod notices;
mod point;
#[doc(hidden)]
pub mod request;
pub mod scale;
pub mod scene;
pub mod sides;
pub mod spacetime;
pub mod stage;
mod staged;
pub mod svg;
pub mod text;
mod widths;

pub mod panels;

pub use element::{Anchor, Drawing, Element, Shape, Subject};
#[doc(inline)]
pub use interleave_model::colour::{Colour, Theme};
pub use point::{Area, Point, between, fixed};
pub use scene::{FullScene, Scene};
pub use stage::still;
