//! Which behavior of the simulator a lesson runs with.
//!
//! A lesson up to format 7, and any puzzle, keeps the behavior of script version 8, in which cuts lose
//! messages. Format 8 opts in to version 9. The parser records that as a `cuts` setting in
//! [`Lesson::world`], which also survives a conversion to the released lesson type.

use super::{Lesson, LessonErrorKind};

/// The cluster setting with which cut links stall their messages.
pub const CUTS_STALL: &str = "cuts=stall";

/// The cluster setting with which cut links lose their messages.
pub const CUTS_DROP: &str = "cuts=drop";

const FIRST_FORMAT_WITH_STALLING: u32 = 8;

impl Lesson {
    fn cuts_setting(&self) -> Option<&str> {
        let mut settings = self.world.split_whitespace();
        settings.find(|setting| setting.starts_with("cuts="))
    }

    /// Adds the default `cuts` setting of a lesson file in this format, or checks the file's own.
    pub(super) fn resolve_cuts_setting(&mut self, format: u32) -> Result<(), LessonErrorKind> {
        let is_puzzle = self.puzzle().is_some();
        match self.cuts_setting() {
            Some(setting) if is_puzzle => return Err(LessonErrorKind::World(setting.to_owned())),
            Some(_) if format < FIRST_FORMAT_WITH_STALLING => {
                return Err(LessonErrorKind::NeedsFormat(FIRST_FORMAT_WITH_STALLING));
            }
            None if format >= FIRST_FORMAT_WITH_STALLING && !is_puzzle => {
                let is_paper = self.world.contains("raft=paper");
                let default = if is_paper { CUTS_DROP } else { CUTS_STALL };
                self.world = format!("{} {default}", self.world).trim().to_owned();
            }
            Some(_) | None => {}
        }
        Ok(())
    }
}
