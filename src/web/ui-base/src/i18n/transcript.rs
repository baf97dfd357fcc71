//! Translations and clearer messages that the app shows in place of shell output.

use super::Language;
use ctl::command_names;
use goprogram::translate_unsupported_error;
use programs::Limit;
use session::{
    commands::{IgnoredFlags, is_translatable_redis_command},
    model::EntryContent,
    replace_control_chars,
    view::{Diagnostic, Line, LineKind},
};
use units::Say as _;

impl Language {
    /// Returns the sentence of a console entry that is a fault or an event.
    pub fn sentence_of(self, content: &EntryContent) -> Option<String> {
        match content {
            EntryContent::Fault(fault) => Some(self.localize(&**fault)),
            EntryContent::Event(event, _) => Some(event.say(self.speech())),
            _ => None,
        }
    }

    /// Returns the text to show in place of `line`, if any. `typed` is the preceding command.
    pub fn localize_line(self, line: &Line, typed: &str) -> Option<String> {
        if let Some(fault_event) = &line.happening {
            return Some(self.localize(&**fault_event));
        }
        if let Some(notice) = &line.notice {
            return Some(self.localize(&**notice));
        }
        if let Some(note) = line.note {
            return Some(self.localize(&note));
        }
        if self == Self::Zh
            && line.kind == LineKind::Err
            && let Some(translated) = translate_unsupported_error(&line.text)
        {
            return Some(translated);
        }
        if self == Self::Zh
            && let Some(translated) = self.localize_plain_line(line)
        {
            return Some(translated);
        }
        let (diagnostic, nth) = line.objection.as_deref()?;
        let localized = self.localize_diagnostic(diagnostic, typed)?;
        Some(replace_control_chars(localized.lines().nth(*nth)?))
    }

    /// Translates the messages that programs print as plain text, by their English text.
    fn localize_plain_line(self, line: &Line) -> Option<String> {
        let is_line = |message: &dyn ToString| message.to_string() == line.text;
        match line.kind {
            LineKind::Err if line.text.starts_with(Limit::PREFIX) => {
                let limit = Limit::ALL.into_iter().find(|limit| is_line(limit))?;
                Some(self.localize(&limit))
            }
            LineKind::Note => {
                let notice = IgnoredFlags::ALL
                    .into_iter()
                    .find(|notice| is_line(notice))?;
                Some(self.localize(&notice))
            }
            _ => None,
        }
    }

    fn localize_diagnostic(self, diagnostic: &Diagnostic, typed: &str) -> Option<String> {
        // Only input that is not a valid command can be meant for another program.
        let is_invalid_command =
            matches!(diagnostic, Diagnostic::Mistake(_) | Diagnostic::Doubt(_));
        let hint = is_invalid_command
            .then(|| self.redis_or_case_hint(typed))
            .flatten();
        hint.or_else(|| (self == Self::Zh).then(|| self.localize(diagnostic)))
    }

