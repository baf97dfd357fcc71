//! The values of the URL parameter `door`, which selects a track in the lesson catalog.

/// The user's goal, given by the URL parameter `door`. Each goal opens one of the catalog's tracks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Door {
    /// The user needs to fix a broken cluster.
    Broken,
    Exam,
    /// The user writes Go programs that use etcd.
    Go,
    /// The user is teaching a class.
    Teach,
    /// The user wants a first look at etcd.
    See,
}

impl Door {
    /// All values, the most urgent goal first.
    pub const ALL: [Self; 5] = [Self::Broken, Self::Exam, Self::Go, Self::Teach, Self::See];

    /// Returns the name of this value in URLs.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Broken => "broken",
            Self::Exam => "exam",
            Self::Go => "go",
            Self::Teach => "teach",
            Self::See => "see",
        }
    }

    /// Parses a name as used in URLs. Returns `None` if it is unknown.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|door| door.as_str() == name)
    }
}
