//! What was begun with `&`, and what ends it: `wait`, `kill`, `jobs`, `timeout`.

use super::{
    builtins::{BuiltinOutput, wrong},
    hub::Hub,
    process::{Doing, Process, Wait},
};
use ctl::job::Signal;
use units::Micros;

/// A signal as one types it; none only asks whether a program runs.
pub(super) fn signal(name: &str) -> Option<Option<Signal>> {
    let name = name.to_ascii_uppercase();
    Some(match name.strip_prefix("SIG").unwrap_or(&name) {
        "9" | "KILL" => Some(Signal::Kill),
        "2" | "INT" | "1" | "HUP" | "3" | "QUIT" => Some(Signal::Interrupt),
        "15" | "TERM" | "10" | "USR1" | "12" | "USR2" => Some(Signal::Terminate),
        "0" | "18" | "CONT" => None,
        _ => return None,
    })
}

/// `5`, `0.5s`, `2m`, `1h`
pub(super) fn span(text: &str) -> Option<Micros> {
    let (number, unit) = match text.char_indices().last()? {
        (at, 's') => (&text[..at], 1),
        (at, 'm') => (&text[..at], 60),
        (at, 'h') => (&text[..at], 3_600),
        (at, 'd') => (&text[..at], 86_400),
        _ => (text, 1),
    };
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let whole: u64 = if whole.is_empty() {
        0
    } else {
        whole.parse().ok()?
    };
    let digits: String = part.chars().chain("000000".chars()).take(6).collect();
    let part: u64 = digits.parse().ok()?;
    let all = whole.checked_mul(1_000_000)?.checked_add(part)?;
    (!number.is_empty()).then_some(Micros(all.checked_mul(unit)?))
}

impl Process {
    /// The number that `$!` showed of a program: `1234`, `%1`, `%%`.
    fn job(&self, word: &str) -> Option<u64> {
        let jobs = &self.memory.state.jobs;
        match word.strip_prefix('%') {
            Some("" | "%" | "+") => jobs.last().copied(),
            Some(place) => jobs
                .get(place.parse::<usize>().ok()?.checked_sub(1)?)
                .copied(),
            None => word.parse().ok(),
        }
    }

    pub(super) fn wait(&mut self, next: bool, args: &[String]) -> BuiltinOutput {
        let jobs = args.iter().filter_map(|arg| self.job(arg)).collect();
        self.doing = Doing::Wait(match next {
            true => Wait::Next,
            false if args.is_empty() => Wait::All,
            false => Wait::Each(jobs),
        });
        wrong(String::new(), 0)
    }

    /// `kill [-SIGNAL] NUMBER…`; `-0` only asks whether it runs.
    pub(super) fn kill(&self, args: &[String], hub: &mut Hub) -> BuiltinOutput {
        let (mut sent, mut rest) = (Some(Signal::Terminate), args.iter());
        while let Some(arg) = rest.next() {
            if let Some(name) = arg.strip_prefix('-').filter(|rest| !rest.is_empty()) {
                let next = (name == "s" || name == "n").then(|| rest.next());
                let name = next.flatten().map_or(name, String::as_str);
                let Some(found) = self::signal(name) else {
                    return wrong(format!("kill: {name}: invalid signal specification"), 1);
                };
                sent = found;
                continue;
            }
            let Some(number) = self.job(arg) else {
                let err = format!("kill: {arg}: arguments must be process or job IDs");
                return wrong(err, 1);
            };
            let over = match hub.own(number) {
                Some(own) => hub.ended.contains_key(&own),
                None => self.memory.state.ended.contains_key(&number),
            };
            if over || !self.memory.state.jobs.contains(&number) {
                return wrong(format!("kill: ({number}) - No such process"), 1);
            }
            hub.kills.extend(sent.map(|sent| (number, sent)));
        }
        wrong(String::new(), 0)
    }

    /// `jobs`: what runs, and what has ended since it was told last.
    pub(super) fn jobs_builtin(&self, numbers: bool, hub: &Hub) -> BuiltinOutput {
        let state = &self.memory.state;
        let mut out = String::new();
        for (place, job) in state.jobs.iter().enumerate() {
            if numbers {
                out.push_str(&format!("{job}\n"));
                continue;
            }
            let status = match hub.own(*job) {
                Some(own) => hub.ended.get(&own),
                None => state.ended.get(job),
            };
            let (word, sign) = match status {
                None => ("Running".to_owned(), " &"),
                Some(0) => ("Done".to_owned(), ""),
                Some(143) => ("Terminated".to_owned(), ""),
                Some(137) => ("Killed".to_owned(), ""),
                Some(status) => (format!("Exit {status}"), ""),
            };
            let left = state.jobs.len() - place;
            let mark = ["+", "-"].get(left - 1).unwrap_or(&" ");
            let title = state.job_titles.get(job).map_or("", String::as_str);
            out.push_str(&format!("[{}]{mark}  {word:<24}{title}{sign}\n", place + 1));
        }
        (out, String::new(), 0)
    }
}
