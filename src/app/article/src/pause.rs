//! Finds the places where an article's prose or comments let time pass for a lease, and decides how
//! long to wait there.

use std::collections::BTreeMap;

use crate::{Article, BlockKind, BlockSpan, PlannedCommand, SpanKind, evaluate::try_command};
use session::Session;
use units::{Arrange, Micros};

/// The longest wait, in seconds. Simulating more would take noticeable time.
pub(crate) const MAX_WAIT_SECS: u64 = 3_600;

/// Completes "not checked, because it needs …".
pub(crate) const NEEDS_LONG_WAIT: &str = "a longer wait than the limit of 1 hour";

/// The number of upcoming lease expiries at which a command is tried.
const MAX_TRIALS: usize = 8;

const SLEEP_COMMANDS: [&str; 2] = ["sleep ", "sim run "];
const POLL_COMMANDS: [&str; 3] = ["until ", "while ", "timeout"];
const READ_COMMANDS: [&str; 3] = [" get ", " timetolive ", " list"];

const WAIT_WORDS: [&str; 4] = ["wait", "sleep", "等待", "等"];
const EXPIRY_WORDS: [&str; 8] = [
    "expir", "ttl", "runs out", "elapse", "过期", "到期", "失效", "超时",
];
const LATER_WORDS: [&str; 5] = ["after", "later", "wait", "后", "等"];
const FILLER_WORDS: [&str; 9] = [
    "now ", "then ", "and ", "let's ", "we ", "just ", "现在", "然后", "再",
];

/// Time that passes, or may pass, before a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pause {
    /// The stated duration. Without one, the pause lasts until a lease expires.
    seconds: Option<u64>,
    /// Whether the text tells the reader to wait. Otherwise it only mentions time, as in "the key
    /// expires after 10 seconds", and the next output shows whether that time has passed.
    is_instruction: bool,
}

/// Returns the pause before each command that has one, by the command's index.
pub(crate) fn find_pauses(article: &Article) -> BTreeMap<usize, Pause> {
    let (mut pauses, mut pending) = (BTreeMap::new(), None);
    let stronger = |earlier: Option<Pause>, text: &str| {
        earlier
            .into_iter()
            .chain(Pause::parse(text))
            .max_by_key(|pause| pause.is_instruction)
    };
    for (block, spans) in &article.blocks {
        // Comments in a program are not addressed to the reader.
        if crate::go_blocks::is_source(block)
            && spans.iter().all(|span| span.what == SpanKind::Aside)
        {
            pending = pending.filter(|pause: &Pause| pause.is_instruction);
            continue;
        }
        if prepares_its_own_wait(article, spans) {
            pending = pending.map(|pause| Pause {
                is_instruction: false,
                ..pause
            });
        }
        for span in spans {
            let rows = block
                .rows
                .iter()
                .skip(span.from)
                .take(span.count)
                .map(|(_, row)| row.as_str());
            let SpanKind::Command(index) = span.what else {
                let is_remark = |row: &&str| {
                    (span.what == SpanKind::Aside || row.starts_with(['(', '（']))
                        && crate::options::strip_marker(row).is_none()
                };
                pending = rows.filter(is_remark).fold(pending, stronger);
                continue;
            };
            let line = &article.steps[index].command.line;
            let (command, comment) = line.split_at(paste::strip_comment(line).len());
            if article.is_hidden(index) {
                continue;
            }
            // The text describes a command that does the waiting.
            if contains_any(command, &SLEEP_COMMANDS) || contains_any(command, &POLL_COMMANDS) {
                pending = None;
                continue;
            }
            // A comment after a command may be about the time before it or after it.
            let beside = Pause::parse(comment).map(|pause| Pause {
                is_instruction: false,
                ..pause
            });
            pauses.extend(pending.or(beside).map(|pause| (index, pause)));
            // A mention of time may be about any command in the rest of the block.
            pending = beside.or(pending.filter(|pause| !pause.is_instruction));
        }
        if block.kind != BlockKind::Text
            && spans
                .last()
                .is_some_and(|span| span.what != SpanKind::Aside)
        {
            pending = pending.filter(|pause| pause.is_instruction);
        }
    }
    pauses
}

