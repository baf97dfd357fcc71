//! The page's end of what runs Go programs ([`gorun`]). The page must contain neither compiler nor
//! machine.

mod page;

pub use page::{
    colours, fetched, home, is_here, is_missing, is_wanted, mistakes, names, samples, samples_in,
    start, with_main,
};
