//! The playground's three independent options, which a URL or a link sets.

use std::fmt;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlaygroundOptions {
    /// Whether *Messages* is on, unless the session has saved a choice.
    pub shows_messages: bool,
    /// Whether shells have names and start on the first member's endpoint, as in a real terminal. Otherwise
    /// the user has one prompt, which uses all members.
    pub has_one_endpoint: bool,
    /// Whether the clock neither waits while the user types nor slows down for an election.
    pub has_steady_clock: bool,
}

const NAMES: [&str; 3] = ["messages", "one-endpoint", "steady-clock"];

impl PlaygroundOptions {
    /// The default of iframes, the server and links that name no options.
    pub const ALL: Self = Self {
        shows_messages: true,
        has_one_endpoint: true,
        has_steady_clock: true,
    };
    /// The value of the URL parameter `mode` that turns on all options.
    pub const ALL_NAME: &str = "workbench";

    /// Parses names that commas separate, and ignores unknown ones.
    pub fn from_names(names: &str) -> Self {
        let [shows_messages, has_one_endpoint, has_steady_clock] =
            NAMES.map(|name| names == Self::ALL_NAME || names.split(',').any(|own| own == name));
        Self {
            shows_messages,
            has_one_endpoint,
            has_steady_clock,
        }
    }
}

impl fmt::Display for PlaygroundOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let values = [
            self.shows_messages,
            self.has_one_endpoint,
            self.has_steady_clock,
        ];
        let names = NAMES
            .into_iter()
            .zip(values)
            .filter_map(|(name, is_on)| is_on.then_some(name));
        f.write_str(&names.collect::<Vec<_>>().join(","))
    }
}
