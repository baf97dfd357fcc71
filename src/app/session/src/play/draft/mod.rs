//! Drafts a lesson file from the commands in a session.
//!
//! The commands are played again on the cluster that the lesson will have. Each command that has a
//! visible effect ends a step, and that effect becomes the step's `expect` line. The captions become the steps' texts.

mod commands;
mod effects;
mod waits;

use super::preview::TranscriptMarks;
use crate::{
    Caption, Input, Session, play, script,
    view::{LineKind, ShellState},
};
use commands::{RecordedInput, first_leader, recorded_inputs};
use lesson::{Expect, Lesson, LessonLine, Step, stored::FORMAT_LINE};
use sim::Config;
use units::Micros;
use waits::Pacer;

/// The number of a session's inputs that a draft includes.
const MAX_INPUTS: usize = 200;

/// The number of `sleep` commands that one wait can become, which is more than an hour.
const MAX_SLEEPS: usize = 80;

/// A command counts as reading until it exits, so it gets this long to finish after each line.
const TIME_PER_TYPED_LINE: Micros = Micros::from_secs(1);

/// The shell for a command that keeps running, such as a watch.
const BACKGROUND_SHELL: &str = "background";

/// One command, or the comment about an input that was left out, with the effects that it had.
#[derive(Default)]
struct DraftedCommand {
    /// The lines for the lesson file.
    text: String,
    /// The `expect` lines without their keyword, each with its parsed form.
    expectations: Vec<(String, Expect)>,
    /// The first line of the command, for the step's title.
    title: String,
    /// The last line that the command printed.
    last_output: Option<String>,
    /// A caption takes the place of a command.
    caption: Option<Caption>,
}

/// The lesson's cluster as the validator opens it, and as the app does. Their member and lease IDs
/// differ, so an expectation that holds in both does not depend on those.
#[derive(Clone)]
struct Rehearsal([Session; 2]);

impl Rehearsal {
    /// Runs a command in both sessions. Returns the error message if it was rejected.
    fn run(&mut self, line: &LessonLine) -> Result<(), String> {
        let step = Step {
            lines: vec![line.clone()],
            ..Step::default()
        };
        for session in &mut self.0 {
            let since = session.now();
            if play::inputs_for_command(line, session).is_empty() {
                return Err("no lease".to_owned());
            }
            play::play_step(session, &step).map_err(|error| error.to_string())?;
            if let Some((_, error)) = play::find_rejected_command(session, None, since) {
                return Err(error);
            }
        }
        Ok(())
    }

    /// Returns the command that makes `member` the leader, unless it leads in both sessions already.
    fn command_to_elect(&self, member: &str) -> Option<LessonLine> {
        let clusters = self.0.each_ref().map(Session::cluster);
        let leaders = clusters
            .iter()
            .filter_map(|cluster| cluster.members.get(cluster.leader?));
        if leaders.clone().all(|leader| leader.name == member) {
            return None;
        }
        // Members that have a leader ignore `sim elect`. The two sessions have different member IDs.
        let mut endpoints: Vec<_> = leaders.map(|leader| leader.client.as_str()).collect();
        endpoints.dedup();
        let etcdctl = format!("etcdctl --endpoints={}", endpoints.join(","));
        Some(LessonLine {
            text: format!(
                "{etcdctl} move-leader $({etcdctl} member list | grep ', {member},' | cut -d, -f1) >/dev/null"
            ),
            ..LessonLine::default()
        })
    }

    fn count_shells(&self, state: ShellState) -> usize {
        let shells = self.0[0].shells();
        shells.iter().filter(|shell| shell.state == state).count()
    }

    fn count_sessions_that_meet(&self, expect: &Expect) -> usize {
        self.0
            .iter()
            .filter(|session| play::has_happened(session, expect))
            .count()
    }
}

