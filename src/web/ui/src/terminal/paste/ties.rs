//! What pasted commands name of the author's world, and what there is here in its place. Nothing is
//! put in unseen.

use super::{super::completing::Here, pasted::Pasted};
use ctl::Live;
use paste::{Figure, Part, Thing, put};
use shell::Pick;

/// Something of the author's, or a gap, with what can take its place.
#[derive(Debug)]
pub(super) struct Tie {
    /// As the text has it.
    pub(super) text: String,
    pub(super) of: Thing,
    pub(super) gap: bool,
    pub(super) choices: Vec<Pick>,
    pub(super) chosen: Option<usize>,
    /// Whether the first choice is a lease that is yet to be granted.
    pub(super) grants: bool,
}

/// Grants a lease that outlasts the reading of a page.
pub(super) const GRANT: &str = "etcdctl lease grant 600";

/// The ties of pasted lines; and a revision that means something else here, with the newest.
pub(super) fn find(pasted: &Pasted, here: &Here<'_>) -> (Vec<Tie>, Option<(u64, u64)>) {
    let newest = here.revision();
    let (mut ties, mut revision) = (Vec::<Tie>::new(), None);
    let (mut granted, mut writes) = (false, 0);
    for (place, command) in pasted.commands().enumerate() {
        for figure in pasted.figures_of(place) {
            if figure.of == Thing::Revision && !figure.gap {
                let printed = figure.text.parse().unwrap_or(0);
                // In a fresh cluster the first write makes revision 2.
                let foreign = printed > newest + writes || (newest > 1 && writes > 0);
                revision = revision.or(foreign.then_some((printed, newest)));
            } else if ties.iter().all(|tie| tie.text != figure.text) {
                ties.extend(tie(pasted, figure, here, granted));
            }
        }
        granted |= command.line.contains("lease grant");
        let writes_one = |text: &&str| ["put", "del", "txn"].contains(text);
        writes += command.line.split_whitespace().filter(writes_one).count() as u64;
    }
    (ties, revision)
}

fn tie(pasted: &Pasted, figure: &Figure, here: &Here<'_>, granted: bool) -> Option<Tie> {
    let live = match figure.of {
        Thing::Lease => Live::Lease,
        Thing::Member => Live::Member,
        Thing::Address => Live::Endpoint,
        Thing::Key => Live::Key,
        Thing::Revision => return revision(figure, here),
    };
    let mut choices = here.there(live);
    let is_here = match figure.of {
        Thing::Address => figure.text.split(',').all(|part| is_near(part, &choices)),
        _ => choices.iter().any(|choice| choice.text == figure.text),
    };
    if is_here && !figure.gap {
        return None;
    }
    let (mut chosen, mut grants) = (None, false);
    match figure.of {
        Thing::Lease => {
            grants = !granted && choices.is_empty();
            if granted || grants {
                choices.retain(|choice| choice.text != "$LEASE");
                let words = &here.words.paste;
                let note = if granted { words.granted } else { words.grants }.to_owned();
                choices.insert(
                    0,
                    Pick {
                        text: "$LEASE".to_owned(),
                        note,
                        open: false,
                    },
                );
            }
            // With several there is nothing to guess.
            let ids = choices
                .iter()
                .filter(|choice| choice.text != "$LEASE")
                .count();
            chosen = (granted || ids < 2).then_some(0);
        }
        Thing::Member => chosen = member(pasted, &figure.text, &choices),
        Thing::Address => {
            choices = addresses(&figure.text, &choices);
            chosen = Some(0);
        }
        Thing::Key | Thing::Revision => {}
    }
    let chosen = chosen.filter(|count| *count < choices.len());
    let (text, of, gap) = (figure.text.clone(), figure.of, figure.gap);
    (!choices.is_empty() || !gap).then_some(Tie {
        text,
        of,
        gap,
        choices,
        chosen,
        grants,
    })
}

/// A revision to fill in: the newest, until another one is chosen.
fn revision(figure: &Figure, here: &Here<'_>) -> Option<Tie> {
    let newest = here.revision();
    let pick = |number: u64| Pick {
        text: number.to_string(),
        ..Pick::default()
    };
    let choices: Vec<Pick> = (newest.saturating_sub(20).max(1)..=newest)
        .rev()
        .map(pick)
        .collect();
    let (text, of) = (figure.text.clone(), figure.of);
    Some(Tie {
        text,
        of,
        gap: true,
        choices,
        chosen: None,
        grants: false,
    })
}

