//! Warnings about commands that parse but are probably mistakes, shown before the command runs.

use super::{Code, Op, Redirect};
use units::sentences;

sentences! {
    /// A warning that a command is probably a mistake.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum CommandWarning;

    /// The command line is a single etcdctl command that uses an unset variable, which suggests
    /// that the user skipped an earlier command that sets it.
    Unset(name: String, in_here_document: bool)
        "variable {name} is not set. For literal text, use {in_here_document|single quotes: \
         '${name}'|<<'EOF'}",
        "变量 {name} 未设置；如需原样传入文本，请写成 {in_here_document|'${name}'|<<'EOF'}";
    /// A word starts with a typographic quote, probably from a word processor or an input method.
    FancyQuote(typed: char, plain: char)
        "{typed} is a typographic quote: type a plain {plain} instead (to use the character \
         literally, wrap it in plain quotes)",
        "{typed} 不是英文引号：请改用 {plain}；如需原样使用该字符，请用英文引号括起来";
    Nul
        "a command cannot contain a raw NUL byte: write $'\\x00' instead",
        "命令中不能直接包含 NUL 字节：请写成 $'\\x00'";
}

impl Code {
    /// Returns a warning if the script is a single command or pipeline that looks like a mistake.
    /// Longer scripts are not checked.
    pub fn find_warning(&self, has_value: impl Fn(&str) -> bool) -> Option<CommandWarning> {
        if !self.is_pipeline() {
            return None;
        }
        let is_etcdctl = |word: &String| word == "etcdctl" || ctl::is_bare_command(word);
        let is_single_etcdctl = self.programs.len() == 1 && self.programs.iter().any(is_etcdctl);
        let mut at_word_start = false;
        for (index, op) in self.ops.iter().enumerate() {
            let warning = match op {
                Op::Value(name, _)
                    if is_single_etcdctl && name.starts_with(char::is_alphabetic) =>
                {
                    (!has_value(name))
                        .then(|| CommandWarning::Unset(name.clone(), self.is_in_heredoc(index)))
                }
                Op::Text(text, false) if at_word_start => typographic_quote_warning(text),
                _ => None,
            };
            if warning.is_some() {
                return warning;
            }
            at_word_start = matches!(op, Op::BeginWords | Op::NextWord);
        }
        None
    }

    /// Whether the op at `index` belongs to the body of a here-document.
    fn is_in_heredoc(&self, index: usize) -> bool {
        let rest = &self.ops[index..];
        let end = rest
            .iter()
            .position(|op| matches!(op, Op::Redirect(_) | Op::NextWord | Op::Run));
        let end = end.and_then(|end| rest.get(end..end + 2));
        matches!(end, Some([Op::Redirect(Redirect::Text(_)), Op::Jump(_)]))
    }
}

/// Returns a warning if `text`, the start of a word, begins with a typographic quote.
fn typographic_quote_warning(text: &[u8]) -> Option<CommandWarning> {
    let typed = text.utf8_chunks().next()?.valid().chars().next()?;
    let plain = match typed {
        '‘' | '’' | '‚' | '＇' | '‹' => '\'',
        '“' | '”' | '„' | '＂' | '«' => '"',
        _ => return None,
    };
    Some(CommandWarning::FancyQuote(typed, plain))
}
