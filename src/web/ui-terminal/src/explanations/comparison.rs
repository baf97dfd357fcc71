//! Replays one change, and shows it beside the original. The session changes only if the user keeps it.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    differences::Differences,
    panel::render_close_button,
    resolve::resolve,
    sequence::Sequence,
    slices::{Running, use_task},
    stores::{RenderStore, Stores},
};
use crate::i18n::TerminalStrings as _;
use explanation::explain_failure;
use session::RebaseError;
use ui_base::{
    command::{ExplanationPath, UiCommand},
    components::{Button, Size},
    drawing::{icon::Glyph, prose::render_prose},
    platform::{announce::Announcement, focus},
};
use ui_host::PanelProps;
use units::Say as _;
use what_if::{Cause, Crashes, Replay, Timings};

/// The number of characters of a change that its branch's name has.
const NAME_CHARS_MAX: usize = 60;

#[derive(Clone, PartialEq)]
pub(super) enum Source {
    /// The new text of the path's entry.
    Edit(String),
    Crash(Running<Crashes>, usize),
    Timing(Running<Timings>, u64),
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub pane: PanelProps,
    pub path: ExplanationPath,
    pub source: Source,
    pub body_id: &'static str,
    pub shows_protocol: bool,
    pub render_store: Option<RenderStore>,
}

fn render_keep_button(
    pane: &PanelProps,
    replay: &Running<Replay>,
    on_error: Callback<String>,
) -> Html {
    let (host, replay, words) = (pane.host.clone(), replay.clone(), pane.words);
    let onclick = move |_| {
        let (replay, speech) = (replay.borrow(), words.language.speech());
        let name: String = replay
            .change()
            .say(speech)
            .chars()
            .filter(|character| *character != '`')
            .take(NAME_CHARS_MAX)
            .collect();
        let heading = replay.comparison().map(|comparison| {
            let speech = comparison.names.speech(speech);
            Vec::from_iter(comparison.effects.iter().map(|effect| effect.say(speech))).join(" ")
        });
        match host.keep_replay(replay.session(), &name, &heading.unwrap_or_default()) {
            Ok(()) => focus::focus_prompt(),
            Err(refusal) => on_error.emit(refusal.say(speech)),
        }
    };
    html! { <Button size={Size::Small} title={words.what_if().keep_help} {onclick}>{ words.what_if().keep }</Button> }
}

#[component]
pub(super) fn ComparisonView(
    Props {
        pane,
        path,
        source,
        body_id,
        shows_protocol,
        render_store,
    }: &Props,
) -> Html {
    let (host, words, strings, speech) = (
        &pane.host,
        pane.words,
        pane.words.what_if(),
        pane.words.language.speech(),
    );
    let new_commands = match source {
        Source::Edit(text) => text.clone(),
        _ => String::new(),
    };
    let key = (path.entry, source.clone());
    let task = use_task(key.clone(), new_commands, || {
        Some(host.read(|session| {
            match source {
                Source::Edit(text) => Replay::of_edit(&host.session_to_compare(), path.entry, text),
                Source::Crash(crashes, index) => crashes
                    .borrow()
                    .replay(session, *index)
                    .ok_or(RebaseError::NotEditable),
                Source::Timing(timings, seed) => Ok(timings.borrow().replay(session, *seed)),
            }
        }))
    });
    let (running, keep_error) = (
        task.as_ref().and_then(|task| task.as_ref().ok()),
        use_state(String::new),
    );
    let replay = running.map(|replay| replay.borrow());
    let finished = replay
        .as_ref()
        .filter(|replay| replay.comparison().is_some());
    let key = (key, finished.is_some());
    let comparison = use_memo(key.clone(), |_| {
        finished?.comparison().cloned().map(Rc::new)
    });
    let explained = use_memo((key.clone(), path.in_replay.clone()), |(_, inner)| {
        let focus = || {
            finished?.focus().map(|(entry, request)| ExplanationPath {
                request: Some(request),
                ..ExplanationPath::of_entry(entry)
            })
        };
        let inner = inner.as_deref().cloned().or_else(focus)?;
        Some((resolve(finished?.session(), &inner)?.explanation, inner))
    });
    let failure = use_memo(key, |_| {
        let (command, entry) = comparison.as_ref().as_ref()?.failure()?;
        let explanation = explain_failure(finished?.session(), entry)?;
        Some(
            explanation
                .names
                .name(Cause(command.clone(), explanation.answer)),
        )
    });
    let open = {
        let (host, path) = (host.clone(), path.clone());
        Callback::from(move |inner| {
            host.dispatch(UiCommand::Explain(Some(
                path.clone().with_replay_explanation(Some(inner)),
            )));
        })
    };
    let error = task
        .as_ref()
        .and_then(|task| task.as_ref().err())
        .map_or_else(|| (*keep_error).clone(), |error| error.say(speech));
    let title = replay.as_ref().map_or_else(
        || strings.region.to_owned(),
        |replay| (strings.title)(&replay.change().say(speech)),
    );
    let is_in_progress = replay.is_some() && finished.is_none();
    html! {
        <section class="panel why comparison" aria-label={strings.region} data-testid="comparison" aria-busy={is_in_progress.to_string()}>
            <div class="panel__head">
                <Button size={Size::Small} icon={Glyph::Left} onclick={host.on_click(UiCommand::LeaveExplanation)}>
                    { if is_in_progress { strings.cancel } else { words.explanations().back } }
                </Button>
                <h2>{ render_prose(&title) }</h2>
                if let Some(replay) = running.filter(|_| finished.is_some()) {
                    { render_keep_button(pane, replay, { let error = keep_error.setter(); Callback::from(move |text| error.set(text)) }) }
                }
                { render_close_button(host, words) }
            </div>
            <div class="why__body" id={*body_id} tabindex="0" role="group" aria-label={strings.region}>
                if !error.is_empty() { <p class="why__error">{ render_prose(&error) }<Announcement first=true text={error.clone()} /></p> }
                if let Some(replay) = replay.as_ref().filter(|_| is_in_progress) {
                    <label class="comparison__progress">{ strings.replaying }<progress max="100" value={replay.percent().to_string()} /></label>
                }
                if let Some((explanation, inner)) = explained.as_ref().clone() {
                    <Sequence {explanation} {words} shows_protocol={*shows_protocol} on_cause={open.reform(move |row| inner.clone().with_cause(row))} />
                }
                if let Some(comparison) = comparison.as_ref().clone().filter(|_| path.in_replay.is_none()) {
                    <div class="comparison__result">
                        <h3>for effect in &comparison.effects { <span>{ render_prose(&effect.say(comparison.names.speech(speech))) }{ " " }</span> }</h3>
                        if let Some(failure) = failure.as_ref().as_ref().filter(|_| explained.is_none()) { <p>{ render_prose(&failure.say(speech)) }</p> }
                        if let Some((replay, render_store)) = running.cloned().zip(render_store.clone()) { <Stores pane={pane.clone()} {replay} {render_store} /> }
                        <Differences {comparison} {words} on_explain={open.reform(ExplanationPath::of_entry)} />
                        <p class="sequence__note">{ strings.chance_note }</p>
                    </div>
                }
            </div>
        </section>
    }
}
