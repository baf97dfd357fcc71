//! Which line of the text stands for which line that etcd prints.

use super::cells::{self, Pair, pair, pairs};

/// Lines that are set against each other one by one; of longer outputs only what they begin and end
/// with alike.
const MOST: usize = 400;

/// One step through both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Alignment {
    /// The same but for what belongs to the author's cluster: rows of the text from the first, how
    /// many of them stand for one line, and that line's place.
    Same(usize, usize, usize, Vec<Pair>),
    /// Only the text has this.
    Text(usize),
    /// Only etcd prints this.
    Here(usize),
    /// The text leaves this out and says so.
    Cut,
}

/// Whether the author left lines out here.
pub(super) fn is_cut(line: &str) -> bool {
    let line = line
        .trim()
        .trim_start_matches(['#', '/', ' ', '[', '<', '(', '|']);
    let line = line.trim_end_matches([']', '>', ')', '|', ' ']);
    let dots = !line.is_empty() && line.chars().all(|letter| matches!(letter, '.' | '…'));
    (dots && (line.len() >= 3)) || matches!(line, "省略" | "snip" | "omitted" | "略")
}

/// The shortest way through both, which begins and ends with what is the same.
/// Bare numbers may be revisions, if the command asked for some.
pub(super) fn align(text: &[&str], here: &[&str], revisions: bool) -> Vec<Alignment> {
    let headers = headers(here);
    let same = |t: usize, h: usize| {
        let bare = || pair("revision", text[t].trim(), here[h].trim());
        let bare = || bare().filter(|_| revisions).map(|pair| (1, vec![pair]));
        joined(text, t, here[h], &headers[h]).or_else(bare)
    };
    let (mut steps, mut t, mut h) = (Vec::new(), 0, 0);
    while t < text.len() && h < here.len() {
        let Some((rows, pairs)) = same(t, h) else {
            break;
        };
        steps.push(Alignment::Same(t, rows, h, pairs));
        (t, h) = (t + rows, h + 1);
    }
    if text.len() - t > MOST || here.len() - h > MOST {
        steps.extend((t..text.len()).map(Alignment::Text));
        steps.extend((h..here.len()).map(Alignment::Here));
        return steps;
    }
    steps.extend(Table::of(text, here, (t, h), &same).steps());
    steps
}

type Joined = Option<(usize, Vec<Pair>)>;

/// What two lines have of two clusters, whatever remark the author put behind one.
fn alike(text: &str, here: &str, header: &[String]) -> Option<Vec<Pair>> {
    let signs = [" #", " //", " <-", " ←", " (", " （"];
    let lines = signs.iter().filter_map(|sign| text.split_once(sign));
    let mut lines = [text].into_iter().chain(lines.map(|line| line.0));
    lines.find_map(|line| pairs(line, here, header))
}

/// The rows of a text that are one line here: more than one where the author's window was narrow.
fn joined(text: &[&str], from: usize, here: &str, header: &[String]) -> Joined {
    if let Some(pairs) = alike(text[from], here, header) {
        return Some((1, pairs));
    }
    let first = text[from].chars().count();
    if first < 40 || here.chars().count() <= first {
        return None;
    }
    let mut line = text[from].to_owned();
    for (at, row) in text[from + 1..].iter().take(8).enumerate() {
        line.push_str(row);
        if let Some(pairs) = pairs(&line, here, header) {
            return Some((at + 2, pairs));
        }
    }
    None
}

/// For each line the names of its table's columns.
fn headers(lines: &[&str]) -> Vec<Vec<String>> {
    let (mut open, mut before) = (Vec::new(), false);
    let headers = lines.iter().map(|line| {
        let rule = cells::is_rule(line);
        let row = cells::header(line);
        match row {
            Some(names) if before && open.is_empty() => open = names,
            None if !rule => open.clear(),
            _ => {}
        }
        before = rule;
        open.clone()
    });
    headers.collect()
}

/// Which lines tell of one member each.
pub(super) fn member_rows(lines: &[&str]) -> Vec<bool> {
    let lines = lines.iter().zip(headers(lines));
    let tells = lines.map(|(line, header)| {
        let first = cells::cells(line, &header).into_iter().next();
        let of_member = |label: &str| matches!(label, "memberid" | "endpoint" | "ENDPOINT");
        first.is_some_and(|cell| {
            of_member(&cell.label) && !["ID", "ENDPOINT"].contains(&&*cell.text)
        })
    });
    tells.collect()
}

/// How many steps are left from each place, and whether one is a pair.
struct Table {
    from: (usize, usize),
    text: usize,
    here: usize,
    cut: Vec<bool>,
    left: Vec<u32>,
    same: Vec<Joined>,
}

impl Table {
    fn of(
        text: &[&str],
        here: &[&str],
        from: (usize, usize),
        same: &impl Fn(usize, usize) -> Joined,
    ) -> Self {
        let mut table = Self {
            from,
            text: text.len() - from.0,
            here: here.len() - from.1,
            cut: text[from.0..].iter().map(|text| is_cut(text)).collect(),
            left: Vec::new(),
            same: Vec::new(),
        };
        let size = (table.text + 1) * (table.here + 1);
        (table.left, table.same) = (vec![0; size], vec![None; size]);
        for t in (0..=table.text).rev() {
            for h in (0..=table.here).rev() {
                let place = table.place(t, h);
                if t < table.text && h < table.here && !table.cut[t] {
                    table.same[place] = same(from.0 + t, from.1 + h);
                }
                table.left[place] = table.least(t, h).0;
            }
        }
        table
    }

    const fn place(&self, t: usize, h: usize) -> usize {
        t * (self.here + 1) + h
    }

    /// The cheapest way on from a place: what it costs to the end, and its first step.
    fn least(&self, t: usize, h: usize) -> (u32, Option<(usize, usize)>) {
        let cost = |t: usize, h: usize| self.left[self.place(t, h)];
        let mut ways = Vec::new();
        let cut = t < self.text && self.cut[t];
        if let Some((rows, _)) = &self.same[self.place(t, h)] {
            ways.push((cost(t + rows, h + 1), (*rows, 1)));
        }
        if t < self.text {
            ways.push((cost(t + 1, h) + u32::from(!cut), (1, 0)));
        }
        if h < self.here {
            // Beneath three dots any line costs nothing.
            ways.push((cost(t, h + 1) + u32::from(!cut), (0, 1)));
        }
        let best = ways.into_iter().min_by_key(|(cost, _)| *cost);
        best.map_or((0, None), |(cost, way)| (cost, Some(way)))
    }

    fn steps(mut self) -> Vec<Alignment> {
        let (mut t, mut h, mut steps) = (0, 0, Vec::new());
        while let (_, Some((rows, lines))) = self.least(t, h) {
            let place = self.place(t, h);
            let cut = t < self.text && self.cut[t];
            steps.push(match (rows, lines) {
                (rows, 1) if rows > 0 => {
                    let pairs = self.same[place].take().unwrap_or_default().1;
                    Alignment::Same(self.from.0 + t, rows, self.from.1 + h, pairs)
                }
                _ if cut => Alignment::Cut,
                (_, 0) => Alignment::Text(self.from.0 + t),
                _ => Alignment::Here(self.from.1 + h),
            });
            (t, h) = (t + rows, h + lines);
        }
        steps
    }
}
