//! A program outside the crate, which uses only what the releases made public.

mod own_protocol;
mod paths;
