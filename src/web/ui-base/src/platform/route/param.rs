//! The app's URL parameters, which `docs/links.md` describes.

/// A parameter in the query string.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Param {
    Lang,
    Theme,
    Mode,
    Members,
    World,
    Run,
    View,
    Article,
    Lesson,
    Goto,
    Step,
    Stage,
    Door,
    Error,
    Task,
    Sheet,
    Present,
    Homework,
    Submissions,
    Editor,
}

impl Param {
    /// The parameters that say what a page shows. The others carry over from page to page.
    pub(super) const OF_ONE_PAGE: [Self; 14] = [
        Self::Mode,
        Self::Run,
        Self::Article,
        Self::Lesson,
        Self::Goto,
        Self::Step,
        Self::Stage,
        Self::Door,
        Self::Error,
        Self::Task,
        Self::Sheet,
        Self::Homework,
        Self::Submissions,
        Self::Editor,
    ];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Lang => "lang",
            Self::Theme => "theme",
            Self::Mode => "mode",
            Self::Members => "members",
            Self::World => "world",
            Self::Run => "run",
            Self::View => "view",
            Self::Article => "article",
            Self::Lesson => "lesson",
            Self::Goto => "goto",
            Self::Step => "step",
            Self::Stage => "stage",
            Self::Door => "door",
            Self::Error => "error",
            Self::Task => "task",
            Self::Sheet => "sheet",
            Self::Present => "present",
            Self::Homework => "homework",
            Self::Submissions => "submissions",
            Self::Editor => "editor",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Param::{self, *};

    /// Returns the group of a parameter in `choice.js`, which reads the URL before the app loads.
    const fn startup_group(param: Param) -> &'static str {
        match param {
            Run | Members | World | Article => "workbench",
            Lesson | Door | Error | Task | Sheet | Homework | Submissions | Editor => "lessons",
            Stage | Present => "learn",
            Lang | Theme | Mode | View | Goto | Step => "",
        }
    }

    #[test]
    fn the_startup_script_has_the_generated_list() {
        let groups = ["workbench", "lessons", "learn"].map(|group| {
            let all = Param::OF_ONE_PAGE
                .into_iter()
                .chain([Members, World, Present]);
            let names: Vec<_> = all
                .filter(|param| startup_group(*param) == group)
                .map(Param::name)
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