/// Whether an address is one of the members'.
fn is_near(address: &str, members: &[Pick]) -> bool {
    let bare = address.split_once("://").map_or(address, |pair| pair.1);
    let (host, port) = bare.rsplit_once(':').unwrap_or((bare, ""));
    let own = ["127.0.0.1", "localhost", "0.0.0.0", "", "[::1]"].contains(&host);
    own && (port.is_empty()
        || members
            .iter()
            .any(|member| member.text.rsplit(':').next() == Some(port)))
}

/// As many of the members' addresses as the author has.
fn addresses(text: &str, members: &[Pick]) -> Vec<Pick> {
    let pick = |text: String, note: &str| Pick {
        text,
        note: note.to_owned(),
        open: false,
    };
    if !text.contains(':') {
        return vec![pick("127.0.0.1".to_owned(), "")];
    }
    let count = text.split(',').count();
    if count == 1 {
        return members.to_vec();
    }
    let all: Vec<&str> = members
        .iter()
        .take(count)
        .map(|member| member.text.as_str())
        .collect();
    vec![pick(all.join(","), "")]
}

/// The member here that stands where the author's did in a printed list.
fn member(pasted: &Pasted, id: &str, members: &[Pick]) -> Option<usize> {
    let outputs = pasted
        .pieces
        .iter()
        .filter(|piece| piece.part == Part::Output);
    let lists = outputs.map(|output| output.text.lines().filter(|line| line.contains("started")));
    lists.into_iter().find_map(|mut lines| {
        let mut rest = lines.by_ref().enumerate();
        let (place, line) = rest.find(|pair| pair.1.contains(id))?;
        let named = members
            .iter()
            .position(|member| line.contains(&member.note));
        named.or(Some(place).filter(|count| *count < members.len()))
    })
}

/// A command with what was chosen.
pub(super) fn tied(command: &str, found: &[Figure], ties: &[Tie]) -> String {
    if ties.iter().all(|tie| tie.chosen.is_none()) {
        return command.to_owned();
    }
    let texts = found.iter().filter_map(|figure| {
        let tie = ties.iter().find(|tie| tie.text == figure.text)?;
        Some((
            figure.range.clone(),
            tie.choices.get(tie.chosen?)?.text.as_str(),
        ))
    });
    put(command, &texts.collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{host::Host, i18n::Language};
    use session::Session;
    use sim::Config;

    fn read(text: &str) -> Pasted {
        let host = Host::new(Session::ready(Config::tutorial()));
        let (host, words) = (&host, Language::En.words());
        let lease = None;
        Pasted::read(text.to_owned(), &Here { host, words, lease })
    }

    #[test]
    fn the_authors_own_is_tied_to_what_is_here() {
        let list = "etcdctl member list\naaaa11112222bbbb, started, infra2, http://10.0.0.2:2380\n";
        let table = [
            (
                "etcdctl lease grant 60\netcdctl put --lease=32695410dcc0ca06 a 1\n".to_owned(),
                "etcdctl put --lease=$LEASE a 1",
            ),
            (
                "etcdctl put a 1 --lease=1234abcd\n".to_owned(),
                "etcdctl put a 1 --lease=$LEASE",
            ),
            (
                "etcdctl --endpoints=10.0.0.1:2379,10.0.0.2:2379 get a\n".to_owned(),
                "etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 get a",
            ),
            (
                format!("{list}etcdctl member remove aaaa11112222bbbb\n"),
                "etcdctl member remove 91bc3c398fb3c146",
            ),
            // Nobody can know which one is meant.
            (
                "etcdctl member remove aaaa11112222bbbb\n".to_owned(),
                "etcdctl member remove aaaa11112222bbbb",
            ),
            (
                "etcdctl --endpoints=localhost:22379 get a\n".to_owned(),
                "etcdctl --endpoints=localhost:22379 get a",
            ),
        ];
        for (text, last) in table {
            let lines = read(&text).lines();
            assert_eq!(lines.last().map(String::as_str), Some(last), "{text}");
            assert_eq!(lines[0] == GRANT, text.contains("1234abcd"));
        }
        assert_eq!(read("etcdctl get a --rev=41").revision, Some((41, 1)));
        assert_eq!(
            read("etcdctl put a 1\netcdctl get a --rev=2").revision,
            None
        );
    }
}
