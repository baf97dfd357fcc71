//! The order in which Go 1.16 leaves what it sorts, which is the order of etcd 3.5's answers. Go's
//! sort is not stable: where pairs compare equal, each exchange it makes on the way can be seen.
//! So the exchanges here must be those of `sort.Sort`: a quicksort by the median of three or nine
//! (Bentley and McIlroy, "Engineering a Sort Function"), with a heap where that goes too deep.

/// Whether the first of two comes before the second.
pub(super) type Less<'a, T> = &'a dyn Fn(&T, &T) -> bool;

/// From so many on a slice is parted; fewer are compared six apart and then inserted.
const PARTED_FROM: usize = 13;
/// From so many on the pivot is the median of nine instead of three.
const NINE_FROM: usize = 41;

/// Sorts as `sort.Sort` of Go 1.16 does, to the last of equal ones.
pub(super) fn sort_as_go<T>(items: &mut [T], less: Less<'_, T>) {
    let depth = 2 * (usize::BITS - items.len().leading_zeros());
    quick(items, depth, less);
}

fn quick<T>(items: &mut [T], depth: u32, less: Less<'_, T>) {
    if items.len() < PARTED_FROM {
        return insert(items, less);
    }
    let Some(depth) = depth.checked_sub(1) else {
        return heap(items, less);
    };
    let (low, high) = part(items, less);
    quick(&mut items[..low], depth, less);
    quick(&mut items[high..], depth, less);
}

fn insert<T>(items: &mut [T], less: Less<'_, T>) {
    for right in 6..items.len() {
        if less(&items[right], &items[right - 6]) {
            items.swap(right, right - 6);
        }
    }
    for end in 1..items.len() {
        let mut at = end;
        while at > 0 && less(&items[at], &items[at - 1]) {
            items.swap(at, at - 1);
            at -= 1;
        }
    }
}

pub(super) fn heap<T>(items: &mut [T], less: Less<'_, T>) {
    for root in (0..items.len() / 2).rev() {
        sink(items, root, less);
    }
    for end in (0..items.len()).rev() {
        items.swap(0, end);
        sink(&mut items[..end], 0, less);
    }
}

/// Lets one sink below all that come after it.
fn sink<T>(items: &mut [T], mut root: usize, less: Less<'_, T>) {
    loop {
        let mut child = 2 * root + 1;
        if child >= items.len() {
            return;
        }
        if child + 1 < items.len() && less(&items[child], &items[child + 1]) {
            child += 1;
        }
        if !less(&items[root], &items[child]) {
            return;
        }
        items.swap(root, child);
        root = child;
    }
}

/// Brings the median of three places to the first of them, the least to the second.
fn median<T>(items: &mut [T], [middle, low, high]: [usize; 3], less: Less<'_, T>) {
    let mut exchange = |left: usize, right: usize| {
        let wrong = less(&items[right], &items[left]);
        if wrong {
            items.swap(left, right);
        }
        wrong
    };
    exchange(low, middle);
    if exchange(middle, high) {
        exchange(low, middle);
    }
}

/// Parts a slice by a pivot. What lies before the first place is not more than it, what lies from
/// the second on not less, and what lies between is equal.
fn part<T>(items: &mut [T], less: Less<'_, T>) -> (usize, usize) {
    let (last, middle) = (items.len() - 1, items.len() / 2);
    if items.len() >= NINE_FROM {
        let step = items.len() / 8;
        median(items, [0, step, 2 * step], less);
        median(items, [middle, middle - step, middle + step], less);
        median(items, [last, last - step, last - 2 * step], less);
    }
    median(items, [0, middle, last], less);
    let (first, border) = divide(items, less);
    let (mut low, high, many) = equals(items, border, less);
    if many {
        low = gather(items, first, low, less);
    }
    items.swap(0, low - 1);
    (low - 1, high)
}

/// Brings all that is more than the pivot, the first, behind the rest. Gives the first place that
/// was not less than it, and the place where the greater ones begin.
fn divide<T>(items: &mut [T], less: Less<'_, T>) -> (usize, usize) {
    let mut high = items.len() - 1;
    let mut low = 1;
    while low < high && less(&items[low], &items[0]) {
        low += 1;
    }
    let first = low;
    loop {
        while low < high && !less(&items[0], &items[low]) {
            low += 1;
        }
        while low < high && less(&items[0], &items[high - 1]) {
            high -= 1;
        }
        if low >= high {
            return (first, low);
        }
        items.swap(low, high - 1);
        low += 1;
        high -= 1;
    }
}

/// Whether many seem to be equal to the pivot: few are more than it, and of three places that are
/// tried at least two are equal. Those go to the border, which becomes a stretch of equal ones.
fn equals<T>(items: &mut [T], border: usize, less: Less<'_, T>) -> (usize, usize, bool) {
    let (mut low, mut high) = (border, border);
    let (size, middle) = (items.len(), items.len() / 2);
    let more = size - high;
    if more < 5 || more >= size / 4 {
        return (low, high, more < 5);
    }
    let mut found = 0;
    if !less(&items[0], &items[size - 1]) {
        items.swap(high, size - 1);
        high += 1;
        found += 1;
    }
    if !less(&items[low - 1], &items[0]) {
        low -= 1;
        found += 1;
    }
    if !less(&items[middle], &items[0]) {
        items.swap(middle, low - 1);
        low -= 1;
        found += 1;
    }
    (low, high, found > 1)
}

/// Brings what is equal to the pivot behind what is less; gives where it begins.
fn gather<T>(items: &mut [T], mut first: usize, mut low: usize, less: Less<'_, T>) -> usize {
    loop {
        while first < low && !less(&items[low - 1], &items[0]) {
            low -= 1;
        }
        while first < low && less(&items[first], &items[0]) {
            first += 1;
        }
        if first >= low {
            return low;
        }
        items.swap(first, low - 1);
        first += 1;
        low -= 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::Rng;

    fn numbers(size: usize, kinds: u64) -> Vec<u64> {
        let mut rng = Rng::new(size as u64);
        (0..size).map(|_| rng.below(kinds)).collect()
    }

    #[test]
    fn sorts_all_sizes() {
        for size in 0..300 {
            for kinds in [1, 2, 7, 1_000] {
                let mut items = numbers(size, kinds);
                let mut sorted = items.clone();
                sorted.sort_unstable();
                sort_as_go(&mut items, &|a, b| a < b);
                assert_eq!(items, sorted, "{size} of {kinds} kinds");
                let mut items = numbers(size, kinds);
                heap(&mut items, &|a, b| a < b);
                assert_eq!(items, sorted, "{size} of {kinds} kinds on a heap");
            }
        }
    }
}
