//! Under a command that printed a known error, or an error typed as a command: the way to its
//! cause. The table of errors comes once a command has failed.

use std::ops::RangeInclusive;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    fate::end_of,
    lines::{Keyed, Lines},
};
use crate::{
    errors,
    i18n::Words,
    icon::{Glyph, icon},
};
use session::view::LineKind;

/// Lines of an output that are looked at.
const LINES_MAX: usize = 20;

/// What a shell answers to a command that it doesn't know.
const UNKNOWN: i32 = 127;

/// The commands that ended badly, from their own rows to the last that they printed.
fn failed(rows: &[Keyed]) -> impl Iterator<Item = RangeInclusive<usize>> {
    let ended_badly = |exit: i32| exit != 0;
    let places = rows.iter().enumerate().filter(move |(_, (_, line))| {
        let exit = line.did.as_ref().and_then(|did| did.exit);
        line.kind == LineKind::Command && exit.is_some_and(ended_badly)
    });
    places.map(|(from, _)| {
        let own = rows[from..].iter().map(|(_, line)| line);
        from..=from + end_of(own)
    })
}

/// What a command printed; of one that the shell doesn't know, what was typed.
fn output(rows: &[Keyed]) -> String {
    let unknown = rows[0].1.did.as_ref().and_then(|did| did.exit) == Some(UNKNOWN);
    let lines = rows.iter().skip(usize::from(!unknown)).take(LINES_MAX);
    let lines: Vec<&str> = lines.map(|(_, line)| line.text.as_str()).collect();
    lines.join("\n")
}

/// Fetches the table of errors once a command has failed.
#[hook]
pub(super) fn use_causes(lines: &Lines, redraw: &UseForceUpdateHandle) {
    let wanted = errors::table().is_none() && failed(&lines.rows).next().is_some();
    let redraw = redraw.clone();
    use_effect_with(wanted, move |wanted| {
        if *wanted {
            spawn_local(async move {
                if errors::fetched().await.is_some() {
                    redraw.force_update();
                }
            });
        }
    });
}

/// The ways to the causes, each with the place of the row that it stands under.
pub(super) fn below(words: &'static Words, rows: &[Keyed]) -> Vec<(usize, Vec<Html>)> {
    if errors::table().is_none() {
        return Vec::new();
    }
    let ways = failed(rows).filter_map(|own| {
        let (from, end) = (*own.start(), *own.end());
        let name = errors::in_output(&output(&rows[own]))?;
        Some((end, vec![way(words, &rows[from].0, name)]))
    });
    ways.collect()
}

fn way(words: &'static Words, key: &str, name: String) -> Html {
    html! {
        <div key={format!("{key} cause")} class="row cause"
            lang={words.language.tag()}>
            <button type="button" class="button" data-kind="small" data-error={name}>
                { icon(Glyph::Find) }{ words.errors.cause }
            </button>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::{Did, Line};

    #[test]
    fn the_output_of_what_failed_is_looked_at_and_an_error_typed_as_a_command() {
        let row = |kind, text: &str, exit| {
            let did = Did {
                exit,
                ..Did::default()
            };
            let line = Line {
                kind,
                text: text.to_owned(),
                did: Some(Box::new(did)),
                ..Line::default()
            };
            (String::new(), line)
        };
        let rows = [
            row(LineKind::Command, "put a 1", Some(0)),
            row(LineKind::Out, "OK", None),
            row(LineKind::Command, "put a 2", Some(1)),
            row(LineKind::Err, "Error: etcdserver: no leader", None),
            row(LineKind::World, "infra1 leads", None),
            row(LineKind::Command, "mvcc: no space", Some(127)),
            row(LineKind::Err, "mvcc:: no such command", None),
        ];
        let found: Vec<String> = failed(&rows).map(|own| output(&rows[own])).collect();
        let both = "mvcc: no space\nmvcc:: no such command";
        assert_eq!(found, ["Error: etcdserver: no leader", both]);
    }
}
