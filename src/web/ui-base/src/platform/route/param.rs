//! The app's URL parameters, which `docs/configuration.md` describes.

#[derive(PartialEq)]
enum Scope {
    /// The parameter says what one page shows, so going to another page removes it.
    Page,
    /// The parameter carries over from page to page.
    Site,
}

macro_rules! params {
    ($($variant:ident $name:literal $scope:ident $opens:literal,)+) => {
        /// A parameter in the query string.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Param { $($variant,)+ }

        const TABLE: &[(Param, &str, Scope, &str)] =
            &[$((Param::$variant, $name, Scope::$scope, $opens),)+];
    };
}

// The last column is what the parameter opens, if anything. `choice.js` needs that before the app
// has loaded, and the test below prints its list. "workbench" is the playground with all its options,
// "lessons" a screen of the Lessons tab, and "learn" any other screen.
params! {
    Lang "lang" Site "",
    Theme "theme" Site "",
    Mode "mode" Page "",
    Run "run" Page "workbench",
    Article "article" Page "workbench",
    Members "members" Site "workbench",
    World "world" Site "workbench",
    View "view" Site "",
    Clock "clock" Site "",
    Lesson "lesson" Page "lessons",
    Goto "goto" Page "",
    Step "step" Page "",
    Stage "stage" Page "learn",
    Door "door" Page "lessons",
    Error "error" Page "lessons",
    Task "task" Page "lessons",
    Sheet "sheet" Page "lessons",
    Scene "scene" Page "learn",
    Options "options" Page "learn",
    Why "why" Page "",
    Demo "demo" Page "",
    Puzzle "puzzle" Page "learn",
    Moves "moves" Page "",
    Fix "fix" Page "",
    Present "present" Site "learn",
    Lecture "lecture" Site "learn",
    Part "part" Site "",
    Plan "plan" Page "learn",
    Assigned "assigned" Page "",
    Answers "answers" Page "",
    Homework "homework" Page "lessons",
    Submissions "submissions" Page "learn",
    Work "work" Page "learn",
    Editor "editor" Page "lessons",
    Gallery "gallery" Page "lessons",
}

impl Param {
    pub(super) fn of_one_page() -> impl Iterator<Item = Self> {
        TABLE
            .iter()
            .filter(|row| row.2 == Scope::Page)
            .map(|row| row.0)
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        TABLE.iter().find(|row| row.1 == name).map(|row| row.0)
    }

    pub(super) const fn name(self) -> &'static str {
        TABLE[self as usize].1
    }
}

#[cfg(test)]
mod tests {
    use super::TABLE;

    #[test]
    fn the_startup_script_has_the_generated_list() {
        let groups = ["workbench", "lessons", "learn"].map(|group| {
            let names: Vec<_> = TABLE
                .iter()
                .filter(|row| row.3 == group)
                .map(|row| row.1)
                .collect();
            format!("    {group}: {names:?},\n")
        });
        let list = groups.concat();
        assert!(
            include_str!("../../../../ui/src/choice.js").contains(&list),
            "put this in choice.js:\n{list}"
        );
    }
}
