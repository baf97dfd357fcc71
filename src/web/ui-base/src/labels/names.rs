//! Shortens the names of the store diagram's rows, so that different names get different labels.

use super::{common_prefix_len, truncate_to_fit, word_start};
use crate::drawing::geometry::text::{elide_middle, mono_width};

/// How far before the first difference a label may start, in bytes, for each attempt to make names distinct.
const REACHES: [usize; 4] = [24, 6, 0, 0];

/// Shortens each name to its width. A name keeps its last segments, unless they would make it look
/// like another one. It then shows where the two differ.
pub fn shorten_names(names: &[(String, f64)], font: f64) -> Vec<String> {
    let mut labels: Vec<String> = names
        .iter()
        .map(|(name, width)| keep_end(name, *width, font))
        .collect();
    let alike = |labels: &[String], index: usize| -> Vec<usize> {
        // A name that is shown whole is never wrong.
        let candidates = 0..if labels[index] == names[index].0 {
            0
        } else {
            names.len()
        };
        candidates
            .filter(|other| labels[*other] == labels[index] && names[*other].0 != names[index].0)
            .collect()
    };
    for reach in REACHES {
        let relabel = |(index, (name, width)): (usize, &(String, f64))| {
            let shared = alike(&labels, index)
                .into_iter()
                .map(|other| common_prefix_len(name.as_bytes(), names[other].0.as_bytes()));
            let Some(shared) = shared.min() else {
                return labels[index].clone();
            };
            let start = word_start(name.as_bytes(), shared, reach);
            truncate_to_fit(
                &format!("{}{}", if start > 0 { "…" } else { "" }, &name[start..]),
                *width,
                font,
            )
        };
        labels = names.iter().enumerate().map(relabel).collect();
    }
    let number = |(index, label): (usize, &String)| match alike(&labels, index).is_empty() {
        true => label.clone(),
        false => {
            let suffix = format!("#{}", index + 1);
            truncate_to_fit(label, names[index].1 - mono_width(&suffix, font), font) + &suffix
        }
    };
    labels.iter().enumerate().map(number).collect()
}

fn keep_end(name: &str, width: f64, font: f64) -> String {
    let fits = |text: &str| mono_width(text, font) <= width + 0.01;
    if fits(name) {
        return name.to_owned();
    }
    let last = name.trim_end_matches('/').len();
    let columns = super::columns_in_width(width, font).max(super::MIN_CHARS);
    // A character takes at most four bytes, so no longer tail can fit.
    let slashes = name
        .match_indices('/')
        .filter(|(at, _)| (1..last).contains(at) && name.len() - at <= 4 * columns);
    let mut tails = slashes.map(|(at, _)| format!("…{}", &name[at..]));
    tails.find(|tail| fits(tail)).unwrap_or_else(|| {
        let segment = name[..last].rfind('/').map_or(name, |slash| &name[slash..]);
        let lead = if segment.len() < name.len() {
            "…"
        } else {
            ""
        };
        elide_middle(&format!("{lead}{segment}"), columns)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::Rng;

    fn shorten(names: &[&str], columns: u64) -> Vec<String> {
        let width = mono_width("0", 10.0) * columns as f64 + 0.1;
        shorten_names(
            &Vec::from_iter(names.iter().map(|name| ((*name).to_owned(), width))),
            10.0,
        )
    }

    #[test]
    fn a_long_name_keeps_its_last_segments() {
        assert_eq!(
            shorten(&["/registry/pods/web", "short"], 12),
            ["…/pods/web", "short"]
        );
    }

    #[test]
    fn names_with_the_same_end_show_the_part_that_differs() {
        assert_eq!(
            shorten(&["服务/订单/地址", "服务/支付/地址", "服务/用户/地址"], 9),
            ["…订单/地址", "…支付/地址", "…用户/地址"]
        );
    }

    #[test]
    fn different_names_never_get_the_same_label() {
        let parts = [
            "/",
            "/",
            "a",
            "b",
            "service",
            "-7d9f8c6b54-",
            "订单",
            "订购",
            "0000000000",
        ];
        for seed in 0..300 {
            let mut rng = Rng::new(seed);
            let mut name = || {
                (0..8)
                    .map(|_| parts[rng.below(parts.len() as u64) as usize])
                    .collect::<String>()
            };
            let names = std::collections::BTreeSet::from_iter((0..30).map(|_| name()));
            let labels = shorten(
                &Vec::from_iter(names.iter().map(String::as_str)),
                5 + seed % 20,
            );
            assert_eq!(
                std::collections::BTreeSet::from_iter(&labels).len(),
                names.len(),
                "seed {seed}: {labels:?}"
            );
        }
    }
}
