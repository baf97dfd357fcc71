//! vi's own lines: `:wq`, `:%s/old/new/g`, `/text`. What it says of them is what vim says.

use super::{Foot, Page, Then, Vi, moves};
use units::Files;

/// Options that change how a text looks, or say what holds anyway: Tab writes two blanks.
const LOOKS: &str = " number nu relativenumber rnu ruler ru list hlsearch hls incsearch is wrap \
     cursorline cul showmode smd showcmd sc showmatch sm laststatus ls paste expandtab et tabstop \
     ts shiftwidth sw softtabstop sts background bg mouse syntax ";

const UNSOUGHT: &str = "E35: No previous regular expression";

/// Commands about looks.
const PAINTS: &str = " syntax syn nohlsearch noh nohl colorscheme colo ";

fn is_one_of(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

impl Vi {
    /// A line that was typed at the foot, with the `:` or `/` before it.
    pub(in super::super) fn line(&mut self, line: &str, page: &mut Page) -> Then {
        self.foot = Foot::Commands;
        let done = match line.strip_prefix('/') {
            Some(sought) => self.seek(sought, page),
            None => self.command(line.trim_start_matches([':', ' ']).trim_end(), page),
        };
        page.at = moves::on_letter(&page.text, page.at);
        self.left.clone_from(page);
        self.column = None;
        done.unwrap_or_else(|complaint| {
            self.foot = Foot::Says(complaint);
            Then::Stays
        })
    }

    fn seek(&mut self, sought: &str, page: &mut Page) -> Result<Then, String> {
        if !sought.is_empty() {
            self.sought = sought.replace("\\/", "/").chars().collect();
        }
        if self.sought.is_empty() {
            return Err(UNSOUGHT.to_owned());
        }
        let found = moves::find(&page.text, &self.sought, page.at);
        page.at = found.ok_or_else(|| format!("E486: Pattern not found: {sought}"))?;
        Ok(Then::Stays)
    }

    fn command(&mut self, text: &str, page: &mut Page) -> Result<Then, String> {
        let unknown = || format!("E492: Not an editor command: {text}");
        let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
        match text {
            "" => return Ok(Then::Stays),
            "w" | "w!" | "write" => return Ok(Then::Writes),
            "wq" | "wq!" | "x" | "x!" | "xit" | "exit" => return Ok(Then::WritesAndLeaves),
            "q!" | "quit!" => return Ok(Then::Leaves),
            "q" | "quit" if page.text == self.saved => return Ok(Then::Leaves),
            "q" | "quit" => {
                let why = "E37: No write since last change (add ! to override)";
                return Err(why.to_owned());
            }
            _ if is_one_of(word, "set se") => return set(rest),
            _ if is_one_of(word, PAINTS) => return Ok(Then::Stays),
            _ => {}
        }
        let end = text.find(|sign: char| !sign.is_ascii_digit() && !"%.,$".contains(sign));
        let (lines, order) = text.split_at(end.unwrap_or(text.len()));
        let here = moves::above(&page.text, page.at) + 1;
        let lines = range(lines, here).ok_or("E16: Invalid range")?;
        match order.trim_start() {
            "" => {
                let last = lines.rsplit(',').next().unwrap_or_default();
                let nth: usize = last.parse().unwrap_or(usize::MAX);
                page.at = moves::indented(&page.text, moves::line(&page.text, nth - 1));
            }
            "d" | "delete" => self.edit(&format!("{lines}d"), page)?,
            order => {
                let parts = substitution(order).ok_or_else(unknown)??;
                let old = page.text.clone();
                self.edit(&format!("{lines}{parts}"), page)?;
                if page.text == old {
                    return Err(format!("E486: Pattern not found: {}", pattern(&parts)));
                }
            }
        }
        Ok(Then::Stays)
    }

    /// Changes the text as sed does, whose patterns are vi's; the cursor goes to the last change.
    fn edit(&mut self, script: &str, page: &mut Page) -> Result<(), String> {
        let text: String = page.text.iter().collect();
        let words = [b"sed".to_vec(), script.as_bytes().to_vec()];
        let done = programs::run_with(&mut Files::default(), &words, &[], text.as_bytes());
        if done.status != 0 {
            return Err(String::from_utf8_lossy(&done.err).trim_end().to_owned());
        }
        let new: Vec<char> = String::from_utf8_lossy(&done.out).chars().collect();
        if new != page.text {
            self.note(page.clone());
            let (ends, old_ends) = (new.iter().rev(), page.text.iter().rev());
            let same = ends.zip(old_ends).take_while(|(new, old)| new == old);
            let last = new.len() - same.count();
            page.at = moves::start(&new, last);
            page.text = new;
        }
        Ok(())
    }
}

/// `:set`, which is of no effect where it is only about looks.
fn set(options: &str) -> Result<Then, String> {
    for option in options.split_whitespace() {
        let name = option
            .split(['=', '!', '?', '&'])
            .next()
            .unwrap_or_default();
        let plain = name.strip_prefix("no").unwrap_or(name);
        if !is_one_of(name, LOOKS) && !is_one_of(plain, LOOKS) {
            return Err(format!("E518: Unknown option: {option}"));
        }
    }
    Ok(Then::Stays)
}

/// Lines as sed names them; none if there are no such.
fn range(text: &str, here: usize) -> Option<String> {
    let part = |part: &str| match part {
        "" | "." => Some(here.to_string()),
        "%" => Some("1,$".to_owned()),
        "$" => Some("$".to_owned()),
        digits => digits.parse().ok().map(|nth: usize| nth.max(1).to_string()),
    };
    let parts: Option<Vec<String>> = text.split(',').map(part).collect();
    let range = parts?.join(",");
    (range.matches(',').count() < 2).then_some(range)
}

/// `s/old/new/g` with all of its signs, as sed wants it; none if it is something else.
fn substitution(order: &str) -> Option<Result<String, String>> {
    let rest = order.strip_prefix('s')?;
    let sign = rest.chars().next().filter(char::is_ascii_punctuation)?;
    if "\\\"|".contains(sign) {
        return None;
    }
    let (mut parts, mut escaped) = (vec![String::new()], false);
    for letter in rest.chars().skip(1) {
        if letter == sign && !escaped && parts.len() < 3 {
            parts.push(String::new());
        } else if let Some(part) = parts.last_mut() {
            part.push(letter);
        }
        escaped = letter == '\\' && !escaped;
    }
    parts.resize(3, String::new());
    if parts[0].is_empty() {
        return Some(Err(UNSOUGHT.to_owned()));
    }
    let flags = parts[2].trim();
    if !flags.chars().all(|flag| "gi".contains(flag)) {
        return Some(Err(format!("E488: Trailing characters: {flags}")));
    }
    let flags = flags.replace('i', "I");
    Some(Ok(format!(
        "s{sign}{}{sign}{}{sign}{flags}",
        parts[0], parts[1]
    )))
}

/// What such a text looks for.
fn pattern(parts: &str) -> &str {
    let sign = parts.chars().nth(1).unwrap_or_default();
    parts.split(sign).nth(1).unwrap_or_default()
}
