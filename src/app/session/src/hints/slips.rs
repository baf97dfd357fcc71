//! Slips in the words themselves: dashes, quotes, what another shell has.

use super::case::{Case, told};
use crate::view::{Hint, Slip};
use ctl::{flags::Flags, tree};
use etcd::api::Response;

/// Dashes of word processors and web pages.
const DASHES: [char; 4] = ['\u{2013}', '\u{2014}', '\u{2212}', '\u{2010}'];

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    power_shell(case)
        .or_else(|| odd_dash(case))
        .or_else(|| dash(case))
        .or_else(|| cut(case))
}

/// `--%`
fn power_shell(case: &Case<'_>) -> Option<Hint> {
    let mut words = case.words.to_vec();
    let at = words.iter().position(|word| word == b"--%")?;
    words.remove(at);
    // After it PowerShell takes all as it stands, quotes too.
    let quoted = |bytes: &Vec<u8>| bytes == b"\"\"" || bytes == b"`\"`\"";
    for word in words.iter_mut().filter(|word| quoted(word)) {
        word.clear();
    }
    told(Slip::PowerShell, case.line(&words))
}

/// `get / –prefix`
fn odd_dash(case: &Case<'_>) -> Option<Hint> {
    let command = case.command?;
    let flags = command.all_flags();
    let flag = |word: &Vec<u8>| {
        let text = std::str::from_utf8(word).ok()?;
        let name = text.trim_start_matches(|letter| DASHES.contains(&letter) || letter == '-');
        let plain = text.strip_suffix(name)?.chars().all(|letter| letter == '-');
        let long = name.split('=').next()?;
        let known = flags.iter().any(|flag| flag.long == long);
        (!plain && known).then(|| format!("--{name}"))
    };
    let first = case.words.iter().find(|word| flag(word).is_some())?;
    let right = |bytes: &Vec<u8>| flag(bytes).map_or_else(|| bytes.clone(), String::into_bytes);
    let words: Vec<Vec<u8>> = case.words.iter().map(right).collect();
    let typed = String::from_utf8_lossy(first).into_owned();
    told(Slip::OddDash(typed), case.line(&words))
}

/// `put temp -5`
fn dash(case: &Case<'_>) -> Option<Hint> {
    let unread = ["unknown shorthand flag", "bad flag syntax", "unknown flag"];
    let unread = unread.iter().any(|text| case.complaint.contains(text));
    let command = case.command.filter(|_| unread && case.flags.is_none())?;
    let wanted = match command.path {
        "put" => 1,
        "get" | "del" | "watch" => 0,
        _ => return None,
    };
    let flags = command.all_flags();
    let reads = |words: &[Vec<u8>]| Flags::parse(&flags, words).ok();
    let text = |bytes: &&Vec<u8>| {
        let digits = bytes
            .get(1)
            .is_some_and(|byte| byte.is_ascii_digit() || *byte == b'.');
        let sentence = bytes.contains(&b' ') || bytes.starts_with(b"---");
        bytes.starts_with(b"-") && (digits || sentence)
    };
    let word = case.rest.iter().find(text)?;
    let others: Vec<Vec<u8>> = case
        .rest
        .iter()
        .filter(|bytes| *bytes != word)
        .cloned()
        .collect();
    let read = reads(&others)?;
    if read.args.len() != wanted {
        return None;
    }
    // Flags stay in front, and all that is text stands behind the two dashes.
    let is_text = |bytes: &&Vec<u8>| *bytes == word || read.args.contains(bytes);
    let mut words: Vec<Vec<u8>> = case
        .words
        .iter()
        .filter(|word| !is_text(word))
        .cloned()
        .collect();
    words.push(b"--".to_vec());
    words.extend(case.rest.iter().filter(is_text).cloned());
    let typed = String::from_utf8_lossy(word).into_owned();
    told(Slip::Dash(typed), case.line(&words))
}

/// `put motto Good Morning`
fn cut(case: &Case<'_>) -> Option<Hint> {
    let stored = matches!(case.response(), Some(Response::Put(_)));
    let [key, value, _, ..] = case.args() else {
        return None;
    };
    if !stored || case.path() != "put" {
        return None;
    }
    let joined = case.args()[1..].join(&b' ');
    let first = case.words.iter().rposition(|word| word == key)?;
    let mut words: Vec<Vec<u8>> = case.words[..=first].to_vec();
    words.push(joined);
    let behind = case.words[first + 1..].iter();
    words.extend(
        behind
            .filter(|bytes| !case.args()[1..].contains(bytes))
            .cloned(),
    );
    let typed = String::from_utf8_lossy(value).into_owned();
    told(Slip::Cut(typed), case.line(&words))
}

/// Whether etcdctl could do something with these words.
pub(super) fn runs(case: &Case<'_>, words: &[Vec<u8>]) -> bool {
    let (program, words) = ctl::program(case.program.release, words);
    tree::find(program, words).is_ok_and(|(command, rest)| {
        !command.is_group() && Flags::parse(&command.all_flags(), &rest).is_ok()
    })
}
