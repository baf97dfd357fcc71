//! A lecture: a list of lessons, puzzles and slides that a clicker plays in order. Its text form is
//! described in `src/app/session/README.md`.

mod built_in;

use std::{fmt, ops::RangeInclusive};

use crate::{
    base_lesson_name,
    course::estimated_minutes,
    course::step_count,
    is_in_course,
    puzzle::LEVELS,
    stored::{LECTURE_VERSION, upgrade_lecture},
};
pub use built_in::{LECTURES, SLIDES, Slide};
use units::sentences;

pub const MAX_PARTS: usize = 100;
pub const MAX_MINUTES: u32 = 180;
pub const MAX_TEXT_CHARS: usize = 2_000;

/// Separates a part from its notes. [`escape`] never writes it.
pub(crate) const NOTES_SEPARATOR: &str = "~n";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    Lesson {
        name: String,
        steps: RangeInclusive<usize>,
    },
    Puzzle(String),
    Slide(&'static Slide),
    /// A slide with the teacher's own text. The first line is its title, and lines after `>` its answer.
    Text(String),
    Playground,
    /// A slide with the link that assigns this lesson.
    Homework(String),
    /// A slide with a finished homework link. A lecture's link has this instead of an [`OwnPart::Assignment`],
    /// whose exercise has the solution.
    Assigned {
        title: String,
        link: String,
    },
    /// The item with this name in the teacher's saved work.
    Own(OwnPart, String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnPart {
    /// The playground, on a prepared cluster.
    Demo,
    /// A lesson, task or puzzle.
    Exercise,
    /// A slide with the link that assigns an exercise.
    Assignment,
}

impl OwnPart {
    const ALL: [Self; 3] = [Self::Demo, Self::Exercise, Self::Assignment];

    const fn keyword(self) -> &'static str {
        match self {
            Self::Demo => "demo",
            Self::Exercise => "exercise",
            Self::Assignment => "assignment",
        }
    }
}

fn escape(text: &str) -> String {
    text.replace('~', "~t").replace('_', "~u")
}

fn unescape(text: &str) -> String {
    text.replace("~u", "_").replace("~t", "~")
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub minutes: u32,
    pub content: Content,
    /// The teacher's private notes, which are neither projected nor put in a link.
    pub notes: String,
}

/// A lecture has at least one part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lecture {
    pub parts: Vec<Part>,
}

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum LectureError;

    Unknown
        "There is no such lecture. The link may be mistyped, or may come from a newer version of etcdscope.",
        "没有这个讲座。链接可能有误，也可能来自更新版本的 etcdscope。";
    Incomplete
        "This lecture link is cut off. Copy the whole link.",
        "讲座链接不完整，请复制完整的链接。";
    NotSaved
        "This lecture is saved in another browser, or was deleted. Where it is saved, use “Copy lecture link”, which includes it.",
        "这个讲座保存在另一个浏览器里，或者已被删除。请在保存它的地方点“复制讲座链接”，链接会带上它。";
    InvalidPart(number: usize)
        "Part {number} of this lecture link is not valid. A part has up to 180 minutes and 2,000 characters.",
        "讲座链接的第 {number} 部分无效。每个部分最多 180 分钟、2,000 个字符。";
    TooLong(limit: usize)
        "A lecture can have up to {limit} parts.",
        "一个讲座最多有 {limit} 个部分。";
}

impl Lecture {
    /// Parses the name of a built-in lecture, or the text that `Display` writes.
    ///
    /// # Errors
    /// Fails if the text is incomplete, or names content that does not exist.
    pub fn parse(text: &str) -> Result<Self, LectureError> {
        let parts = match LECTURES.iter().find(|(name, _)| *name == text) {
            Some((_, parts)) => (*parts).to_owned(),
            None => upgrade_lecture(text)?,
        };
        if parts.split('_').count() > MAX_PARTS {
            return Err(LectureError::TooLong(MAX_PARTS));
        }
        let parts = (1..).zip(parts.split('_')).map(|(number, part)| {
            Part::parse_with_notes(part).ok_or(LectureError::InvalidPart(number))
        });
        Ok(Self {
            parts: parts.collect::<Result<_, _>>()?,
        })
    }

