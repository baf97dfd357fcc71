//! The order in which go-yaml prints the keys of a map: `a9` stands before `a10`.

use std::cmp::Ordering;

/// Keys in their order. It isn't a total one, so that the library's sorting could panic.
pub(super) fn ordered<'a>(keys: impl Iterator<Item = &'a String>) -> Vec<&'a String> {
    let mut ordered: Vec<&String> = Vec::new();
    for key in keys {
        let place = ordered.partition_point(|other| compare(other, key).is_lt());
        ordered.insert(place, key);
    }
    ordered
}

fn compare(one: &str, other: &str) -> Ordering {
    let ones: Vec<char> = one.chars().collect();
    let others: Vec<char> = other.chars().collect();
    let differs = ones
        .iter()
        .zip(&others)
        .position(|(one, other)| one != other);
    let Some(at) = differs else {
        return ones.len().cmp(&others.len());
    };
    match (ones[at].is_alphabetic(), others[at].is_alphabetic()) {
        (true, true) => return ones[at].cmp(&others[at]),
        (true, false) => return Ordering::Greater,
        (false, true) => return Ordering::Less,
        (false, false) => {}
    }
    // A zero within a number is no leading one.
    let before = ones[..at]
        .iter()
        .rev()
        .take_while(|letter| letter.is_ascii_digit());
    let within =
        [ones[at], others[at]].contains(&'0') && before.into_iter().any(|digit| *digit != '0');
    let number = |letters: &[char]| {
        let digits = letters[at..].iter().map_while(|letter| letter.to_digit(10));
        digits.fold((u64::from(within), 0_usize), |(number, length), digit| {
            (
                number.wrapping_mul(10).wrapping_add(u64::from(digit)),
                length + 1,
            )
        })
    };
    number(&ones)
        .cmp(&number(&others))
        .then(ones[at].cmp(&others[at]))
}
