//! Imports in the order of their paths, in each run of lines.

/// What an import's place depends on: its path, its name, its comment.
fn key(line: &str) -> [&str; 3] {
    let mut parts = line.splitn(3, ['"', '`']).map(str::trim);
    let mut part = || parts.next().unwrap_or_default();
    let (name, path, comment) = (part(), part(), part());
    [path, name, comment]
}

/// A text with its imports in order, each once.
pub(super) fn sorted(text: &str) -> String {
    let (mut out, mut run) = (String::with_capacity(text.len()), Vec::new());
    let (mut is_inside, mut is_over) = (false, false);
    for line in text.split_inclusive('\n') {
        let is_import = is_inside && line.starts_with('\t') && line.contains(['"', '`']);
        if is_import && !line.trim_start().starts_with('/') {
            run.push(line);
            continue;
        }
        run.sort_by_key(|line| key(line));
        for (nth, line) in run.iter().enumerate() {
            let [path, name, comment] = key(line);
            let next = run.get(nth + 1).map(|next| key(next));
            if next.is_none_or(|next| next[..2] != [path, name] || !comment.is_empty()) {
                out.push_str(line);
            }
        }
        run.clear();
        let declares = ["const", "func", "type", "var"];
        is_over |= declares.iter().any(|word| line.starts_with(word));
        is_inside = !is_over && (line == "import (\n" || is_inside && !line.starts_with(')'));
        out.push_str(line);
    }
    out
}
