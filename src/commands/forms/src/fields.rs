//! Where a field of a request's message stands in its forms: `--lease=1a` of etcdctl is
//! `clientv3.WithLease(0x1a)`, and `lease` of `PutRequest`. It must not know what a field means.

use etcd::api::{Request, schema};

use super::{Asked, RequestForms};

/// A piece of a form, and the field that it says; empty for none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    pub text: String,
    pub field: &'static str,
}

/// A request's forms in pieces: together they are the whole text. None where a form has no words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pieces {
    /// The message's type.
    pub request: String,
    pub etcdctl: Vec<Piece>,
    pub go: Vec<Piece>,
    pub message: Vec<Piece>,
}

/// A field: its names in messages, etcdctl's flags, and clientv3's options behind `With`.
type Spelling = (&'static str, &'static str, &'static str);

/// The first name is the field's own in [`Piece`].
const SPELLINGS: &[Spelling] = &[
    ("key", "", ""),
    ("value", "", ""),
    ("TTL", "", ""),
    ("ID", "", ""),
    ("range_end", "prefix from-key", "Prefix FromKey Range"),
    ("lease", "lease", "Lease"),
    ("prev_kv", "prev-kv", "PrevKV"),
    ("ignore_value", "ignore-value", "IgnoreValue"),
    ("ignore_lease", "ignore-lease", "IgnoreLease"),
    ("revision start_revision", "rev", "Rev"),
    ("limit", "limit", "Limit"),
    ("sort_order sort_target", "order sort-by", "Sort"),
    ("serializable", "consistency", "Serializable"),
    ("keys_only", "keys-only", "KeysOnly"),
    ("count_only", "count-only", "CountOnly"),
    ("min_mod_revision", "min-mod-rev", "MinModRev"),
    ("max_mod_revision", "max-mod-rev", "MaxModRev"),
    ("min_create_revision", "min-create-rev", "MinCreateRev"),
    ("max_create_revision", "max-create-rev", "MaxCreateRev"),
    ("progress_notify", "progress-notify", "ProgressNotify"),
    ("filters", "", "FilterPut FilterDelete"),
    ("fragment", "", "Fragment"),
    ("keys", "keys", "AttachedKeys"),
    ("physical", "physical", "CompactPhysical"),
];

/// The field with this word in one of its columns.
fn field(column: fn(&Spelling) -> &'static str, word: &str) -> &'static str {
    let has = |spelling: &&Spelling| column(spelling).split(' ').any(|its| its == word);
    let found = SPELLINGS.iter().find(has).filter(|_| !word.is_empty());
    found
        .and_then(|spelling| spelling.0.split(' ').next())
        .unwrap_or("")
}

/// The field that a message's or an answer's name stands for; empty for none that a request has.
pub fn named(name: &str) -> &'static str {
    field(|spelling| spelling.0, name)
}

/// The field that an option of clientv3 sets.
pub fn set_by(option: &str) -> &'static str {
    let name = option.trim_start_matches("clientv3.With");
    field(|spelling| spelling.2, name.split('(').next().unwrap_or(""))
}

/// The fields that stand without a name, in their order.
fn unnamed(asked: &Asked) -> &'static [&'static str] {
    match asked {
        Asked::Call(Request::Put(_)) => &["key", "value"],
        Asked::Call(Request::Range(_) | Request::Health(_) | Request::DeleteRange(_))
        | Asked::Watch(_) => &["key", "range_end"],
        Asked::Call(Request::LeaseGrant(_)) => &["TTL"],
        Asked::Call(Request::Compact(_)) => &["revision"],
        Asked::Call(
            Request::LeaseRevoke(_) | Request::LeaseTimeToLive(_) | Request::LeaseKeepAlive(_),
        )
        | Asked::KeepAlive(_) => &["ID"],
        Asked::Call(_) => &[],
    }
}

/// The forms in pieces.
pub fn pieces(asked: &Asked, forms: &RequestForms) -> Pieces {
    let own = unnamed(asked);
    let table = match asked {
        Asked::Watch(_) => &schema::WATCH_CREATE_REQUEST,
        _ => super::message(asked).0.request,
    };
    let request = table.name.rsplit('.').next().unwrap_or_default().to_owned();
    let [etcdctl, go] = [&forms.etcdctl, &forms.go].map(|form| form.as_deref().unwrap_or_default());
    if own.is_empty() {
        let [etcdctl, go, message] =
            [etcdctl, go, &forms.message].map(|text| vec![piece(text, "")]);
        return Pieces {
            request,
            etcdctl,
            go,
            message,
        };
    }
    Pieces {
        request,
        etcdctl: line(etcdctl, own),
        go: call(go, own),
        message: message(&forms.message),
    }
}

fn piece(text: &str, field: &'static str) -> Piece {
    let text = text.to_owned();
    Piece { text, field }
}

/// Cuts before and behind each blank outside quotes and brackets.
fn words(text: &str) -> Vec<&str> {
    let (mut words, mut from, mut depth) = (Vec::new(), 0, 0);
    let mut quote = None;
    let mut letters = text.char_indices();
    let mut last = ' ';
    while let Some((at, letter)) = letters.next() {
        match (quote, letter) {
            (Some((_, true)) | None, '\\') => {
                letters.next();
            }
            (Some((end, _)), letter) if letter == end => quote = None,
            // Between plain single quotes a backslash is itself.
            (None, '"' | '\'') => quote = Some((letter, letter == '"' || last == '$')),
            (None, '(' | '{') => depth += 1,
            (None, ')' | '}') => depth -= 1,
            (None, ' ') if depth == 0 => {
                words.extend([&text[from..at], &text[at..=at]]);
                from = at + 1;
            }
            _ => {}
        }
        last = letter;
    }
    words.push(&text[from..]);
    words
}