    /// Names the mistake in a Redis command, or in an etcdctl command that is not lowercase. A hint
    /// translates the Redis command, because `DEL a b` is not the same as `del a b`.
    fn redis_or_case_hint(self, line: &str) -> Option<String> {
        let name = line.split_whitespace().next()?;
        if is_translatable_redis_command(line) {
            return Some(match self {
                Self::En => format!("{name} is a Redis command, not an etcd command"),
                Self::Zh => format!("{name} 是 Redis 命令，不是 etcd 命令"),
            });
        }
        let lowercase = name.to_ascii_lowercase();
        (name != lowercase && command_names().any(|command| command == lowercase)).then(|| {
            let lowercase = line.trim().replacen(name, &lowercase, 1);
            match self {
                Self::En => format!("etcdctl commands are lowercase. Try: {lowercase}"),
                Self::Zh => format!("etcdctl 命令须用小写。试试：{lowercase}"),
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::{Input, Refusal, Seek, Session, commands::CommandError, view};
    use sim::Config;

    /// Submits `lines` to a new session and returns the shell's transcript.
    fn run_and_get_transcript(lines: &str) -> Vec<view::Line> {
        let mut session = Session::new(Config::tutorial());
        let (shell, line) = ("shell 1".to_owned(), lines.to_owned());
        let typed = session.apply_input(Input::Submit { shell, line });
        typed.expect("shell 1 accepts input");
        session.shell_lines_from("shell 1", 0)
    }

    #[test]
    fn shell_errors_stay_english_and_are_translated_for_display() {
        let table = [
            (
                "pit a 1",
                "Did you mean put?",
                "没有命令 pit。是不是 put？输入 help 查看全部命令",
            ),
            (
                "put a <<EOF\n$X\nEOF",
                "variable X is not set",
                "变量 X 未设置；如需原样传入文本，请写成 <<'EOF'",
            ),
            (
                "sim kill",
                "or to simulate a power failure",
                "用法：sim kill infra1；整台机器断电：sim kill infra1 --power",
            ),
            (
                "ps",
                "ps is not available",
                "这里没有 ps：goreman run status 列出成员，sim kill infra1 强制结束一个；按 Ctrl-C 结束命令",
            ),
            (
                "sim kill infra1\nsim kill infra1",
                "sim: infra1 is down",
                "sim：infra1 没有运行：请先输入 sim restart infra1",
            ),
            (
                "sim boot x",
                "cannot read the write-ahead log (WAL)",
                "sim boot：x：无法读取 WAL",
            ),
            (
                "a\u{202e}b",
                "no such command",
                "没有命令 a\u{fffd}b。输入 help 查看全部命令",
            ),
        ];
        for (lines, english, chinese) in table {
            let line = run_and_get_transcript(lines)
                .pop()
                .expect("the shell prints an error");
            assert!(line.text.contains(english), "{lines}: {}", line.text);
            let localized =
                [Language::En, Language::Zh].map(|language| language.localize_line(&line, ""));
            assert_eq!(localized, [None, Some(chinese.to_owned())], "{lines}");
        }
    }

    #[test]
    fn two_line_error_is_translated_line_by_line() {
        let lines =
            run_and_get_transcript("sim kill infra1\nsim disk infra1 full\nsim restart infra1");
        let localized = lines
            .iter()
            .filter_map(|line| Language::Zh.localize_line(line, ""));
        let localized: Vec<String> = localized.collect();
        let last = [
            "infra1 退出：failed to commit tx: no space left on device",
            "请先腾出空间：sim disk infra1 free，再输入 sim restart infra1",
        ];
        assert_eq!(localized[localized.len() - 2..], last);
    }

    #[test]
    fn chinese_errors_use_the_translated_shell_name() {
        let mut session = Session::new(Config::tutorial());
        let rejected = |session: &mut Session, input| {
            let error: Refusal = session
                .apply_input(input)
                .expect_err("the input is invalid");
            error.chinese()
        };
        let shell = "shell 2".to_owned();
        let gone = rejected(&mut session, Input::Interrupt { shell });
        assert_eq!(gone, "没有终端 2：请先新建");
        let name = "api".to_owned();
        let open = Input::OpenShell { name: name.clone() };
        session
            .apply_input(open.clone())
            .expect("the shell name is unused");
        assert_eq!(rejected(&mut session, open), "已经有终端 api：请换一个名字");
        let next = session.seek(Seek::Landmark {
            which: view::Landmark::Fault,
            forward: true,
        });
        assert_eq!(
            next.expect_err("there is no fault").chinese(),
            "这一刻之后没有故障：sim seek 15.7s 可跳到某一时刻"
        );
    }

    fn unknown_program_error(name: &str) -> Diagnostic {
        Diagnostic::Mistake(CommandError::Program(name.to_owned(), None))
    }

    #[test]
    fn redis_and_uppercase_commands_get_a_hint() {
        let redis = Language::En.localize_diagnostic(&unknown_program_error("set"), "set foo bar");
        assert_eq!(
            redis.as_deref(),
            Some("set is a Redis command, not an etcd command")
        );
        let uppercase_hint =
            Language::En.localize_diagnostic(&unknown_program_error("PUT"), "PUT a 1");
        assert_eq!(
            uppercase_hint.as_deref(),
            Some("etcdctl commands are lowercase. Try: put a 1")
        );
        assert_eq!(
            Language::En.localize_diagnostic(&unknown_program_error("pit"), "pit a 1"),
            None
        );
    }

    #[test]
    fn refused_sim_command_gets_no_redis_hint_even_if_line_starts_with_set() {
        let error = Refusal::NothingPlanned;
        let rejected = Diagnostic::Refused(Some("sim"), error);
        assert_eq!(
            Language::En.localize_diagnostic(&rejected, "set a 1; sim step"),
            None
        );
    }
}