impl Session {
    /// Returns the text of a lesson that repeats this session's commands and faults, up to the
    /// playhead. Inputs that a lesson cannot express are listed in comments. Returns `None` if no
    /// command had an effect that a step could expect.
    pub fn draft_lesson(&self, in_chinese: bool) -> Option<String> {
        let mut lesson = Lesson {
            name: "lesson".to_owned(),
            world: world_settings(self.world().config()),
            ..Lesson::default()
        };
        let open = |lesson: &Lesson| {
            Some(Rehearsal([
                play::open(lesson).ok()?,
                play::open_custom(lesson, "").ok()?,
            ]))
        };
        let mut rehearsal = open(&lesson)?;
        if let Some(elect) =
            first_leader(self).and_then(|member| rehearsal.command_to_elect(&member))
        {
            lesson.prelude.push(elect);
            rehearsal = open(&lesson)?;
        }
        let mut inputs = recorded_inputs(self).into_iter();
        let mut pacer = Pacer::new(&rehearsal.0[0]);
        let mut commands = Vec::new();
        while let Some(input) = inputs.next() {
            commands.push(match input {
                RecordedInput::Unsupported(what) => left_out(&what, in_chinese),
                RecordedInput::Caption(caption) => DraftedCommand {
                    caption: Some(caption),
                    ..DraftedCommand::default()
                },
                RecordedInput::Wait(wait) => {
                    for text in pacer.sleeps(&rehearsal.0[0], wait).take(MAX_SLEEPS) {
                        let sleep = LessonLine {
                            text,
                            ..LessonLine::default()
                        };
                        commands.extend(rehearse(&mut rehearsal, sleep, &mut || None));
                    }
                    continue;
                }
                RecordedInput::Leader(member) => {
                    let Some(elect) = rehearsal.command_to_elect(&member) else {
                        continue;
                    };
                    rehearse(&mut rehearsal, elect, &mut || None)
                        .unwrap_or_else(|what| left_out(&what, in_chinese))
                }
                RecordedInput::Command(line) => {
                    let mut next_line =
                        || match inputs.find(|input| !matches!(input, RecordedInput::Wait(_)))? {
                            RecordedInput::Command(line) => Some(line.text),
                            _ => None,
                        };
                    rehearse(&mut rehearsal, line, &mut next_line)
                        .unwrap_or_else(|what| left_out(&what, in_chinese))
                }
            });
        }
        // A later command, such as a compaction, can undo an expectation.
        for command in &mut commands {
            let still_holds =
                |(_, expect): &(_, _)| rehearsal.count_sessions_that_meet(expect) == 2;
            command.expectations.retain(still_holds);
        }
        write_lesson(&lesson, &commands, in_chinese)
    }
}

/// Formats the settings in which a cluster differs from a lesson's default cluster.
fn world_settings(settings: &sim::Config) -> String {
    let defaults = script::format_config(&Config::tutorial(), false);
    let settings = script::format_config(settings, false);
    let is_default = |setting: &str| defaults.split(' ').any(|default| default == setting);
    let settings = settings
        .split(' ')
        .filter(|setting| !is_default(setting) && !setting.starts_with("token="));
    settings.collect::<Vec<_>>().join(" ")
}

fn left_out(what: &str, in_chinese: bool) -> DraftedCommand {
    let label = if in_chinese {
        "已略去："
    } else {
        "Left out: "
    };
    DraftedCommand {
        text: format!("# {label}{}\n", what.replace('\n', " ")),
        ..DraftedCommand::default()
    }
}

/// Joins a command that waits for more lines with the lines that the user typed next. They either
/// complete the command, as in a loop, or become its here-document.
fn join_typed_lines(
    before: &Rehearsal,
    line: &mut LessonLine,
    next_line: &mut dyn FnMut() -> Option<String>,
) -> Option<()> {
    let is_reading = |after: &Rehearsal| {
        after.count_shells(ShellState::Reading) > before.count_shells(ShellState::Reading)
    };
    let mut typing = before.clone();
    if typing.run(line).is_err() || !is_reading(&typing) {
        return Some(());
    }
    let mut shells = typing.0[0].shells().into_iter();
    let shell = shells
        .find(|shell| shell.state == ShellState::Reading)?
        .name;
    let mut rest = String::new();
    while is_reading(&typing) {
        let text = next_line()?;
        rest += &format!("\n{text}");
        let session = &mut typing.0[0];
        session
            .apply_input(Input::Submit {
                shell: shell.clone(),
                line: text,
            })
            .ok()?;
        session.advance(TIME_PER_TYPED_LINE);
    }
    let command = line.text.clone();
    line.text += &rest;
    let mut joined = before.clone();
    if joined.run(line).is_err() || is_reading(&joined) {
        line.text = format!("{command} <<'EOF'{rest}\nEOF");
    }
    Some(())
}

