//! Ids of leases: the wrong word for one, one that ended, one that never was.

use super::case::{Case, shown, told};
use crate::{
    shell::LEASE,
    time::LeaseEvent,
    view::{Hint, Slip},
};
use etcd::api::Error;
use units::LeaseId;

/// Seconds of a lease that is offered: long enough to look at.
const SECONDS: u64 = 60;

/// Digits of what may be seconds; ids have more.
const SECONDS_DIGITS: usize = 4;

/// The words around the id in the answer to `lease grant`.
const ANSWER: [&str; 3] = ["lease", "granted", "with"];

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    if case.path() == "lease grant" {
        return unit(case);
    }
    let wrong = case.complaint.contains("bad lease ID");
    let (place, id) = id(case)?;
    if wrong {
        return bad(case, place, &id);
    }
    let lost = case.refusal() == Some(&Error::LeaseNotFound)
        || case
            .out
            .iter()
            .any(|text| text.ends_with("already expired"))
        || case
            .out
            .iter()
            .any(|text| text.ends_with("expired or revoked."));
    lost.then(|| missing(case, place, &id))?
}

/// The id on the line: the place of its word, and what stands there for it.
fn id(case: &Case<'_>) -> Option<(usize, String)> {
    let words = case.words;
    let text = |word: &[u8]| String::from_utf8_lossy(word).into_owned();
    if case.path().starts_with("lease ") {
        // A refused id is an argument all the same.
        let arg = case.args().first()?;
        let place = words.iter().rposition(|word| word == arg)?;
        return Some((place, text(arg)));
    }
    let place = words.iter().position(|word| word.starts_with(b"--lease"))?;
    match words[place].strip_prefix(b"--lease=") {
        Some(id) => Some((place, text(id))),
        None => Some((place + 1, text(words.get(place + 1)?))),
    }
}

/// The line with another id; what is left of a cut answer goes.
fn with_id(case: &Case<'_>, place: usize, id: &str) -> Option<String> {
    let mut words = case.words.to_vec();
    let flag = words[place].starts_with(b"--lease=");
    words[place] = if flag {
        format!("--lease={id}").into_bytes()
    } else {
        id.as_bytes().to_vec()
    };
    let rest = words.get(place + 1..place + 5).unwrap_or_default();
    if rest.get(1).is_some_and(|bytes| bytes == b"granted") {
        words.drain(place + 1..place + 5);
    }
    case.line(&words)
}

/// A new lease within the line.
fn with_new(case: &Case<'_>, place: usize, seconds: u64) -> Option<String> {
    const MARK: &str = "NEW-LEASE";
    let new = format!("$(etcdctl lease grant {seconds} | awk '{{print $2}}')");
    Some(with_id(case, place, MARK)?.replace(MARK, &new))
}

/// `lease grant 30s`
fn unit(case: &Case<'_>) -> Option<Hint> {
    if !case.complaint.contains("bad TTL") {
        return None;
    }
    let typed = case.arg(0)?;
    let (number, unit) = typed.split_at(typed.find(|letter: char| !letter.is_ascii_digit())?);
    let number: u64 = number.parse().ok()?;
    let seconds = match unit {
        "s" | "sec" | "S" => 1,
        "m" | "min" => 60,
        "h" => 3_600,
        "d" => 86_400,
        _ => return None,
    };
    let words = case.with_arg(
        0,
        Some((number.checked_mul(seconds)?).to_string().as_bytes()),
    )?;
    told(Slip::LeaseUnit(typed), case.line(&words))
}

/// What is no id at all.
fn bad(case: &Case<'_>, place: usize, typed: &str) -> Option<Hint> {
    if let Some(id) = typed
        .strip_prefix("0x")
        .or_else(|| typed.strip_prefix("0X"))
    {
        let hex = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_hexdigit());
        return hex.then(|| told(Slip::LeaseHex, with_id(case, place, id)))?;
    }
    let lives = |id: &LeaseId| case.state.lessor.get(*id).is_some();
    if let Some(id) = typed.parse().ok().map(LeaseId).filter(lives) {
        let id = id.to_string();
        return told(Slip::LeaseDecimal(id.clone()), with_id(case, place, &id));
    }
    let cut = ANSWER.contains(&typed) || typed.starts_with("TTL(");
    if !cut && !typed.contains("granted with TTL") {
        return None;
    }
    // The whole answer has the id; of another word the shell knows what was granted last.
    let within = typed.split_whitespace().nth(1);
    let behind = case
        .words
        .get(place + 1)
        .map(|word| String::from_utf8_lossy(word));
    let behind = behind.filter(|_| {
        case.words
            .get(place + 2)
            .is_some_and(|word| word == b"granted")
    });
    let last = || case.shell.value(LEASE).map(str::to_owned);
    let id = within.map(str::to_owned);
    let id = id.or(behind.map(|text| text.into_owned())).or_else(last);
    let id =
        id.filter(|text| i64::from_str_radix(text, 16).is_ok_and(|number| lives(&LeaseId(number))));
    let line = match id {
        Some(id) => with_id(case, place, &id),
        None => with_new(case, place, SECONDS),
    };
    told(Slip::LeaseWord(typed.to_owned()), line)
}

/// An id that no lease has, or has no more.
fn missing(case: &Case<'_>, place: usize, typed: &str) -> Option<Hint> {
    let id = LeaseId(i64::from_str_radix(typed, 16).ok()?);
    let at = case.asked.last()?.answered?;
    let puts = matches!(case.path(), "put" | "txn");
    let branch = case.session.branches.get(case.session.looked)?;
    let events = branch.chronicle.leases.iter();
    let mut own = events.filter(|event| event.lease == id && event.at.stamp.time <= at);
    // To revoke what never was is written down as well.
    if own.any(|leased| leased.what == LeaseEvent::Granted) {
        let end = own.find(|leased| leased.what != LeaseEvent::Granted)?;
        let expired = end.what == LeaseEvent::Expired;
        let ago = at.since(end.at.stamp.time);
        // Whoever asks what is left of a lease was told so.
        let asks = !puts && case.path() != "lease revoke";
        let line = if puts {
            with_new(case, place, SECONDS)
        } else {
            None
        };
        return told(Slip::LeaseEnded(id.to_string(), expired, ago), line).filter(|_| !asks);
    }
    // Of a cluster that began with a file nobody knows which leases it had.
    if branch.forgotten > 0 || case.state.origin(2).is_none() && case.state.store.revision() > 1 {
        return None;
    }
    let decimal = typed.parse().ok().map(LeaseId);
    if let Some(id) = decimal.filter(|lease| case.state.lessor.get(*lease).is_some()) {
        let id = id.to_string();
        return told(Slip::LeaseDecimal(id.clone()), with_id(case, place, &id));
    }
    let seconds = typed.parse().ok().filter(|_| typed.len() <= SECONDS_DIGITS);
    if let Some(seconds) = seconds.filter(|second| puts && *second > 0) {
        return told(
            Slip::LeaseSeconds(typed.to_owned()),
            with_new(case, place, seconds),
        );
    }
    let line = match puts {
        true => with_new(case, place, SECONDS),
        false => shown(&[b"etcdctl".to_vec(), b"lease".to_vec(), b"list".to_vec()]),
    };
    told(Slip::LeaseNever(typed.to_owned()), line)
}
