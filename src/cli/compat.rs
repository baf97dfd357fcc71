//! What exists only for the released API. Nothing else in `src` may use it.

pub(super) mod lesson {
    use crate::cli::lesson::load;

    /// Loads a lesson, together with its Go programs and the snapshot that its members start from.
    ///
    /// # Errors
    /// A file cannot be read or parsed. The message starts with the file's name.
    pub fn whole(file: &str) -> Result<session::lesson::Lesson, String> {
        load(file).map(|lesson| session::lesson::Released::from_model(&lesson))
    }
}