/// Plays a command, and returns it with its effects. If the command reads more input, `next_line`
/// supplies it. A rejected command leaves the rehearsal unchanged, and is returned with its error.
fn rehearse(
    rehearsal: &mut Rehearsal,
    mut line: LessonLine,
    next_line: &mut dyn FnMut() -> Option<String>,
) -> Result<DraftedCommand, String> {
    let before = rehearsal.clone();
    join_typed_lines(&before, &mut line, next_line).ok_or_else(|| line.text.clone())?;
    loop {
        let mut after = before.clone();
        after
            .run(&line)
            .map_err(|error| format!("{} ({error})", line.text))?;
        let has_more = |state| after.count_shells(state) > before.count_shells(state);
        if has_more(ShellState::Holding) && line.shell.is_none() {
            line.shell = Some(BACKGROUND_SHELL.to_owned());
        } else if has_more(ShellState::Reading) || after.0.iter().any(Session::is_any_shell_busy) {
            return Err(line.text);
        } else {
            *rehearsal = after;
            break;
        }
    }
    let mut output = TranscriptMarks::at_end(&before.0[0]).new_lines(&rehearsal.0[0]);
    output.retain(|(kind, text)| matches!(kind, LineKind::Out | LineKind::Err) && !text.is_empty());
    let new_expectations = |candidates: Vec<String>| {
        let parsed = candidates.into_iter().filter_map(|text| {
            let expect = Expect::parse(&text).ok()?;
            let is_new = before.count_sessions_that_meet(&expect) == 0
                && rehearsal.count_sessions_that_meet(&expect) == 2;
            is_new.then_some((text, expect))
        });
        parsed.collect::<Vec<_>>()
    };
    let mut expectations =
        new_expectations(effects::cluster_changes(&before.0[0], &rehearsal.0[0]));
    let mut last_output = None;
    if expectations.is_empty() {
        expectations = new_expectations(effects::printed_lines(&output));
        expectations.truncate(1);
        last_output = output.pop().map(|(_, text)| text);
    }
    let shell = line
        .shell
        .map(|name| format!("[{name}] "))
        .unwrap_or_default();
    Ok(DraftedCommand {
        text: format!("$ {shell}{}\n", line.text.replace('\n', "\n| ")),
        expectations,
        title: line
            .text
            .lines()
            .next()
            .unwrap_or_default()
            .split(' ')
            .filter(|word| !word.starts_with("--endpoints="))
            .collect::<Vec<_>>()
            .join(" ")
            .replace('`', "'"),
        last_output,
        caption: None,
    })
}

/// Returns a line for each caption among the commands.
fn caption_lines(keyword: &str, commands: &[DraftedCommand]) -> String {
    let captions = commands
        .iter()
        .filter_map(|command| command.caption.as_ref());
    let line =
        |caption: &Caption| format!("{keyword} {}\n", lesson::escape_placeholders(&caption.text));
    captions.map(line).collect()
}

/// Groups the commands into steps, and writes the lesson file.
fn write_lesson(lesson: &Lesson, commands: &[DraftedCommand], in_chinese: bool) -> Option<String> {
    let [title, say, ask, wrong_answer] = if in_chinese {
        [
            "我的课程",
            "说明这一步要做什么。",
            "这条命令会输出什么？",
            "一个错误的答案（正确答案写在最前）",
        ]
    } else {
        [
            "My lesson",
            "Explain what this step does.",
            "What does the command print?",
            "A wrong answer (the correct one comes first)",
        ]
    };
    let has_effect = |command: &DraftedCommand| !command.expectations.is_empty();
    let last = commands.iter().rposition(has_effect)?;
    let mut text = format!("{FORMAT_LINE}\ntitle {title}\n");
    if !lesson.world.is_empty() {
        text += &format!("world {}\n", lesson.world);
    }
    if let Some(line) = lesson.prelude.first() {
        text += &format!("\nprelude\n$ {}\n", line.text);
    }
    let steps_start = text.len();
    for step in commands[..=last].split_inclusive(has_effect) {
        let main = step.last()?;
        text += &format!("\nstep\ntitle `{}`\n", main.title);
        match caption_lines("say", step) {
            lines if lines.is_empty() => text += &format!("# say {say}\n"),
            lines => text += &lines,
        }
        if let Some(output) = &main.last_output {
            text += &format!("# ask {ask}\n# choice {output}\n# choice {wrong_answer}\n");
        }
        text.extend(step.iter().map(|command| command.text.as_str()));
        text.extend(
            main.expectations
                .iter()
                .map(|(line, _)| format!("expect {line}\n")),
        );
    }
    text += &caption_lines("then", &commands[last + 1..]);
    text.extend(
        commands[last + 1..]
            .iter()
            .map(|command| command.text.as_str()),
    );
    let steps = text.split_off(steps_start);
    Some(text + &lesson::with_placeholders(&steps))
}
