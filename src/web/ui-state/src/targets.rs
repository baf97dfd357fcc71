//! The parts of the app that a command can name.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Splitter {
    /// The splitter between the playground's console and its pictures.
    Console,
    /// The same splitter while the Go editor is open, which has its own width.
    Editor,
    /// The splitter between the playground's upper picture and its cluster.
    Store,
}

impl Splitter {
    pub const ALL: [Self; 3] = [Self::Console, Self::Editor, Self::Store];

    pub fn css_name(self) -> &'static str {
        match self {
            Self::Console => "console",
            Self::Editor => "editor",
            Self::Store => "store",
        }
    }

    /// Returns the name of the CSS custom property that holds the splitter's position.
    pub fn css_property(self) -> String {
        format!("--playground-{}", self.css_name())
    }
}