/// Whether a block sleeps before it reads anything, as in `watch` followed by `sleep 31`. The text
/// above such a block describes that sleep, and asks for no second wait.
fn prepares_its_own_wait(article: &Article, spans: &[BlockSpan]) -> bool {
    let lines = spans.iter().filter_map(|span| match span.what {
        SpanKind::Command(index) if !article.is_hidden(index) => {
            Some(paste::strip_comment(&article.steps[index].command.line))
        }
        _ => None,
    });
    let sleeps = |command: &str| {
        let command = command.trim_start();
        SLEEP_COMMANDS.iter().any(|word| command.starts_with(word))
    };
    lines
        .flat_map(|line| line.split([';', '&']))
        .find(|command| sleeps(command) || contains_any(command, &READ_COMMANDS))
        .is_some_and(sleeps)
}

fn contains_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}

impl Pause {
    /// Returns the pause that a line of prose or a comment describes.
    fn parse(line: &str) -> Option<Self> {
        let line = line.to_lowercase();
        let clauses = line
            .split([',', ';', ':', '，', '。', '：'])
            .flat_map(|part| part.split(". "));
        clauses
            .filter_map(Self::parse_clause)
            .max_by_key(|pause| pause.is_instruction)
    }

    fn parse_clause(clause: &str) -> Option<Self> {
        let clause = clause.trim_matches(|ch: char| !ch.is_alphanumeric());
        let clause = FILLER_WORDS
            .iter()
            .fold(clause, |rest, word| rest.trim_start_matches(word));
        let mentions = |words: &[&str]| contains_any(clause, words);
        let seconds = parse_duration(clause);
        let says_wait = WAIT_WORDS.iter().any(|word| clause.starts_with(word));
        let is_instruction = (says_wait || clause.ends_with("later"))
            && (seconds.is_some() || mentions(&EXPIRY_WORDS));
        (is_instruction
            || mentions(&EXPIRY_WORDS)
            || mentions(&LATER_WORDS)
                && (seconds.is_some() || says_wait || mentions(&["while", "later", "一会"])))
        .then_some(Self {
            seconds: seconds.filter(|_| is_instruction || mentions(&LATER_WORDS)),
            is_instruction,
        })
    }

    /// Returns whether the reader is told to wait for a lease that outlasts `MAX_WAIT_SECS`.
    pub(crate) fn exceeds_limit(self, session: &Session) -> bool {
        let mut expiries = seconds_to_all_expiries(session);
        self.is_instruction
            && match self.seconds {
                Some(seconds) => expiries.any(|left| (MAX_WAIT_SECS + 1..=seconds).contains(&left)),
                None => expiries.min().is_some_and(|left| left > MAX_WAIT_SECS),
            }
    }

    /// Returns the seconds to wait, so that `step` prints its sample output when it runs in `shell` as `line`.
    pub(crate) fn seconds_before(
        self,
        step: &PlannedCommand,
        line: &str,
        session: &Session,
        shell: &str,
    ) -> Option<u64> {
        let mut waits = seconds_to_expiries(session);
        waits.first()?;
        if let Some(seconds) = self.seconds {
            // The leader looks for expired leases only twice per second.
            waits = vec![seconds.min(MAX_WAIT_SECS) + 1];
        }
        if self.is_instruction {
            return waits.first().copied();
        }
        let matches = |session: &Session| {
            try_command(session.clone(), shell, step, line)
                .is_some_and(|comparison| comparison.has_no_differences())
        };
        if !step.shows_output() || step.command.holds || matches(session) {
            return None;
        }
        find_matching_wait(session, waits, matches)
    }

    /// Whether the reader is told to wait for a certain time.
    pub(crate) const fn states_duration(self) -> bool {
        self.is_instruction && self.seconds.is_some()
    }
}

