//! Parses the directives that were added after [`Directive`] was frozen. It must not depend on how
//! they are executed.
//!
//! A parsed case stores such a directive as a [`Directive::Set`] whose name is the verb with its
//! `@`, and whose value holds the arguments. No variable can have that name.

use super::directive::Directive;

/// A directive that has no variant in [`Directive`]. Members are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExtraDirective {
    /// `@cut A B`, `@cut A > B` or `@isolate M`: silently drops the packets on these links. Clients
    /// can still reach every member.
    Cut(Links),
    /// `@heal`, `@heal A B` or `@heal A > B`: stops dropping packets, and returns immediately.
    Heal(Links),
    /// `@await-rejoin`: after all links are healed, waits until the stalled messages have arrived
    /// and every running member has caught up with the leader. Real members need several seconds,
    /// because TCP backs off during a cut.
    AwaitRejoin,
    /// `@one-of N`: the next result may equal any of the previous `N` results. If it does, the
    /// transcript does not say which.
    OneOf(usize),
}

/// A selection of the links between members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Links {
    All,
    /// All links to and from one member.
    Of(usize),
    /// Both directions between two members.
    Between(usize, usize),
    /// The direction from the first member to the second.
    OneWay(usize, usize),
}

impl ExtraDirective {
    /// Parses a directive from its verb and arguments. Returns `None` if the verb is unknown.
    fn parse(verb: &str, rest: &str) -> Option<Result<Self, String>> {
        let args: Vec<&str> = rest.split_whitespace().collect();
        let number = || rest.parse().ok();
        let (directive, usage) = match verb {
            "cut" => (
                Links::parse_pair(&args).map(Self::Cut),
                "needs two different members, as in 1 2 or 1 > 2",
            ),
            "isolate" => (
                number().map(Links::Of).map(Self::Cut),
                "needs the number of a member",
            ),
            "heal" if args.is_empty() => return Some(Ok(Self::Heal(Links::All))),
            "heal" => (
                Links::parse_pair(&args).map(Self::Heal),
                "needs no arguments or two different members, as in 1 2 or 1 > 2",
            ),
            "await-rejoin" => (
                args.is_empty().then_some(Self::AwaitRejoin),
                "takes no arguments",
            ),
            "one-of" => (
                number().filter(|count| *count > 0).map(Self::OneOf),
                "needs a positive number of results",
            ),
            _ => return None,
        };
        Some(directive.ok_or_else(|| format!("@{verb} {usage}")))
    }

    /// Checks a directive's arguments, and returns the form in which a case stores it. Returns
    /// `None` if the verb is unknown.
    pub(super) fn encode(verb: &str, rest: &str) -> Option<Result<Directive, String>> {
        let stored = |_| Directive::Set(format!("@{verb}"), rest.to_owned());
        Some(Self::parse(verb, rest)?.map(stored))
    }

    /// Returns the directive that [`Self::encode`] stored, or `None` for an ordinary directive.
    pub(super) fn decode(directive: &Directive) -> Option<Self> {
        let Directive::Set(name, rest) = directive else {
            return None;
        };
        Self::parse(name.strip_prefix('@')?, rest)?.ok()
    }
}

impl Links {
    /// Parses `A B` or `A > B`.
    fn parse_pair(args: &[&str]) -> Option<Self> {
        let (from, to, select): (_, _, fn(usize, usize) -> Self) = match args {
            [from, to] => (from, to, Self::Between),
            [from, ">", to] => (from, to, Self::OneWay),
            _ => return None,
        };
        let (from, to) = (from.parse().ok()?, to.parse().ok()?);
        (from != to).then(|| select(from, to))
    }

    /// Returns the members that the directive names.
    pub(super) fn named_members(self) -> Vec<usize> {
        match self {
            Self::All => Vec::new(),
            Self::Of(member) => vec![member],
            Self::Between(from, to) | Self::OneWay(from, to) => vec![from, to],
        }
    }

    /// Returns the sender and receiver of each selected direction, in a cluster of this size.
    pub(super) fn directions(self, members: usize) -> Vec<(usize, usize)> {
        let is_selected = |&(from, to): &(usize, usize)| match self {
            Self::All => true,
            Self::Of(member) => from == member || to == member,
            Self::Between(a, b) => (from, to) == (a, b) || (from, to) == (b, a),
            Self::OneWay(a, b) => (from, to) == (a, b),
        };
        (1..=members)
            .flat_map(|from| (1..=members).map(move |to| (from, to)))
            .filter(|(from, to)| from != to)
            .filter(is_selected)
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{Directive, ExtraDirective, Links};

    fn parse(text: &str) -> Result<Option<ExtraDirective>, String> {
        Directive::parse(text).map(|directive| ExtraDirective::decode(&directive))
    }

    #[test]
    fn directives_survive_being_stored_in_a_case() {
        let table = [
            ("cut 1 3", ExtraDirective::Cut(Links::Between(1, 3))),
            ("cut  3 > 1 ", ExtraDirective::Cut(Links::OneWay(3, 1))),
            ("isolate 2", ExtraDirective::Cut(Links::Of(2))),
            ("heal", ExtraDirective::Heal(Links::All)),
            ("heal 1 2", ExtraDirective::Heal(Links::Between(1, 2))),
            ("heal 2 > 1", ExtraDirective::Heal(Links::OneWay(2, 1))),
            ("await-rejoin", ExtraDirective::AwaitRejoin),
            ("one-of 3", ExtraDirective::OneOf(3)),
        ];
        for (text, expected) in table {
            assert_eq!(parse(text), Ok(Some(expected)), "@{text}");
        }
    }

    #[test]
    fn variable_that_is_named_like_a_directive_stays_a_variable() {
        assert_eq!(parse("set cut=1 2"), Ok(None));
    }

    #[test]
    fn invalid_arguments_are_rejected_with_the_usage() {
        let invalid = [
            "cut",
            "cut 1",
            "cut 1 1",
            "cut 1 < 2",
            "cut 1 2 3",
            "cut a b",
            "isolate",
            "isolate 1 2",
            "heal 1",
            "await-rejoin 1",
            "one-of 0",
        ];
        for text in invalid {
            let error = parse(text).expect_err(text);
            let verb = text.split(' ').next().unwrap_or_default();
            assert!(error.starts_with(&format!("@{verb} ")), "{error}");
        }
    }

    #[test]
    fn links_expand_to_directions() {
        assert_eq!(Links::OneWay(3, 1).directions(3), [(3, 1)]);
        assert_eq!(Links::Between(3, 1).directions(3), [(1, 3), (3, 1)]);
        assert_eq!(Links::Of(2).directions(3), [(1, 2), (2, 1), (2, 3), (3, 2)]);
        assert_eq!(Links::All.directions(5).len(), 20);
    }
}
