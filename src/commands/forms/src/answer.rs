//! An answer as its structure: a row for each field, also for those that are zero. It must not
//! know what a field means to a reader.

use prost::Message as _;

use etcd::api::schema::{self, Field, FieldKind, Message};
use etcd::api::{KeyValue, Response, ResponseHeader, StreamResponse};
use gateway::wire::{fields, unpacked};
use units::golang::quote;
use units::wire::Held;

use super::{Asked, print};

/// What a client was answered.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// To a call.
    Response(Response),
    /// Down a stream.
    Message(StreamResponse),
}

/// The header alone, as its `String` has it.
fn header(header: Option<ResponseHeader>) -> String {
    print::text(
        &schema::RESPONSE_HEADER,
        &header.unwrap_or_default().encode_to_vec(),
    )
}

/// An answer as `%+v` prints it in Go.
pub fn printed(asked: &Asked, answer: &Answer) -> String {
    let structure = |table: &Message, wire: &[u8]| {
        let text = print::structure(table, wire, true);
        format!("&{}", String::from_utf8_lossy(&text))
    };
    match (asked, answer) {
        (Asked::Call(request), Answer::Response(response)) => match response {
            // These have the header within them, and with it its `String`.
            Response::LeaseGrant(_)
            | Response::LeaseKeepAlive(_)
            | Response::LeaseTimeToLive(_)
            | Response::LeaseLeases(_) => header(response.header()),
            _ => structure(request.rpc().method().response, &response.encode()),
        },
        (_, Answer::Message(StreamResponse::Watch(news))) => {
            structure(&schema::WATCH_RESPONSE, &news.encode_to_vec())
        }
        (_, Answer::Message(StreamResponse::LeaseKeepAlive(renewal))) => header(renewal.header),
        _ => String::new(),
    }
}

/// One field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// How deep it lies.
    pub depth: usize,
    /// The field around it; empty for none.
    pub within: &'static str,
    /// Its name in the message.
    pub name: &'static str,
    /// Its value; empty where rows follow that lie deeper.
    pub value: String,
    /// Whether it is what it would be if nobody had set it.
    pub unset: bool,
}

/// Rows of one answer: more than anyone reads.
const ROWS_MAX: usize = 400;

/// Characters of one value.
const VALUE_MAX: usize = 200;

/// The rows of an answer.
pub fn rows(asked: &Asked, answer: &Answer) -> Vec<Row> {
    let mut rows = Vec::new();
    let (table, wire) = match answer {
        Answer::Message(StreamResponse::Watch(news)) => {
            (&schema::WATCH_RESPONSE, news.encode_to_vec())
        }
        Answer::Message(StreamResponse::LeaseKeepAlive(renewal)) => {
            (&schema::LEASE_KEEP_ALIVE_RESPONSE, renewal.encode_to_vec())
        }
        Answer::Response(response) => match asked {
            Asked::Call(request) => (request.rpc().method().response, response.encode()),
            Asked::Watch(_) | Asked::KeepAlive(_) => return rows,
        },
    };
    message(&mut rows, table, &wire, (0, ""));
    rows
}

/// The rows of a pair as the store keeps it.
pub fn pair_rows(pair: &KeyValue) -> Vec<Row> {
    let mut rows = Vec::new();
    message(
        &mut rows,
        &schema::KEY_VALUE,
        &pair.encode_to_vec(),
        (0, "kv"),
    );
    rows
}

fn message(rows: &mut Vec<Row>, table: &Message, wire: &[u8], at: (usize, &'static str)) {
    let given = fields(wire);
    for field in table.fields {
        let values = given
            .iter()
            .filter(|sent| sent.0 == field.tag)
            .map(|sent| sent.1);
        let values: Vec<Held<'_>> = values.collect();
        if values.is_empty() && field.choice.is_none() {
            rows.push(row(at, field, nothing(field), true));
        }
        for value in values {
            one(rows, field, value, at);
        }
        if rows.len() >= ROWS_MAX {
            return;
        }
    }
}

fn one(rows: &mut Vec<Row>, field: &Field, value: Held<'_>, at: (usize, &'static str)) {
    match (field.kind, value) {
        (FieldKind::Message(table), Held::Bytes(wire)) => {
            rows.push(row(at, field, String::new(), false));
            message(rows, table, wire, (at.0 + 1, field.name));
        }
        (FieldKind::Text | FieldKind::Bytes, Held::Bytes(bytes)) => {
            let mut value: String = quote(bytes).chars().take(VALUE_MAX).collect();
            if value.len() < bytes.len() {
                value.push('…');
            }
            rows.push(row(at, field, value, false));
        }
        (_, value) => {
            for number in unpacked(field, value) {
                rows.push(row(at, field, shown(field, number), false));
            }
        }
    }
}

fn row(at: (usize, &'static str), field: &Field, value: String, unset: bool) -> Row {
    Row {
        depth: at.0,
        within: at.1,
        name: field.name,
        value,
        unset,
    }
}

/// A field that nobody set.
fn nothing(field: &Field) -> String {
    match field.kind {
        _ if field.many => "[]".to_owned(),
        FieldKind::Message(_) => "null".to_owned(),
        FieldKind::Text | FieldKind::Bytes => "\"\"".to_owned(),
        _ => shown(field, 0),
    }
}

/// A number by its kind; ids as etcdctl writes them.
fn shown(field: &Field, number: u64) -> String {
    let id = matches!(
        field.name,
        "ID" | "lease" | "cluster_id" | "member_id" | "memberID"
    );
    match field.kind {
        FieldKind::Bool => (number != 0).to_string(),
        FieldKind::Names(names) => {
            let name = names.of(number).map(str::to_owned);
            name.unwrap_or_else(|| number.to_string())
        }
        _ if number != 0 && (id || field.name == "leader") => format!("{number:x}"),
        FieldKind::Int => number.cast_signed().to_string(),
        _ => number.to_string(),
    }
}
