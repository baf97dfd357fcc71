//! A line diff between the output shown in an article (expected) and the output that etcd prints
//! (actual).

use super::cells::{self, ValuePair, match_line, pair_cluster_specific_values};

/// The maximum number of pairs of an expected and an actual line to diff after the common prefix. Beyond
/// it, all remaining lines are reported as different, unless the article omits some of them.
const MAX_DIFF_PAIRS: usize = 400 * 400;

/// One step of the line diff between the expected and the actual output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Alignment {
    /// Lines that match apart from cluster-specific values. Holds the first expected row, the
    /// number of rows that the line is wrapped over, the actual line's index and the paired values.
    Match(usize, usize, usize, Vec<ValuePair>),
    /// The index of a row that only the article has.
    OnlyExpected(usize),
    /// The index of a line that only etcd prints.
    OnlyActual(usize),
    /// An elision marker such as `...` in the article, or an actual line that the marker stands
    /// for.
    Elided,
}

/// Whether a line marks omitted output, such as `...` or `[snip]`.
pub(crate) fn is_elision_marker(line: &str) -> bool {
    let line = line
        .trim()
        .trim_start_matches(['#', '/', ' ', '[', '<', '(', '|']);
    let line = line.trim_end_matches([']', '>', ')', '|', ' ']);
    let dots = !line.is_empty() && line.chars().all(|letter| matches!(letter, '.' | '…'));
    (dots && (line.len() >= 3)) || matches!(line, "省略" | "snip" | "omitted" | "略")
}

/// Computes a minimal line diff of the expected and the actual output. If `revisions` is set, a
/// line with only a number may be a revision.
pub(super) fn align_lines(expected: &[&str], actual: &[&str], revisions: bool) -> Vec<Alignment> {
    let headers = table_headers(actual);
    let match_at = |t: usize, h: usize| {
        let bare =
            || pair_cluster_specific_values("revision", expected[t].trim(), actual[h].trim());
        let bare = || bare().filter(|_| revisions).map(|pair| (1, vec![pair]));
        match_wrapped_rows(expected, t, actual[h], &headers[h]).or_else(bare)
    };
    let (mut steps, mut t, mut h) = (Vec::new(), 0, 0);
    while t < expected.len() && h < actual.len() {
        let Some((rows, pairs)) = match_at(t, h) else {
            break;
        };
        steps.push(Alignment::Match(t, rows, h, pairs));
        (t, h) = (t + rows, h + 1);
    }
    if (expected.len() - t).saturating_mul(actual.len() - h) > MAX_DIFF_PAIRS {
        let is_abbreviated = expected[t..].iter().any(|line| is_elision_marker(line));
        // Such an article may omit anything, so look for each of its lines in turn.
        while is_abbreviated && t < expected.len() {
            let skips = t > 0 && is_elision_marker(expected[t - 1]);
            let mut candidates = h..if skips {
                actual.len()
            } else {
                actual.len().min(h + 1)
            };
            if is_elision_marker(expected[t]) {
                steps.push(Alignment::Elided);
                (t, h) = (
                    t + 1,
                    if t + 1 == expected.len() {
                        actual.len()
                    } else {
                        h
                    },
                );
            } else if let Some((at, (rows, pairs))) =
                candidates.find_map(|at| Some((at, match_at(t, at)?)))
            {
                steps.push(Alignment::Match(t, rows, at, pairs));
                (t, h) = (t + rows, at + 1);
            } else {
                break;
            }
        }
        steps.extend((t..expected.len()).map(Alignment::OnlyExpected));
        steps.extend((h..actual.len()).map(Alignment::OnlyActual));
        return steps;
    }
    steps.extend(DiffTable::build(expected, actual, (t, h), &match_at).into_alignment());
    steps
}

type LineMatch = Option<(usize, Vec<ValuePair>)>;

/// Matches an expected line against an actual one, ignoring an annotation that the author appended,
/// such as `# …`. Returns the pairs of corresponding cluster-specific values, such as IDs, or
/// `None` if the lines differ.
fn match_ignoring_annotation(
    expected: &str,
    actual: &str,
    header: &[String],
) -> Option<Vec<ValuePair>> {
    let markers = [" #", " //", " <-", " ←", " (", " （"];
    let lines = markers
        .iter()
        .filter_map(|marker| expected.split_once(marker));
    let mut lines = [expected].into_iter().chain(lines.map(|line| line.0));
    lines.find_map(|line| match_line(line, actual, header))
}

/// Matches the expected rows starting at `start` against one actual line, which a narrow terminal
/// may have wrapped. Returns the number of rows used and the pairs of corresponding
/// cluster-specific values.
fn match_wrapped_rows(
    expected: &[&str],
    start: usize,
    actual: &str,
    header: &[String],
) -> LineMatch {
    if let Some(pairs) = match_ignoring_annotation(expected[start], actual, header) {
        return Some((1, pairs));
    }
    let first_width = expected[start].chars().count();
    if first_width < 40 || actual.chars().count() <= first_width {
        return None;
    }
    let mut line = expected[start].to_owned();
    for (at, row) in expected[start + 1..].iter().take(8).enumerate() {
        line.push_str(row);
        if let Some(pairs) = match_line(&line, actual, header) {
            return Some((at + 2, pairs));
        }
    }
    None
}

