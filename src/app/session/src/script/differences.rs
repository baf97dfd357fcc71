//! Tells the user how a session from an earlier release plays today.

use super::InputKeyword;
use crate::{Input, Session, SkippedInput};
use units::{Say, Speech, excerpt, sentences};

/// The number of skipped inputs that the notice lists.
const LISTED_MAX: usize = 5;

/// What is known about the replay of a session that an earlier release saved.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EarlierRelease {
    /// The first command whose exit code or output changed, if the script has result checksums.
    pub first_changed_command: Option<String>,
    pub skipped: Vec<SkippedInput>,
    /// The text of each of `skipped`.
    pub(super) skipped_texts: Vec<String>,
}

impl EarlierRelease {
    /// Whether a command's result changed or an input was skipped. The replay can also differ in other ways.
    pub fn has_known_difference(&self) -> bool {
        self.first_changed_command.is_some() || !self.skipped.is_empty()
    }
}

/// Returns the text that the notice shows for an input. Standard input is left out, because it may be a password.
pub(super) fn describe(input: &Input, member_names: &[String]) -> String {
    match input {
        Input::Submit { line: text, .. } => excerpt(text),
        Input::Run { command, .. } => excerpt(&command.text),
        Input::Fault(fault) => crate::commands::format_fault(fault, member_names),
        _ => InputKeyword::for_input(input).word().to_owned(),
    }
}

sentences! {
    /// The sentences of the notice.
    pub enum NoticeSentence;

    MayDiffer
        "This session is from an earlier release of etcdscope, so it may play differently now.",
        "这个会话来自 etcdscope 的早期版本，现在的运行结果可能有所不同。";
    Differs
        "This session is from an earlier release of etcdscope, and plays differently now.",
        "这个会话来自 etcdscope 的早期版本，现在的运行结果有所不同。";
    FirstChange(command: String)
        " The first command with another result is \"{command}\".",
        "第一条结果不同的命令是“{command}”。";
    Skipped(input: String, seconds: u64, reason: crate::SkipReason)
        " \"{input}\" at {seconds} s was skipped: {reason}.",
        "第 {seconds} 秒的“{input}”已跳过：{reason}。";
    MoreSkipped(count: u64) " Further skipped inputs: {count}.", "另有 {count} 条输入已跳过。";
}

impl Say for EarlierRelease {
    fn say(&self, speech: Speech<'_>) -> String {
        let mut sentences = vec![match self.has_known_difference() {
            true => NoticeSentence::Differs,
            false => NoticeSentence::MayDiffer,
        }];
        let changed = self.first_changed_command.as_deref();
        sentences.extend(changed.map(|command| NoticeSentence::FirstChange(excerpt(command))));
        for (skipped, text) in self
            .skipped
            .iter()
            .zip(&self.skipped_texts)
            .take(LISTED_MAX)
        {
            let (seconds, reason) = (skipped.time.as_secs(), skipped.reason.clone());
            sentences.push(NoticeSentence::Skipped(text.clone(), seconds, reason));
        }
        if let more @ 1.. = self.skipped.len().saturating_sub(LISTED_MAX) {
            sentences.push(NoticeSentence::MoreSkipped(more as u64));
        }
        sentences
            .iter()
            .map(|sentence| sentence.say(speech))
            .collect()
    }
}

impl Session {
    /// Returns how the replay differs if an earlier release saved this session. Returns `None` if this release
    /// saved it, or if the replay reached the recorded state.
    pub fn earlier_release(&self) -> Option<&EarlierRelease> {
        self.earlier_release.as_deref()
    }
}
