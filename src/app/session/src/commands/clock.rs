//! Parses the `sim` commands that control virtual time, the playhead and branches. The caller
//! executes them.

use units::Micros;

/// A parsed `sim` command that controls virtual time, the playhead or branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClockCommand {
    /// `sim play`, which lets virtual time run.
    Play,
    /// `sim pause`, which stops virtual time.
    Pause,
    /// `sim step`, which advances to the next event.
    Step,
    /// `sim speed 1/20`, with the ratio of virtual time to real time in thousandths.
    Speed(u64),
    /// `sim run 500ms`, which advances virtual time by the given duration.
    Run(Micros),
    /// `sim bench puts 100000 --in-flight 100`, which runs a put benchmark.
    Bench {
        puts: u64,
        /// The number of concurrent puts.
        in_flight: u64,
    },
    /// `sim seek 15.7s`, which moves the playhead to the given time.
    Seek(Micros),
    /// `sim back`, which moves the playhead back one event.
    Back,
    /// `sim now`, which returns to the end of the branch.
    Now,
    /// `sim fork [NAME]`, which creates a branch at the playhead.
    Fork(Option<String>),
    /// `sim branch`, which lists the branches.
    Branches,
    /// `sim branch NAME`, which switches to that branch.
    Branch(String),
    /// `sim branch rename OLD NEW`. Names that contain spaces are separated by the word `to`.
    Rename(String, String),
    /// `sim branch delete NAME`.
    Delete(String),
}

/// The `sim` subcommands that are clock commands.
pub(super) const SUBCOMMANDS: [&str; 11] = [
    "play", "pause", "step", "speed", "run", "bench", "seek", "back", "now", "fork", "branch",
];

/// The default number of puts in a benchmark.
const DEFAULT_BENCH_PUTS: u64 = 100_000;

/// The default number of concurrent puts in a benchmark.
const DEFAULT_BENCH_IN_FLIGHT: u64 = 100;

/// The allowed speeds in thousandths, from 1/100 to 100 times real time.
const SPEED_RANGE: std::ops::RangeInclusive<u64> = 10..=100_000;

/// Parses `line` as a clock command. Returns `None` if it is another command or has invalid
/// arguments.
pub fn parse_clock_command(line: &str) -> Option<ClockCommand> {
    let args: Vec<&str> = line.split_whitespace().collect();
    match args.as_slice() {
        ["sim", "play"] => Some(ClockCommand::Play),
        ["sim", "pause"] => Some(ClockCommand::Pause),
        ["sim", "step"] => Some(ClockCommand::Step),
        ["sim", "speed", speed] => parse_speed(speed)
            .filter(|thousandth| SPEED_RANGE.contains(thousandth))
            .map(ClockCommand::Speed),
        ["sim", "run", span] => parse_positive_duration(span).map(ClockCommand::Run),
        ["sim", "bench", "puts", rest @ ..] => parse_bench(rest),
        ["sim", "seek", time] => parse_time(time).map(ClockCommand::Seek),
        ["sim", "back"] => Some(ClockCommand::Back),
        ["sim", "now"] => Some(ClockCommand::Now),
        ["sim", "fork"] => Some(ClockCommand::Fork(None)),
        ["sim", "fork", name @ ..] => Some(ClockCommand::Fork(Some(name.join(" ")))),
        ["sim", "branch"] => Some(ClockCommand::Branches),
        ["sim", "branch", "rename", names @ ..] => parse_rename(names),
        ["sim", "branch", "delete", name @ ..] if !name.is_empty() => {
            Some(ClockCommand::Delete(name.join(" ")))
        }
        ["sim", "branch", name @ ..] => Some(ClockCommand::Branch(name.join(" "))),
        _ => None,
    }
}

/// Parses the arguments of `sim branch rename`: `OLD NEW` or `OLD NAME to NEW NAME`.
fn parse_rename(names: &[&str]) -> Option<ClockCommand> {
    let separator = names.iter().position(|name| *name == "to");
    let (from, to) = match (separator, names) {
        (Some(index), _) => (names[..index].join(" "), names[index + 1..].join(" ")),
        (None, [from, to]) => ((*from).to_owned(), (*to).to_owned()),
        (None, _) => return None,
    };
    (!from.is_empty() && !to.is_empty()).then_some(ClockCommand::Rename(from, to))
}

fn parse_bench(args: &[&str]) -> Option<ClockCommand> {
    let (mut puts, mut in_flight) = (DEFAULT_BENCH_PUTS, DEFAULT_BENCH_IN_FLIGHT);
    let mut args = args.iter();
    while let Some(arg) = args.next() {
        if let Some(value) = arg.strip_prefix("--in-flight") {
            let value = value.strip_prefix('=').or_else(|| args.next().copied())?;
            in_flight = value.parse().ok()?;
        } else {
            puts = arg.parse().ok()?;
        }
    }
    (puts > 0 && in_flight > 0).then_some(ClockCommand::Bench { puts, in_flight })
}