    /// Whether `other` is this lecture, or what a link holds of it.
    pub fn is_original_of(&self, other: &Self) -> bool {
        let is_same = |(own, other): (&Part, &Part)| {
            let is_assigned = matches!(
                (&own.content, &other.content),
                (
                    Content::Own(OwnPart::Assignment, _),
                    Content::Assigned { .. }
                )
            );
            own.minutes == other.minutes
                && (is_assigned || own.content == other.content)
                && (other.notes.is_empty() || own.notes == other.notes)
        };
        self.parts.len() == other.parts.len() && self.parts.iter().zip(&other.parts).all(is_same)
    }

    /// Returns the planned minutes before the part with this index.
    pub fn start_of(&self, index: usize) -> u32 {
        self.parts.iter().take(index).map(|part| part.minutes).sum()
    }

    pub fn minutes(&self) -> u32 {
        self.start_of(self.parts.len())
    }
}

impl Part {
    /// Changes which of a lesson's `step_count` steps the part plays, and its minutes in proportion.
    pub fn trim(
        &mut self,
        change: impl FnOnce(&RangeInclusive<usize>) -> RangeInclusive<usize>,
        step_count: usize,
    ) {
        let Content::Lesson { steps, .. } = &mut self.content else {
            return;
        };
        let count = |steps: &RangeInclusive<usize>| {
            (0..step_count)
                .filter(|step| steps.contains(step))
                .count()
                .max(1)
        };
        let before = count(steps);
        *steps = change(steps);
        // The estimate is rounded, so scaling it would not bring it back with the steps.
        let minutes = match self.minutes as usize {
            minutes if minutes == estimated_minutes(before) => estimated_minutes(count(steps)),
            minutes => ((2 * minutes * count(steps) + before) / (2 * before)).max(minutes.min(1)),
        };
        self.minutes = u32::try_from(minutes)
            .unwrap_or(MAX_MINUTES)
            .min(MAX_MINUTES);
    }

    fn parse_with_notes(text: &str) -> Option<Self> {
        let (part, notes) = text.split_once(NOTES_SEPARATOR).unwrap_or((text, ""));
        let notes =
            Some(unescape(notes)).filter(|notes| notes.chars().count() <= MAX_TEXT_CHARS)?;
        Some(Self {
            notes,
            ..Self::parse(part)?
        })
    }

    /// Parses `KIND.MINUTES.DETAILS`.
    pub fn parse(text: &str) -> Option<Self> {
        let mut fields = text.splitn(3, '.');
        let (kind, minutes, rest) = (
            fields.next()?,
            fields.next()?.parse().ok()?,
            fields.next().unwrap_or_default(),
        );
        let content = match kind {
            "lesson" => parse_lesson(rest)?,
            "puzzle" if LEVELS.iter().any(|level| level.name == rest) => {
                Content::Puzzle(rest.to_owned())
            }
            "slide" => Content::Slide(SLIDES.iter().find(|slide| slide.name == rest)?),
            "text" => Content::Text(
                Some(unescape(rest)).filter(|text| text.chars().count() <= MAX_TEXT_CHARS)?,
            ),
            "playground" if rest.is_empty() => Content::Playground,
            "homework" if is_in_course(rest) => Content::Homework(rest.to_owned()),
            "assigned" => {
                let (link, title) = rest.split_once('\n')?;
                Content::Assigned {
                    title: unescape(title),
                    link: unescape(link),
                }
            }
            _ => Content::Own(
                OwnPart::ALL
                    .into_iter()
                    .find(|own| own.keyword() == kind && !rest.is_empty())?,
                unescape(rest),
            ),
        };
        (minutes <= MAX_MINUTES).then_some(Self {
            minutes,
            content,
            notes: String::new(),
        })
    }
}

/// Parses `NAME[.FIRST[.LAST]]`.
fn parse_lesson(text: &str) -> Option<Content> {
    let mut fields = text.split('.');
    let name = fields.next().filter(|name| is_in_course(name))?;
    let count = step_count(base_lesson_name(name))?;
    let mut number_or = |default: usize| {
        fields
            .next()
            .map_or(Some(default), |field| field.parse().ok())
    };
    let (first, last) = (number_or(1)?, number_or(count)?);
    let is_valid = (1..=last).contains(&first) && last <= count;
    (is_valid && fields.next().is_none()).then(|| Content::Lesson {
        name: name.to_owned(),
        steps: first - 1..=last - 1,
    })
}

