//! Tells an option that etcdscope lacks from one that the real program would reject too.

/// One line per program: its name, its short options as one word, and its long options. Written by
/// `recorded/options.sh`.
const REAL_OPTIONS: &str = include_str!("recorded/options.list");

/// Rewrites an error message that rejects an option, if the real `program` has that option. Returns `None`
/// for any other message.
pub fn explain_missing_option(program: &str, message: &str) -> Option<String> {
    let forms = [
        ("invalid option -- '", "-"),
        ("unrecognized option '", ""),
        ("unknown predicate `", ""),
        ("Unknown option ", ""),
        ("option -", "-"),
    ];
    let (first_line, rest) = message.split_at(message.find('\n').unwrap_or(message.len()));
    // curl begins its errors about an option's value in the same way, and takes no value after `=`.
    if first_line.starts_with("option -")
        && (!first_line.ends_with("is unknown") || first_line.contains('='))
    {
        return None;
    }
    let option = forms.iter().find_map(|(start, dash)| {
        let name = first_line
            .strip_prefix(start)?
            .split(['\'', '=', ':'])
            .next()?;
        Some(format!("{dash}{name}"))
    })?;
    let mut lines = REAL_OPTIONS.lines().map(|line| line.split(' '));
    let mut words = lines.find_map(|mut words| (words.next() == Some(program)).then_some(words))?;
    let letters = words.next()?;
    let exists = match option.strip_prefix('-')? {
        letter if letter.len() == 1 => letters.contains(letter),
        name => words.any(|word| word == name.trim_start_matches('-')),
    };
    exists.then(|| format!("option '{option}' is not supported by etcdscope{rest}"))
}
