//! What the playground shows besides its console.

/// One of the two pictures, of which a phone has room for one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PhonePicture {
    #[default]
    Store,
    Cluster,
}

impl PhonePicture {
    pub const ALL: [Self; 2] = [Self::Store, Self::Cluster];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Store => "store",
            Self::Cluster => "cluster",
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlaygroundLayout {
    pub(crate) suggested_picture: PhonePicture,
    pub(crate) chosen_picture: Option<PhonePicture>,
    /// Whether a phone shows the output and a picture in place of the open Go editor.
    pub(crate) shows_result: bool,
}

impl PlaygroundLayout {
    /// Returns the picture that a phone shows.
    pub fn picture(self) -> PhonePicture {
        self.chosen_picture.unwrap_or(self.suggested_picture)
    }
}
