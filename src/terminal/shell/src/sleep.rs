//! `sleep`: virtual time passes.

use super::reader::StdinReader;
use ctl::{context::JobContext, globals::micros};
use programs::shown;
use units::{Micros, golang::Nanos};

/// `sleep NUMBER[smhd]…`: the sum of all.
pub(super) fn begin(context: &mut JobContext, spans: &[Vec<u8>]) -> Option<Box<StdinReader>> {
    let mut total = Micros::ZERO;
    let mut wrong = String::new();
    for span in spans {
        match read(span) {
            Some(span) => total = total.plus(span),
            None => wrong.push_str(&format!("sleep: invalid time interval ‘{}’\n", shown(span))),
        }
    }
    if spans.is_empty() {
        wrong.push_str("sleep: missing operand\n");
    }
    if !wrong.is_empty() {
        context.err(format!("{wrong}Try 'sleep --help' for more information.\n"));
        context.exit(1);
        return None;
    }
    context.timer(total);
    Some(Box::new(StdinReader::Asleep))
}

fn read(span: &[u8]) -> Option<Micros> {
    let (number, unit, times) = match span.split_last()? {
        (b'd', number) => (number, b'h', 24),
        (unit @ (b's' | b'm' | b'h'), number) => (number, *unit, 1),
        _ => (span, b's', 1),
    };
    let plain = |byte: &u8| byte.is_ascii_digit() || *byte == b'.';
    let span = Nanos::parse(&[number, &[unit]].concat()).ok()?;
    let span = micros(span).0.saturating_mul(times);
    number.iter().all(plain).then_some(Micros(span))
}
