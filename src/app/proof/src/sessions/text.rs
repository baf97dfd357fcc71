//! The text of a session while it is written, with what its writer knows.

use super::{dice::Dice, known::Known, strain};

/// Whom an election makes the leader is chance: `endpoint status` tells.
const LEADERS: &str = "\
@mask (true|false)(, | +[|│] +)(true|false)(, | +[|│] +)<TERM>
@mask \"leader\":\"?<MEMBER[0-9]>
@mask \"Leader\" : <MEMBER[0-9]>
";

/// A session under way.
pub(super) struct SessionText {
    pub(super) dice: Dice,
    pub(super) known: Known,
    /// Three members, some of which fail.
    pub(super) faults: bool,
    text: String,
    lines: usize,
}

impl SessionText {
    pub(super) fn new(seed: u64, faults: bool) -> Self {
        let mut dice = Dice::new(seed);
        let mut known = Known::new(&mut dice);
        known.led_anew = faults;
        let mut text = format!("# session {seed}\n# area: session\n");
        if faults {
            text.push_str("@cluster 3\n");
            known.tight = dice.percent(20);
            if known.tight {
                text.push_str(&format!("@{}\n", strain::QUOTA));
            }
            text.push_str(LEADERS);
        }
        Self {
            dice,
            known,
            faults,
            text,
            lines: 0,
        }
    }

    /// How many command lines it has.
    pub(super) const fn lines(&self) -> usize {
        self.lines
    }

    /// A line that begins with `@`.
    pub(super) fn direct(&mut self, text: &str) {
        self.text.push('@');
        self.text.push_str(text);
        self.text.push('\n');
    }

    /// Streams that were on a member come back in growing pauses, and with a login of theirs gone.
    pub(super) fn wait_for_streams(&mut self) {
        if !self.known.jobs.is_empty() {
            self.direct("settle 4");
        }
    }

    /// A line without what chance decides: who leads, in which term, and the order of leases and of
    /// members that answer, which a line of JSON would show.
    fn certain(&self, line: &str) -> String {
        let mut line = line.to_owned();
        if self.known.led_anew && line.contains("lease list") {
            line = line.replace("json", "simple");
        }
        if self.faults {
            // A misspelt one may do the same.
            let words = line.split(' ');
            let words = words.map(|word| {
                if word.starts_with("move-l") {
                    "get"
                } else {
                    word
                }
            });
            line = words.collect::<Vec<_>>().join(" ");
            line = line.replace("transfer-leadership", "alarm");
            if line.contains("health --cluster") {
                line = line.replace(" -w json", "");
            }
            if line.contains("member list") {
                line = line.replace(" --hex", "");
            }
        }
        line
    }

    /// A command line as it stands, waited for.
    pub(super) fn run(&mut self, line: &str) {
        let line = &self.certain(line);
        let adds_role = line.contains("role add") || line.contains("role/add");
        self.known.root_role |= adds_role && line.contains("root");
        let leases = self.known.led_anew && line.contains("lease list");
        if leases || self.faults && line.contains("health --cluster") {
            self.direct("sort");
        }
        if line.contains("defrag") {
            // 3.5.1 applies again, after a kill, what it wrote right before.
            self.direct("settle 0.3");
        }
        self.text.push_str("$ ");
        self.text.push_str(line);
        self.text.push('\n');
        self.lines += 1;
    }

    /// The same with something to read, whose variables are replaced; `body` ends with a newline
    /// unless it is empty.
    pub(super) fn run_reading(&mut self, line: &str, body: &str) {
        self.run(&format!("{line} <<EOF"));
        // A refusal of a revision differs from member to member, and chance decides who is asked.
        if self.faults && line.contains("$EPS") {
            self.text.push_str(&body.replace("--rev=", "--limit="));
        } else {
            self.text.push_str(body);
        }
        self.text.push_str("EOF\n");
    }

    /// A command line in the background; gives its name.
    pub(super) fn start(&mut self, line: &str) -> String {
        let name = format!("J{}", self.known.started);
        self.known.started += 1;
        self.text.push_str(&format!("& {name} {line}\n"));
        self.lines += 1;
        name
    }

    /// A pattern of etcdctl's words as a whole line: slots filled, and said who asks whom.
    pub(super) fn line(&mut self, pattern: &str) -> String {
        let words = self.fill(pattern);
        self.dress(&words)
    }

    /// Runs a pattern of etcdctl's words.
    pub(super) fn ctl(&mut self, pattern: &str) {
        let line = self.line(pattern);
        self.run(&line);
    }

    /// Runs one of several patterns.
    pub(super) fn any(&mut self, patterns: &[&str]) {
        let pattern = self.dice.one(patterns);
        self.ctl(pattern);
    }

    /// Runs words that must succeed: as root, where that matters.
    pub(super) fn surely(&mut self, pattern: &str) {
        let words = self.fill(pattern);
        let line = self.dress_as(&words, self.known.root());
        self.run(&line);
    }

    /// The words of etcdctl with the flags that a session's state asks for.
    fn dress(&mut self, words: &str) -> String {
        let user = self.user();
        self.dress_as(words, user)
    }

    fn dress_as(&mut self, words: &str, user: &'static str) -> String {
        let mut flags = user.to_owned();
        if self.faults {
            flags.push_str(&self.endpoints(words));
        }
        if flags.is_empty() && self.dice.percent(3) {
            let more = [
                " --command-timeout=9s",
                " --dial-timeout=3s",
                " --user=",
                " --debug=false",
            ];
            flags.push_str(self.dice.one(&more));
        }
        // A flag may stand before the command or behind it, as long as it stands before `--`.
        let behind = !words.contains(" -") && self.dice.percent(30);
        if behind {
            format!("etcdctl {words}{flags}")
        } else {
            format!("etcdctl{flags} {words}")
        }
    }

    /// Who asks: nobody while no rights are checked.
    fn user(&mut self) -> &'static str {
        if !self.known.guarded {
            return "";
        }
        match self.dice.below(20) {
            0..12 => self.known.root(),
            12..17 => self.dice.one(&[
                " --user ann:pw",
                " --user=bob:pw",
                " --user ann --password pw",
            ]),
            17 => " --user ann:wrong",
            18 => " --user nobody:pw",
            _ => "",
        }
    }

    /// Whom a line asks: one member where the answer says who gave it, or a list.
    fn endpoints(&mut self, words: &str) -> String {
        let up = self.known.up();
        let says_who = [
            "json",
            "fields",
            "endpoint",
            "move-leader",
            "snapshot",
            "watch",
        ];
        if says_who.iter().any(|word| words.contains(word)) || self.dice.percent(60) {
            return match self.dice.one(&up) {
                1 if self.dice.percent(50) => String::new(),
                member => format!(" --endpoints=$EP{member}"),
            };
        }
        " --endpoints=$EPS".to_owned()
    }

    /// The whole text. Hashes are exact where no chance went into what is hashed.
    pub(super) fn finish(self) -> String {
        if self.known.marked || self.faults {
            return self.text;
        }
        self.text
            .replacen("area: session\n", "area: session\n@keep hash\n", 1)
    }
}
