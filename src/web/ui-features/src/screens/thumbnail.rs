//! The small pictures on the cards of lessons, puzzles and scenes. `style/catalog.css` has their colors.

use yew::prelude::*;

#[derive(Clone, Copy)]
pub enum Thumbnail {
    Keys,
    History,
    Lease,
    Watch,
    Transaction,
    Lock,
    Crash,
    Partition,
    Code,
    Comparison,
}

impl Thumbnail {
    /// Returns the class and the data of each SVG path, from back to front.
    const fn paths(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::Keys => &[
                ("art__bar art__key-1", "M4 7h95v8h-95zM27 24h72v8h-72z"),
                ("art__bar art__key-2", "M50 41h49v8h-49z"),
                ("art__dot", "M8 11h0M31 28h0M54 45h0"),
            ],
            Self::History => &[
                (
                    "art__bar art__key-1",
                    "M4 7h20v8h-20zM32 7h22v8h-22zM62 7h37v8h-37z",
                ),
                ("art__bar art__key-2", "M18 24h52v8h-52zM78 24h21v8h-21z"),
                ("art__bar art__key-3", "M48 41h51v8h-51z"),
                (
                    "art__dot",
                    "M8 11h0M36 11h0M66 11h0M22 28h0M82 28h0M52 45h0",
                ),
            ],
            Self::Lease => &[
                (
                    "art__bar art__key-2",
                    "M4 7h47v8h-47zM17 24h34v8h-34zM30 41h21v8h-21z",
                ),
                ("art__dot", "M8 11h0M21 28h0M34 45h0"),
                (
                    "art__bar art__lease-soft",
                    "M61 7h38v8h-38zM61 24h38v8h-38zM61 41h38v8h-38z",
                ),
                (
                    "art__bar art__lease",
                    "M61 7h29v8h-29zM61 24h9v8h-9zM61 41h21v8h-21z",
                ),
                ("art__now", "M56 1v54"),
            ],
            Self::Watch => &[
                ("art__bar art__key-1", "M14 7h47v8h-47zM69 7h30v8h-30z"),
                ("art__bar art__key-2", "M42 24h57v8h-57z"),
                ("art__dot", "M18 11h0M73 11h0M46 28h0"),
                ("art__line", "M2 47h100M18 18v29M46 35v12M73 18v29"),
                ("art__event", "M18 47h0M46 47h0M73 47h0"),
            ],
            Self::Transaction => &[
                ("art__bar art__key-1", "M4 24h28v8h-28zM63 7h36v8h-36z"),
                ("art__bar art__wash", "M63 41h36v8h-36z"),
                ("art__dot", "M8 28h0M67 11h0"),
                ("art__line", "M35 28c15 0 10-17 25-17"),
                ("art__dashed", "M35 28c15 0 10 17 25 17"),
            ],
            Self::Lock => &[
                ("art__bar art__key-3", "M4 7h59v8h-59z"),
                ("art__bar art__lease", "M73 7h26v8h-26z"),
                ("art__dot", "M8 11h0"),
                ("art__now", "M68 1v54"),
                (
                    "art__line",
                    "M19 29a4 4 0 1 0 8 0a4 4 0 1 0 -8 0M38 46a4 4 0 1 0 8 0a4 4 0 1 0 -8 0",
                ),
                ("art__dashed", "M30 29h36M49 46h17"),
            ],
            Self::Crash => &[
                ("art__leader", "M52 2l10 6v12l-10 6-10-6V8z"),
                ("art__line", "M60 23l15 14"),
                ("art__dashed", "M43 24L30 37M34 44h36"),
                ("art__outline", "M72 44a9 9 0 1 0 18 0a9 9 0 1 0 -18 0"),
                (
                    "art__fault",
                    "M14 44a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M20 41l6 6m0-6l-6 6",
                ),
            ],
            Self::Partition => &[
                ("art__leader", "M52 2l10 6v12l-10 6-10-6V8z"),
                ("art__line", "M60 23l15 14"),
                ("art__dashed", "M43 24L30 37M34 44h36"),
                (
                    "art__outline",
                    "M72 44a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M14 44a9 9 0 1 0 18 0a9 9 0 1 0 -18 0",
                ),
                ("art__fault", "M24 14l14 11-3 8 13 7 3 14"),
            ],
            Self::Code => &[
                ("art__bar art__wash", "M27 7h32v8h-32zM27 41h20v8h-20z"),
                ("art__bar art__key-1", "M35 24h41v8h-41z"),
                ("art__dot", "M39 28h0"),
                ("art__outline", "M16 14L3 28l13 14M88 14l13 14-13 14"),
            ],
            Self::Comparison => &[
                (
                    "art__bar art__key-1",
                    "M4 7h38v8h-38zM12 24h30v8h-30zM20 41h22v8h-22z",
                ),
                (
                    "art__bar art__key-4",
                    "M62 7h37v8h-37zM62 24h37v8h-37zM62 41h37v8h-37z",
                ),
                (
                    "art__dot",
                    "M8 11h0M16 28h0M24 45h0M66 11h0M66 28h0M66 45h0",
                ),
                ("art__dashed", "M52 1v54"),
            ],
        }
    }

    pub fn render(self) -> Html {
        let paths = self
            .paths()
            .iter()
            .map(|&(class, d)| html! { <path {class} {d} /> });
        html! { <svg class="art" viewBox="0 0 104 56" aria-hidden="true">{ for paths }</svg> }
    }
}
