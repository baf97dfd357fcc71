//! The links that a partition directive, such as `@cut`, selects. Members are numbered from 1.

/// A selection of the links between members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Links {
    All,
    /// All links to and from one member.
    Of(usize),
    /// Both directions between two members.
    Between(usize, usize),
    /// The direction from the first member to the second.
    OneWay(usize, usize),
}

impl Links {
    /// Parses `A B` or `A > B`.
    pub(super) fn parse_pair(text: &str) -> Option<Self> {
        let args: Vec<&str> = text.split_whitespace().collect();
        let (from, to, select): (_, _, fn(usize, usize) -> Self) = match args[..] {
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
    use super::Links;

    #[test]
    fn links_expand_to_directions() {
        assert_eq!(Links::OneWay(3, 1).directions(3), [(3, 1)]);
        assert_eq!(Links::Between(3, 1).directions(3), [(1, 3), (3, 1)]);
        assert_eq!(Links::Of(2).directions(3), [(1, 2), (2, 1), (2, 3), (3, 2)]);
        assert_eq!(Links::All.directions(5).len(), 20);
    }
}