impl fmt::Display for Lecture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(LECTURE_VERSION)?;
        for part in &self.parts {
            write!(f, "_{part}")?;
        }
        f.write_str("_end")
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            minutes,
            content,
            notes,
        } = self;
        match content {
            Content::Own(kind, name) => write!(f, "{}.{minutes}.{}", kind.keyword(), escape(name)),
            Content::Lesson { name, steps } => write!(
                f,
                "lesson.{minutes}.{name}.{}.{}",
                steps.start() + 1,
                steps.end() + 1
            ),
            Content::Puzzle(name) => write!(f, "puzzle.{minutes}.{name}"),
            Content::Slide(slide) => write!(f, "slide.{minutes}.{}", slide.name),
            Content::Text(text) => write!(f, "text.{minutes}.{}", escape(text)),
            Content::Playground => write!(f, "playground.{minutes}"),
            Content::Homework(name) => write!(f, "homework.{minutes}.{name}"),
            Content::Assigned { title, link } => {
                write!(f, "assigned.{minutes}.{}\n{}", escape(link), escape(title))
            }
        }?;
        match notes.is_empty() {
            true => Ok(()),
            false => write!(f, "{NOTES_SEPARATOR}{}", escape(notes)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trimming_a_lesson_changes_its_minutes_in_proportion() {
        // The first is the estimate for four steps, and comes back with them.
        for (minutes, expected) in [(6, [3, 2, 6]), (20, [10, 5, 20]), (0, [0; 3])] {
            let mut part =
                Part::parse(&format!("lesson.{minutes}.core-keys")).expect("it is valid");
            let trimmed = [1..=2, 3..=3, 0..=3].map(|steps| {
                part.trim(|_| steps, 4);
                part.minutes
            });
            assert_eq!(trimmed, expected);
        }
    }

    #[test]
    fn built_in_lectures_have_their_advertised_length() {
        let minutes =
            LECTURES.map(|(name, _)| Lecture::parse(name).map(|lecture| lecture.minutes()));
        assert_eq!(minutes, [Ok(50), Ok(90), Ok(90)]);
    }

    #[test]
    fn link_round_trips_and_every_truncation_is_rejected() {
        let mut lecture = Lecture::parse("developers").expect("a built-in lecture");
        lecture.parts[1].content = Content::Text("a_end.b ~u~t 租约".to_owned());
        lecture.parts[2].content = Content::Own(OwnPart::Demo, "a_b.c".to_owned());
        let text = lecture.to_string();
        assert_eq!(Lecture::parse(&text), Ok(lecture));
        assert!(
            text.char_indices()
                .all(|(end, _)| Lecture::parse(&text[..end]).is_err())
        );
    }

    #[test]
    fn notes_round_trip() {
        let mut lecture = Lecture::parse("1_text.2.a~nb_playground.5_end").expect("a lecture");
        assert_eq!(lecture.parts[0].content, Content::Text("a~nb".to_owned()));
        lecture.parts[0].notes = "ask ~n_end 租约".to_owned();
        lecture.parts[1].notes = "pause".to_owned();
        let text = lecture.to_string();
        assert_eq!(
            text,
            "5_text.2.a~tnb~nask ~tn~uend 租约_playground.5~npause_end"
        );
        assert_eq!(Lecture::parse(&text), Ok(lecture));
    }

    #[test]
    fn copy_with_a_homework_link_is_recognized() {
        let parse = |text| Lecture::parse(text).expect("a lecture");
        let own = parse("4_text.2.A~nmine_assignment.1.draft_end");
        let text = "5_text.2.A_assigned.1.https://a.b/?homework=custom~u1\nLocks_end";
        let (title, link) = (
            "Locks".to_owned(),
            "https://a.b/?homework=custom_1".to_owned(),
        );
        assert_eq!(
            parse(text).parts[1].content,
            Content::Assigned { title, link }
        );
        assert_eq!(parse(text).to_string(), text);
        assert!(own.is_original_of(&parse(text)));
        assert!(!own.is_original_of(&parse("4_text.2.A~nolder_assignment.1.draft_end")));
        assert!(!own.is_original_of(&parse("2_text.2.B_assignment.1.draft_end")));
    }

    #[test]
    fn invalid_part_is_reported_by_number() {
        for part in [
            "lesson.5.nope",
            "lesson.5.leases.0",
            "lesson.5.leases.3.2",
            "lesson.5.leases.1.99",
            "lesson.5.leases.1.2.x",
            "puzzle.5.x",
            "playground.999",
            "",
        ] {
            assert_eq!(
                Lecture::parse(&format!("5_lesson.5.leases.1.2_{part}_end")),
                Err(LectureError::InvalidPart(2)),
                "{part}"
            );
        }
    }
}
