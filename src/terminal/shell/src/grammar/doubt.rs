//! What a line can be read as, and hardly was meant as: a prompt asks before it runs.

use super::{Code, Op, Redirect};
use units::sentences;

sentences! {
    /// Why a line is in doubt.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Doubt;

    /// A variable has no value where a command of etcdctl stands alone: a step is missing before.
    Unset(name: String, in_here_document: bool)
        "there is no variable {name} here: write {in_here_document|'${name}' between single quotes \
         to mean the text|<<'EOF' to take the text as it is}",
        "没有变量 {name}；{in_here_document|如果只是要这段文字，请写成 '${name}'|请写成 <<'EOF'，让整段文本原样传入}";
    /// A quote from a word processor or an input method.
    FancyQuote(typed: char, plain: char)
        "{typed} is a typographic quote: type a plain {plain} (or put it between plain quotes to \
         mean the character)",
        "{typed} 不是英文引号：请改用 {plain}；如果只是要这个字符，请放在英文引号里";
    Nul
        "a line cannot hold a NUL byte: write $'\\x00' for one",
        "一行里不能有 NUL 字节：请写成 $'\\x00'";
}

impl Code {
    /// What is doubtful about a single command; a script is taken at its word.
    pub fn doubt(&self, has_value: impl Fn(&str) -> bool) -> Option<Doubt> {
        if !self.is_pipeline() {
            return None;
        }
        let etcdctl = |word: &String| word == "etcdctl" || ctl::commands().any(|name| name == word);
        let alone = self.programs.len() == 1 && self.programs.iter().any(etcdctl);
        let mut begins = false;
        for (place, op) in self.ops.iter().enumerate() {
            let doubt = match op {
                Op::Value(name, _) if alone && name.starts_with(char::is_alphabetic) => {
                    (!has_value(name)).then(|| Doubt::Unset(name.clone(), self.is_text(place)))
                }
                Op::Text(text, false) if begins => fancy(text),
                _ => None,
            };
            if doubt.is_some() {
                return doubt;
            }
            begins = matches!(op, Op::BeginWords | Op::NextWord);
        }
        None
    }

    /// Whether this step is about the body of a here-document.
    fn is_text(&self, place: usize) -> bool {
        let rest = &self.ops[place..];
        let end = rest
            .iter()
            .position(|op| matches!(op, Op::Redirect(_) | Op::NextWord | Op::Run));
        let end = end.and_then(|end| rest.get(end..end + 2));
        matches!(end, Some([Op::Redirect(Redirect::Text(_)), Op::Jump(_)]))
    }
}

/// A typographic quote at the start of a word was meant as a quote; inside one it is a letter.
fn fancy(text: &[u8]) -> Option<Doubt> {
    let typed = text.utf8_chunks().next()?.valid().chars().next()?;
    let plain = match typed {
        '‘' | '’' | '‚' | '＇' | '‹' => '\'',
        '“' | '”' | '„' | '＂' | '«' => '"',
        _ => return None,
    };
    Some(Doubt::FancyQuote(typed, plain))
}