/// A line of etcdctl.
fn line(text: &str, own: &[&'static str]) -> Vec<Piece> {
    let mut own = own.iter();
    let mut command = if text.starts_with("etcdctl lease ") {
        3
    } else {
        2
    };
    let word = |word: &str| {
        if word == " " || word == "--" {
            return piece(word, "");
        }
        if let Some(flag) = word.strip_prefix("--") {
            let name = flag.split('=').next().unwrap_or(flag);
            return piece(word, field(|spelling| spelling.1, name));
        }
        if command > 0 {
            command -= 1;
            return piece(word, "");
        }
        piece(word, own.next().unwrap_or(&""))
    };
    words(text).into_iter().map(word).collect()
}

/// A call of clientv3.
fn call(text: &str, own: &[&'static str]) -> Vec<Piece> {
    let mut own = own.iter();
    let begins = text.find('(').map_or(0, |at| at + 1);
    let ends = text.len() - usize::from(text.ends_with(')'));
    let Some(arguments) = text.get(begins..ends) else {
        return vec![piece(text, "")];
    };
    let mut pieces = vec![piece(&text[..begins], "")];
    for word in words(arguments) {
        let (word, comma) = match word.strip_suffix(',') {
            Some(word) => (word, ","),
            None => (word, ""),
        };
        let field = match word {
            " " | "ctx" => "",
            _ if word.starts_with("clientv3.") => set_by(word),
            _ => own.next().copied().unwrap_or(""),
        };
        pieces.push(piece(word, field));
        pieces.push(piece(comma, ""));
    }
    pieces.push(piece(&text[ends..], ""));
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}

/// A message as JSON, with a line for each field.
fn message(text: &str) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for line in text.split_inclusive('\n') {
        let blanks = line.len() - line.trim_start().len();
        let (before, rest) = line.split_at(blanks);
        let name = rest
            .strip_prefix('"')
            .and_then(|rest| rest.split('"').next());
        let said = rest.trim_end().trim_end_matches(',');
        let (said, behind) = rest.split_at(said.len());
        pieces.push(piece(before, ""));
        pieces.push(piece(said, name.map_or("", named)));
        pieces.push(piece(behind, ""));
    }
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::forms;
    use etcd::api::{PutRequest, RangeRequest, WatchCreateRequest};
    use units::Release;

    fn of(asked: &Asked) -> Pieces {
        let forms = forms(asked, "", Release::default());
        let pieces = pieces(asked, &forms);
        let whole = |pieces: &[Piece]| -> String {
            pieces.iter().map(|piece| piece.text.as_str()).collect()
        };
        assert_eq!(whole(&pieces.etcdctl), forms.etcdctl.unwrap_or_default());
        assert_eq!(whole(&pieces.go), forms.go.unwrap_or_default());
        assert_eq!(whole(&pieces.message), forms.message);
        pieces
    }

    fn said(pieces: &[Piece], field: &str) -> Vec<String> {
        let its = pieces.iter().filter(|piece| piece.field == field);
        its.map(|piece| piece.text.clone()).collect()
    }

    #[test]
    fn a_field_is_found_in_every_form() {
        let put = Asked::Call(Request::Put(PutRequest {
            key: "a key, (odd".into(),
            value: "it's \"so\" \\".into(),
            lease: 0x1a,
            prev_kv: true,
            ..PutRequest::default()
        }));
        let all = of(&put);
        assert_eq!(said(&all.etcdctl, "key"), ["'a key, (odd'"]);
        assert_eq!(said(&all.etcdctl, "value"), [r#"'it'\''s "so" \'"#]);
        assert_eq!(said(&all.etcdctl, "lease"), ["--lease=1a"]);
        assert_eq!(said(&all.go, "key"), [r#""a key, (odd""#]);
        assert_eq!(said(&all.go, "value"), [r#""it's \"so\" \\""#]);
        assert_eq!(said(&all.go, "lease"), ["clientv3.WithLease(0x1a)"]);
        assert_eq!(said(&all.message, "lease"), [r#""lease": "26""#]);
        assert_eq!(said(&all.message, "prev_kv"), [r#""prev_kv": true"#]);
    }

    #[test]
    fn every_field_of_a_message_has_its_word_in_etcdctl_and_go() {
        let range = |prefix: bool| RangeRequest {
            key: "a".into(),
            range_end: if prefix { "b" } else { "x" }.into(),
            limit: 3,
            revision: 5,
            sort_order: 2,
            sort_target: 3,
            serializable: true,
            keys_only: true,
            ..RangeRequest::default()
        };
        let watch = WatchCreateRequest {
            key: "a".into(),
            range_end: "b".into(),
            start_revision: 7,
            progress_notify: true,
            prev_kv: true,
            ..WatchCreateRequest::default()
        };
        let all = [
            Asked::Call(Request::Range(range(true))),
            Asked::Call(Request::Range(range(false))),
            Asked::Watch(watch),
            Asked::KeepAlive(0x1a),
        ];
        for asked in &all {
            let all = of(asked);
            let fields = all.message.iter().map(|piece| piece.field);
            for field in fields.filter(|field| !field.is_empty()) {
                assert!(!said(&all.etcdctl, field).is_empty(), "{asked:?} {field}");
                assert!(!said(&all.go, field).is_empty(), "{asked:?} {field}");
            }
        }
    }
}