/// Returns the index of the command whose sample output tells whether time passes before the command
/// `index`. A `get` that finds nothing prints nothing, so that is the next command of its block.
pub(crate) fn find_witness(steps: &[PlannedCommand], index: usize) -> usize {
    let is_silent_get = |step: &PlannedCommand| {
        let line = &step.command.line;
        !step.shows_output() && line.contains(" get ") && !line.contains(['(', '>', ';', '&'])
    };
    let rest = steps[index..]
        .iter()
        .take_while(|step| step.block == steps[index].block);
    let found = rest.enumerate().find(|(_, step)| !is_silent_get(step));
    let found = found.filter(|(_, step)| step.shows_output());
    index + found.map_or(0, |(offset, _)| offset)
}

/// Returns the first of `waits`, in ascending seconds, after which a copy of the session `matches`.
pub(crate) fn find_matching_wait(
    session: &Session,
    waits: Vec<u64>,
    matches: impl Fn(&Session) -> bool,
) -> Option<u64> {
    let mut trial = session.clone();
    waits.into_iter().take(MAX_TRIALS).find(|seconds| {
        let span = (session.now() + Micros::from_secs(*seconds)).since(trial.now());
        trial.advance(span);
        matches(&trial)
    })
}

/// Returns the seconds until each lease that nothing keeps alive is gone, in ascending order.
pub(crate) fn seconds_to_expiries(session: &Session) -> Vec<u64> {
    let mut waits: Vec<u64> = seconds_to_all_expiries(session)
        .filter(|seconds| *seconds <= MAX_WAIT_SECS)
        .map(|seconds| seconds + 2)
        .collect();
    waits.arrange();
    waits.dedup();
    waits
}

/// Returns the seconds left on each lease that nothing keeps alive.
fn seconds_to_all_expiries(session: &Session) -> impl Iterator<Item = u64> {
    let leases = session.leases().leases.into_iter();
    let expiries = leases.filter_map(|lease| lease.expires.filter(|_| !lease.kept_alive));
    expiries.map(|time| time.since(session.now()).as_secs())
}

/// Parses the first duration in lowercase text, such as `10s`, `two minutes` or `30 秒`.
fn parse_duration(text: &str) -> Option<u64> {
    const NUMBERS: [(&str, u64); 13] = [
        ("a", 1),
        ("an", 1),
        ("one", 1),
        ("two", 2),
        ("three", 3),
        ("five", 5),
        ("ten", 10),
        ("fifteen", 15),
        ("twenty", 20),
        ("thirty", 30),
        ("sixty", 60),
        ("一", 1),
        ("十", 10),
    ];
    let mut previous = ' ';
    let mut spaced = String::new();
    for ch in text.chars() {
        if !ch.is_ascii() || ch.is_ascii_digit() != previous.is_ascii_digit() {
            spaced.push(' ');
        }
        spaced.push(ch);
        previous = ch;
    }
    // Compound numbers in words are not parsed, so the pause then lasts until the expiry.
    if text.contains(['二', '三', '四', '五', '六', '几']) || text.contains("half") {
        spaced = spaced.replace(['十', '一'], "").replace(" a ", " ");
    }
    let words: Vec<&str> = spaced
        .split(|ch: char| !ch.is_alphanumeric())
        .filter(|word| !["", "more"].contains(word))
        .collect();
    words.windows(2).find_map(|pair| {
        let named = NUMBERS
            .iter()
            .find(|(name, _)| *name == pair[0])
            .map(|(_, number)| *number);
        let unit = match pair[1] {
            "s" | "sec" | "secs" | "second" | "seconds" | "秒" => 1,
            "m" | "min" | "mins" | "minute" | "minutes" | "分" => 60,
            "h" | "hour" | "hours" | "小" => 3_600,
            _ => return None,
        };
        Some(named.or(pair[0].parse().ok())?.saturating_mul(unit))
    })
}
