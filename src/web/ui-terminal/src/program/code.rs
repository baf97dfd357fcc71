//! The source view of the Go editor. It marks each goroutine's current line, the results of calls, the
//! values that the current line uses, and compile errors.

use yew::prelude::*;

use super::{
    draft::{Draft, EDITOR_ID},
    effects::LineAnnotation,
    highlight::{highlight_lines, render_piece},
    variables::shorten,
};
use crate::i18n::TerminalStrings as _;
use lesson::Target;
use session::view::GoroutineSnapshot;
use ui_base::{
    components::code_editor::{CodeEditor, EditorEvent, EditorKind, LineMark, LineNote, Reveal},
    drawing::spotlight::use_spotlight,
    go,
    i18n::Strings,
    platform::announce::{Announcement, AnnouncementKind},
};
use units::{Map, Release};

/// A click on the result of the call with this number, or on its *Why?*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CallClick {
    Details(u32),
    Why(u32),
}

/// What the debugger adds to the code.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Debugging {
    /// The goroutines of the displayed run of this program, if any.
    pub routines: Vec<GoroutineSnapshot>,
    /// The positions of goroutines in other runs of this program, as a run label and a line number.
    pub beside: Vec<(String, u32)>,
    /// The outcomes of the etcd calls, by line.
    pub effects: Vec<LineAnnotation>,
    /// The selected goroutine.
    pub selected: Option<GoroutineSnapshot>,
    /// Whether the clock is paused, so that the view follows the current line and shows its values.
    pub is_paused: bool,
    /// `None` where the user cannot debug.
    pub breakpoints: Option<Vec<u32>>,
    pub offers_why: bool,
    pub on_breakpoints: Callback<Vec<u32>>,
    pub on_call: Callback<CallClick>,
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub draft: Draft,
    pub words: &'static Strings,
    pub release: Release,
    pub change: Callback<Draft>,
    pub run: Callback<()>,
    #[prop_or_default]
    pub debugging: Debugging,
    /// Whether the code is a listing until the user wants to edit it.
    #[prop_or_default]
    pub is_on_demand: bool,
    /// The number of times that the user has asked to edit.
    #[prop_or_default]
    pub edit_requests: u32,
}

fn current_line(debugging: &Debugging) -> Option<u32> {
    Some(debugging.selected.as_ref()?.places.first()?.1)
}

fn note(class: &'static str, text: String) -> LineNote {
    LineNote {
        class,
        kind: "",
        text,
        action: None,
    }
}

fn mark_lines(props: &Props, spots: &[u32]) -> Vec<LineMark> {
    let (debugging, mut marks) = (&props.debugging, Map::<u32, LineMark>::new());
    let mut change = |line: u32, change: &dyn Fn(&mut LineMark)| {
        let mut mark = marks.get(&line).cloned().unwrap_or(LineMark {
            line,
            ..LineMark::default()
        });
        change(&mut mark);
        marks.insert(line, mark);
    };
    let own = debugging
        .routines
        .iter()
        .filter(|_| debugging.routines.len() > 1);
    let own = own.filter_map(|routine| {
        Some((
            format!("goroutine {}", routine.number),
            routine.places.first()?.1,
        ))
    });
    for (label, line) in own.chain(debugging.beside.iter().cloned()) {
        change(line, &|mark| {
            mark.at = Some("other");
            mark.notes.push(note("code-who", format!("← {label}")));
        });
    }
    for (depth, (_, line)) in debugging
        .selected
        .iter()
        .flat_map(|routine| routine.places.iter().enumerate().rev())
    {
        change(*line, &|mark| {
            mark.at = Some(if depth == 0 { "now" } else { "calls" });
        });
    }
    for (index, effect) in (0..).zip(&debugging.effects) {
        let is_clickable = effect.call.is_some() && debugging.breakpoints.is_some();
        let result = LineNote {
            kind: effect.kind,
            action: is_clickable.then_some(2 * index),
            ..note("code-effect", effect.text.clone())
        };
        let why = LineNote {
            kind: "why",
            action: Some(2 * index + 1),
            ..note("code-effect", props.words.explanations().why.to_owned())
        };
        let next = debugging.effects.get(index as usize + 1);
        let is_last = next.is_none_or(|next| next.line != effect.line);
        let why = (is_clickable && is_last && debugging.offers_why).then_some(why);
        change(effect.line, &|mark| {
            mark.notes
                .extend([result.clone()].into_iter().chain(why.clone()));
        });
    }
    if let Some((line, routine)) = current_line(debugging)
        .zip(debugging.selected.as_ref())
        .filter(|_| debugging.is_paused)
    {
        let code = props
            .draft
            .text
            .lines()
            .nth(line.saturating_sub(1) as usize)
            .unwrap_or_default();
        let values: Vec<String> = routine
            .values
            .iter()
            .filter(|value| mentions_identifier(code, &value.name))
            .filter_map(|value| Some(format!("{} = {}", value.name, shorten(&value.text)?)))
            .collect();
        if !values.is_empty() {
            change(line, &|mark| {
                mark.notes.push(note("code-value", values.join("  ")));
            });
        }
    }
    for line in spots {
        change(*line, &|mark| mark.is_spot = true);
    }
    for error in &props.draft.compile_errors {
        change(error.line, &|mark| mark.at = Some("wrong"));
    }
    marks.values().cloned().collect()
}

