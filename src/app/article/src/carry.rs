//! A command of the text with what it names of the author's cluster put as it is here.

use super::compare::{Author, id};
use paste::{Figure, Thing};
use units::LeaseId;

/// What was put otherwise, for whoever wants to know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Carried {
    pub from: String,
    pub to: String,
    /// It is a lease.
    pub lease: bool,
}

/// What there is here that a text can mean.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Here {
    /// The lease granted last: an id that the text never showed can only mean it.
    pub(super) lease: Option<LeaseId>,
    /// A member that does not lead.
    pub(super) member: u64,
}

/// Our members' client ports.
const PORTS: [&str; 3] = ["2379", "22379", "32379"];

/// The line as it runs here.
pub(super) fn carried(line: &str, author: &mut Author, here: Here) -> (String, Vec<Carried>) {
    let (mut texts, mut changes) = (Vec::new(), Vec::new());
    for figure in paste::figures(line) {
        let to = match figure.of {
            Thing::Lease => lease(&figure, author, here.lease),
            Thing::Member if figure.gap => Some(format!("{:x}", here.member)),
            Thing::Member => member(&figure.text, author, here.member),
            Thing::Revision => revision(&figure.text, author),
            Thing::Address if figure.gap => Some(format!("127.0.0.1:{}", PORTS[0])),
            Thing::Address => Some(addresses(&figure.text, author)),
            Thing::Key => None,
        };
        let Some(to) = to.filter(|to| *to != figure.text) else {
            continue;
        };
        let change = Carried {
            from: figure.text,
            to: to.clone(),
            lease: figure.of == Thing::Lease,
        };
        if !changes.contains(&change) {
            changes.push(change);
        }
        texts.push((figure.range, to));
    }
    let texts: Vec<_> = texts
        .iter()
        .map(|(range, text)| (range.clone(), text.as_str()))
        .collect();
    (paste::put(line, &texts), changes)
}

fn lease(figure: &Figure, author: &mut Author, last: Option<LeaseId>) -> Option<String> {
    let last = last.map(|lease| lease.0.cast_unsigned());
    let here = if figure.gap {
        last
    } else {
        let text = u64::from_str_radix(&figure.text, 16).ok()?;
        if let Some(last) = last.filter(|id| !author.has(*id)) {
            author.meet(text, last);
        }
        author.here(text)
    };
    here.map(|id| format!("{id:x}"))
}

/// A member that the text never showed can only be one that does not lead.
fn member(text: &str, author: &mut Author, other: u64) -> Option<String> {
    let text = id(text)?;
    if !author.has(other) {
        author.meet(text, other);
    }
    author.here(text).map(|id| format!("{id:x}"))
}

fn revision(text: &str, author: &Author) -> Option<String> {
    let ahead = author.ahead();
    let here = text.parse::<i64>().ok()?.saturating_sub(ahead);
    (ahead != 0 && here > 0).then(|| here.to_string())
}

/// Addresses between commas: the text's machines are our members in their order.
fn addresses(text: &str, author: &mut Author) -> String {
    let addresses = text.split(',').map(|address| {
        let (scheme, rest) = match address.find("://") {
            Some(at) => address.split_at(at + 3),
            None => ("", address),
        };
        let (host, port) = rest.split_once(':').unwrap_or((rest, ""));
        let local = ["127.0.0.1", "localhost", "0.0.0.0", ""].contains(&host);
        if local && (port.is_empty() || PORTS.contains(&port)) {
            return address.to_owned();
        }
        let place = author.host(rest) % PORTS.len();
        match port {
            "" => format!("{scheme}127.0.0.1"),
            // Each on a machine of its own, all with the same port.
            port if port == PORTS[0] || !PORTS.contains(&port) => {
                format!("{scheme}127.0.0.1:{}", PORTS[place])
            }
            port => format!("{scheme}127.0.0.1:{port}"),
        }
    });
    addresses.collect::<Vec<_>>().join(",")
}