/// Returns, for each line, the column names of the table that it belongs to. The list is empty
/// outside tables.
fn table_headers(lines: &[&str]) -> Vec<Vec<String>> {
    let (mut columns, mut after_rule) = (Vec::new(), false);
    let headers = lines.iter().map(|line| {
        let rule = cells::is_table_rule(line);
        let row = cells::parse_header(line);
        match row {
            Some(names) if after_rule && columns.is_empty() => columns = names,
            None if !rule => columns.clear(),
            _ => {}
        }
        after_rule = rule;
        columns.clone()
    });
    headers.collect()
}

/// Returns, for each line, whether it describes a single member or endpoint.
pub(super) fn find_member_rows(lines: &[&str]) -> Vec<bool> {
    let lines = lines.iter().zip(table_headers(lines));
    let flags = lines.map(|(line, header)| {
        let first = cells::split_cells(line, &header).into_iter().next();
        let is_member_label = |label: &str| matches!(label, "memberid" | "endpoint" | "ENDPOINT");
        first.is_some_and(|cell| {
            is_member_label(&cell.label) && !["ID", "ENDPOINT"].contains(&&*cell.text)
        })
    });
    flags.collect()
}

/// The dynamic programming table of the line diff. For each pair of positions, it holds the
/// remaining cost and whether the lines match.
struct DiffTable {
    start: (usize, usize),
    expected_len: usize,
    actual_len: usize,
    is_elision: Vec<bool>,
    costs: Vec<u32>,
    matches: Vec<LineMatch>,
}

impl DiffTable {
    fn build(
        expected: &[&str],
        actual: &[&str],
        start: (usize, usize),
        match_at: &impl Fn(usize, usize) -> LineMatch,
    ) -> Self {
        let mut table = Self {
            start,
            expected_len: expected.len() - start.0,
            actual_len: actual.len() - start.1,
            is_elision: expected[start.0..]
                .iter()
                .map(|expected| is_elision_marker(expected))
                .collect(),
            costs: Vec::new(),
            matches: Vec::new(),
        };
        let size = (table.expected_len + 1) * (table.actual_len + 1);
        (table.costs, table.matches) = (vec![0; size], vec![None; size]);
        for t in (0..=table.expected_len).rev() {
            for h in (0..=table.actual_len).rev() {
                let index = table.cell_index(t, h);
                if t < table.expected_len && h < table.actual_len && !table.is_elision[t] {
                    table.matches[index] = match_at(start.0 + t, start.1 + h);
                }
                table.costs[index] = table.cheapest_step(t, h).0;
            }
        }
        table
    }

    const fn cell_index(&self, t: usize, h: usize) -> usize {
        t * (self.actual_len + 1) + h
    }

    /// Returns the minimum cost from expected row `t` and actual line `h` to the end, and the first
    /// step as `(rows, lines)` consumed. The step is `None` at the end.
    fn cheapest_step(&self, t: usize, h: usize) -> (u32, Option<(usize, usize)>) {
        let cost = |t: usize, h: usize| self.costs[self.cell_index(t, h)];
        let mut candidates = Vec::new();
        let is_elision = t < self.expected_len && self.is_elision[t];
        if let Some((rows, _)) = &self.matches[self.cell_index(t, h)] {
            candidates.push((cost(t + rows, h + 1), (*rows, 1)));
        }
        if t < self.expected_len {
            candidates.push((cost(t + 1, h) + u32::from(!is_elision), (1, 0)));
        }
        if h < self.actual_len {
            // At an elision marker, skipping actual lines is free.
            candidates.push((cost(t, h + 1) + u32::from(!is_elision), (0, 1)));
        }
        let best = candidates.into_iter().min_by_key(|(cost, _)| *cost);
        best.map_or((0, None), |(cost, step)| (cost, Some(step)))
    }

    fn into_alignment(mut self) -> Vec<Alignment> {
        let (mut t, mut h, mut steps) = (0, 0, Vec::new());
        while let (_, Some((rows, lines))) = self.cheapest_step(t, h) {
            let index = self.cell_index(t, h);
            let is_elision = t < self.expected_len && self.is_elision[t];
            steps.push(match (rows, lines) {
                (rows, 1) if rows > 0 => {
                    let pairs = self.matches[index].take().unwrap_or_default().1;
                    Alignment::Match(self.start.0 + t, rows, self.start.1 + h, pairs)
                }
                _ if is_elision => Alignment::Elided,
                (_, 0) => Alignment::OnlyExpected(self.start.0 + t),
                _ => Alignment::OnlyActual(self.start.1 + h),
            });
            (t, h) = (t + rows, h + lines);
        }
        steps
    }
}