/// Returns the place to scroll to, and a callback that moves the caret to a line and a column. The latest
/// reason wins: opening a program, a pause, a lesson's highlight, or a failed attempt to run.
#[hook]
fn use_reveal(props: &Props, spots: &[u32]) -> (Option<Reveal>, Callback<(u32, u32)>) {
    let (state, redraw) = (use_mut_ref(|| None::<Reveal>), use_force_update());
    let reveal = {
        let state = state.clone();
        move |(line, column), takes_focus| {
            let count = state.borrow().map_or(0, |earlier| earlier.count + 1);
            state.replace(Some(Reveal {
                line,
                column,
                takes_focus,
                count,
            }));
        }
    };
    let show = |line: Option<u32>| line.into_iter().for_each(|line| reveal((line, 0), false));
    let (opening, spot) = (
        || first_call_line(&props.draft.text),
        // A step's result is highlighted after the lines of its introduction.
        spots.last().copied(),
    );
    use_memo(props.draft.name.clone(), |_| show(opening()));
    // A lesson's clock stops after every command, which must not scroll away from its highlight.
    use_memo(
        current_line(&props.debugging).filter(|_| props.debugging.is_paused && spot.is_none()),
        |line| show(*line),
    );
    use_memo(spot, |spot| show(*spot));
    use_memo(props.draft.failed_runs, |count| {
        show(
            props
                .draft
                .compile_errors
                .first()
                .filter(|_| *count > 0)
                .map(|error| error.line),
        );
    });
    use_memo(props.edit_requests, |count| {
        if *count > 0 {
            reveal((spot.or_else(opening).unwrap_or(1), 0), true);
        }
    });
    let place = *state.borrow();
    let move_caret = Callback::from(move |place| {
        reveal(place, true);
        redraw.force_update();
    });
    (place, move_caret)
}

#[component]
pub(super) fn Code(props: &Props) -> Html {
    let (draft, strings, release) = (&props.draft, props.words.program(), props.release);
    let spots = highlighted_line_numbers(&draft.text, &use_spotlight().targets);
    let (reveal, move_caret) = use_reveal(props, &spots);
    let on_event = {
        let (change, run, name, debugging) = (
            props.change.clone(),
            props.run.clone(),
            draft.name.clone(),
            props.debugging.clone(),
        );
        move |event| match event {
            EditorEvent::Changed(text) => change.emit(Draft::new(&name, &text)),
            EditorEvent::Run => run.emit(()),
            EditorEvent::BreakpointsChanged(lines) => debugging.on_breakpoints.emit(lines),
            EditorEvent::NoteClicked(action) => {
                if let Some(call) = debugging
                    .effects
                    .get(action as usize / 2)
                    .and_then(|effect| effect.call)
                {
                    debugging.on_call.emit(if action % 2 == 0 {
                        CallClick::Details(call)
                    } else {
                        CallClick::Why(call)
                    });
                }
            }
            EditorEvent::ModeChanged(_) | EditorEvent::Close => {}
        }
    };
    let highlight = Callback::from(|text: AttrValue| {
        highlight_lines(&text)
            .iter()
            .map(|pieces| pieces.iter().map(render_piece).collect())
            .collect()
    });
    let complete = Callback::from(move |(text, offset): (String, usize)| {
        go::complete_member(release, &text, offset)
    });
    let errors = draft.compile_errors.iter().enumerate().map(|(index, error)| {
        let (place, text) = ((error.line, error.column), (strings.at_line)(error.line, &error.message));
        let hint = (strings.error_hint)(&error.message);
        html! {
            <li>
                <button type="button" onclick={move_caret.reform(move |_| place)}>
                    { &text }
                    if !hint.is_empty() { { "\n" }{ hint } }
                </button>
                if index == 0 && draft.failed_runs > 0 { <Announcement first=true cause={AnnouncementKind::Error} text={text.clone()} /> }
            </li>
        }
    });
    html! {
        <>
            // Each program has its own undo history.
            <><CodeEditor key={draft.name.to_string()} kind={EditorKind::Go} id={EDITOR_ID} label={strings.text} words={props.words} text={draft.text.clone()}
                lines={mark_lines(props, &spots)} errors={draft.compile_errors.clone()} breakpoints={props.debugging.breakpoints.clone()} {reveal}
                is_on_demand={props.is_on_demand} {highlight} {complete} {on_event} test_id="program-code" /></>
            if !draft.compile_errors.is_empty() { <ul class="program-errors" aria-label={strings.errors}>{ for errors }</ul> }
        </>
    }
}

/// Returns the 1-based number of the first line of `main` that passes a context, as etcd calls do, or
/// else that of `main` itself.
fn first_call_line(text: &str) -> Option<u32> {
    let mut lines = text.lines().zip(1..);
    let (_, main) = lines.find(|(line, _)| line.starts_with("func main("))?;
    let passes_context = |line: &str| {
        (line.contains("(ctx") || line.contains("(context.")) && !line.contains("context.With")
    };
    Some(
        lines
            .find(|(line, _)| passes_context(line))
            .map_or(main, |(_, number)| number),
    )
}

/// Returns the 1-based numbers of the source lines that a lesson step highlights.
fn highlighted_line_numbers(text: &str, targets: &[Target]) -> Vec<u32> {
    let find = |target: &Target| match target {
        Target::Line(code) => (1..)
            .zip(text.lines())
            .find(|(_, line)| line.contains(code)),
        _ => None,
    };
    targets
        .iter()
        .filter_map(find)
        .map(|(number, _)| number)
        .collect()
}

/// Whether a piece of Go source contains `name` as a whole identifier.
fn mentions_identifier(piece: &str, name: &str) -> bool {
    let mut identifiers =
        piece.split(|character: char| !character.is_alphanumeric() && character != '_');
    identifiers.any(|identifier| identifier == name)
}

#[cfg(test)]
mod tests {
    use super::mentions_identifier;

    #[test]
    fn identifier_matches_only_as_a_whole_word() {
        assert!(
            mentions_identifier(" if err != nil", "err") && mentions_identifier("(key,", "key")
        );
        assert!(!mentions_identifier("errors.New(e)", "err"));
    }
}