/// Parses a speed such as `20`, `2.5` or `1/20`, with an optional `x` suffix, into thousandths.
fn parse_speed(text: &str) -> Option<u64> {
    let text = text.trim_end_matches(['x', '×']);
    if let Some((numerator, denominator)) = text.split_once('/') {
        let (numerator, denominator): (u64, u64) =
            (numerator.parse().ok()?, denominator.parse().ok()?);
        return numerator.checked_mul(1_000)?.checked_div(denominator);
    }
    parse_scaled_decimal(text, 1_000)
}

/// Parses a duration that must be greater than zero.
fn parse_positive_duration(text: &str) -> Option<Micros> {
    parse_time(text).filter(|span| *span > Micros::ZERO)
}

/// Parses a time or duration such as `500ms`, `1.5s`, `1m` or `300us`. A number without a unit is
/// in seconds.
pub(super) fn parse_time(text: &str) -> Option<Micros> {
    let digits =
        text.trim_end_matches(|character: char| !character.is_ascii_digit() && character != '.');
    let unit = match &text[digits.len()..] {
        "us" | "µs" => 1,
        "ms" => 1_000,
        "" | "s" => 1_000_000,
        "m" => 60_000_000,
        "h" => 3_600_000_000,
        _ => return None,
    };
    parse_scaled_decimal(digits, unit).map(Micros)
}

/// Parses a percentage such as `20%` or `0.5%` into parts per million. Returns `None` above 100%.
pub(super) fn parse_percent_as_ppm(text: &str) -> Option<u32> {
    let ppm = parse_scaled_decimal(text.strip_suffix('%')?, 10_000)?;
    u32::try_from(ppm)
        .ok()
        .filter(|number| *number <= 1_000_000)
}

/// Parses a decimal number and multiplies it by `unit`, rounding down, without using floating
/// point.
pub(crate) fn parse_scaled_decimal(text: &str, unit: u64) -> Option<u64> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let all_digits = whole
        .bytes()
        .chain(part.bytes())
        .all(|byte| byte.is_ascii_digit());
    if !all_digits || whole.len() + part.len() == 0 || part.len() > 9 {
        return None;
    }
    let whole: u64 = if whole.is_empty() {
        0
    } else {
        whole.parse().ok()?
    };
    let digits = u32::try_from(part.len()).ok()?;
    let part: u64 = if part.is_empty() {
        0
    } else {
        part.parse().ok()?
    };
    let fraction = u128::from(part) * u128::from(unit) / 10_u128.pow(digits);
    whole
        .checked_mul(unit)?
        .checked_add(u64::try_from(fraction).ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_clock_commands_parse_and_invalid_ones_are_rejected() {
        let bench = |puts, in_flight| Some(ClockCommand::Bench { puts, in_flight });
        for (line, expected) in [
            ("sim play", Some(ClockCommand::Play)),
            (" sim  pause ", Some(ClockCommand::Pause)),
            ("sim step", Some(ClockCommand::Step)),
            ("sim speed 1/20", Some(ClockCommand::Speed(50))),
            ("sim speed 2.5x", Some(ClockCommand::Speed(2_500))),
            ("sim speed 0.05", Some(ClockCommand::Speed(50))),
            ("sim speed 0", None),
            ("sim speed 1/0", None),
            ("sim speed 101", None),
            ("sim speed quick", None),
            ("sim run 500ms", Some(ClockCommand::Run(Micros(500_000)))),
            ("sim run 1.5s", Some(ClockCommand::Run(Micros(1_500_000)))),
            ("sim run 30", Some(ClockCommand::Run(Micros(30_000_000)))),
            ("sim run 0s", None),
            ("sim run 99999999999999999999h", None),
            ("sim run", None),
            ("sim bench puts 7 --in-flight 3", bench(7, 3)),
            ("sim bench puts --in-flight=3", bench(100_000, 3)),
            ("sim bench puts 0", None),
            (
                "sim seek 15.7s",
                Some(ClockCommand::Seek(Micros(15_700_000))),
            ),
            ("sim seek 0", Some(ClockCommand::Seek(Micros::ZERO))),
            ("sim seek", None),
            ("sim back", Some(ClockCommand::Back)),
            ("sim now", Some(ClockCommand::Now)),
            ("sim fork", Some(ClockCommand::Fork(None))),
            (
                "sim fork what if",
                Some(ClockCommand::Fork(Some("what if".to_owned()))),
            ),
            ("sim branch", Some(ClockCommand::Branches)),
            (
                "sim branch fork A",
                Some(ClockCommand::Branch("fork A".to_owned())),
            ),
            (
                "sim branch rename a b",
                Some(ClockCommand::Rename("a".to_owned(), "b".to_owned())),
            ),
            (
                "sim branch rename fork A to b",
                Some(ClockCommand::Rename("fork A".to_owned(), "b".to_owned())),
            ),
            ("sim branch rename a", None),
            ("sim kill infra1", None),
            ("", None),
        ] {
            assert_eq!(parse_clock_command(line), expected, "{line}");
        }
    }
}
