//! The box in a lesson on the Raft paper that states the figure's rule and how etcd implements it.

use yew::prelude::*;

use super::{actions::LessonAction, view::Props};
use crate::i18n::FeatureStrings as _;
use lesson::{Figure, Lesson, base_lesson_name, is_in_course};
use ui_base::{
    components::{Button, Size},
    drawing::{formatting::format_seconds, prose::render_prose},
};
use ui_cluster::i18n::ClusterStrings as _;

/// Renders the Raft rule that a lesson is about, a button to toggle the rule, and where etcd
/// implements it.
pub(super) fn render_raft_rule_box(props: &Props, lesson: &Lesson, figure: &Figure) -> Html {
    let strings = props.words.lesson();
    let other = match lesson
        .disabled_rule_variant_name()
        .filter(|name| is_in_course(name))
    {
        Some(name) => Some((name, strings.without_rule)),
        None if lesson.is_rule_disabled() => Some((
            base_lesson_name(&lesson.name).to_owned(),
            strings.with_the_rule,
        )),
        None => None,
    };
    html! {
        <div class="rule" data-out={lesson.is_rule_disabled().to_string()}>
            <p>
                <small>{ (strings.labels.text)(&figure.place) }</small>
                if lesson.is_rule_disabled() { <strong>{ strings.disabled_rule }</strong> }
                // The rule answers the lesson's questions.
                if lesson.is_rule_disabled() || props.seen.steps_done.last() == Some(&true) {
                    <span>{ render_prose((strings.labels.text)(&figure.rule)) }</span>
                }
            </p>
            if let Some((name, label)) = other {
                <Button size={Size::Small} act="without" onclick={props.on_click(LessonAction::ToggleRule(name))}>{ label }</Button>
            }
            <details>
                <summary>{ strings.in_etcd }</summary>
                <ul>{ for figure.sources.iter().map(|source| html! {
                    <li><code>{ source }</code></li>
                }) }</ul>
                { for figure.differs.iter().map(|text| html! {
                    <p><strong>{ strings.etcd_differs }</strong>{ render_prose((strings.labels.text)(text)) }</p>
                }) }
            </details>
        </div>
    }
}

/// Renders the time at which a read revealed the data loss, with a button that jumps there. Renders
/// nothing if no data was lost.
pub(super) fn render_data_loss_note(props: &Props) -> Html {
    let strings = props.words.lesson();
    let Some(at) = props.seen.data_loss_at else {
        return Html::default();
    };
    html! {
        <p>
            <strong>{ (strings.failure_time)(&format_seconds(at)) }</strong>
            <Button size={Size::Small} onclick={props.on_click(LessonAction::SeekTo(at))}>
                { props.words.rules().go_to_violation }
            </Button>
        </p>
    }
}
