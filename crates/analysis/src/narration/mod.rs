//! The words around a run: captions, their pace during playback, and the glossary.

pub mod captions;
pub mod claim;
pub mod commentary;
pub mod glossary;
pub mod pacing;
