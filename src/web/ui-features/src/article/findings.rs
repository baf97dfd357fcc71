//! Renders what the check found about one command: its mark, and the notes below it.

use yew::prelude::*;

use super::body::ArticleView;
use crate::i18n::FeatureStrings as _;
use ::article::{Article, Difference, Verdict};
use ui_base::{
    components::{Notice, Tone},
    drawing::icon::{Glyph, icon},
};

/// The maximum number of differing lines shown for one output. The rest are only counted.
const MAX_DIFF_LINES: usize = 8;

impl ArticleView<'_> {
    /// Returns a verdict's `data-verdict` value and its localized label.
    pub(super) fn verdict_status_and_label(&self, verdict: &Verdict) -> (&'static str, String) {
        let strings = self.props.words.article();
        match verdict {
            Verdict::Waits => ("waits", strings.not_run_yet.to_owned()),
            Verdict::Equal(own) if own.is_empty() => ("equal", strings.equal.to_owned()),
            Verdict::Equal(own) => {
                let own: Vec<_> = own.iter().copied().collect();
                ("equal", (strings.equal_except)(&own))
            }
            Verdict::Different(_) => ("different", strings.different.to_owned()),
            Verdict::Impossible(..) => ("impossible", strings.impossible.to_owned()),
            Verdict::Ran => ("ran", strings.ran.to_owned()),
            Verdict::Elsewhere => ("elsewhere", strings.not_checked.to_owned()),
            Verdict::Failed(exit, _) => ("failed", (strings.failed)(*exit)),
        }
    }

    /// Renders the notes below a command: the values substituted for the author's IDs and
    /// addresses, and the check's result.
    pub(super) fn render_command_notes(&self, article: &Article, step: usize) -> Html {
        let carried = self
            .check
            .checker
            .as_ref()
            .map_or(&[][..], |doctor| doctor.substitutions(step));
        let carried = carried.iter().map(|carried| {
            // In the terminal, `$LEASE` refers to the most recently granted lease.
            let replacement = if carried.lease { "$LEASE" } else { &carried.to };
            let carried = (self.props.words.article().substituted)(&carried.from, replacement);
            html! { <p class="text-caption">{ carried }</p> }
        });
        html! { <>{ for carried }{ self.render_command_problem(article, step) }</> }
    }

    fn render_command_problem(&self, article: &Article, step: usize) -> Html {
        let strings = self.props.words.article();
        let Some(verdict) = self.check.verdicts.get(step) else {
            return Html::default();
        };
        let line = article.steps[step].line;
        let body = match verdict {
            Verdict::Different(parts) => {
                let more = parts.len().saturating_sub(MAX_DIFF_LINES);
                html! {
                    <>
                        { for parts.iter().take(MAX_DIFF_LINES).map(|part| self.render_line_difference(part)) }
                        if more > 0 { <p>{ (strings.more)(more) }</p> }
                    </>
                }
            }
            Verdict::Impossible(reason, alternative) => html! {
                <>
                    <p>{ self.props.words.language.localize(reason) }</p>
                    if let Some(line) = alternative {
                        <p>{ strings.corrected_command }</p>
                        <pre>{ line.clone() }</pre>
                    }
                </>
            },
            Verdict::Elsewhere => {
                let checker = self.check.checker.as_ref();
                let reason = checker.and_then(|checker| checker.skip_reason(step));
                let reason = reason.map(|reason| self.props.words.language.localize(reason));
                let needs = checker.and_then(|checker| checker.missing_requirement(step));
                let reason = reason.or_else(|| needs.map(strings.needs));
                let note = reason.map(|reason| (strings.not_checked_because)(&reason));
                return html! { if let Some(note) = note { <Notice>{ note }</Notice> } };
            }
            Verdict::Failed(exit, output) => html! {
                <><p>{ (strings.failed)(*exit) }</p><pre>{ output.clone() }</pre></>
            },
            _ => return Html::default(),
        };
        let (mark, _) = self.verdict_status_and_label(verdict);
        let line = (line + 1).to_string();
        html! { <div class="finding" data-verdict={mark} data-line={line}><Notice tone={Tone::Caution}>{ body }</Notice></div> }
    }

    /// Renders a line of the article's output next to the line that etcd prints.
    fn render_line_difference(&self, (line, part): &(usize, Difference)) -> Html {
        let strings = self.props.words.article();
        let (text, actual) = match part {
            Difference::Other(_, text, actual) => (Some(text), Some(actual)),
            Difference::Extra(_, text) => (Some(text), None),
            Difference::Missing(_, actual) => (None, Some(actual)),
        };
        let display = |text: &String| {
            if text.trim().is_empty() {
                "⏎".to_owned()
            } else {
                text.clone()
            }
        };
        html! {
            <dl>
                <dt>{ (strings.article_line)(line + 1) }</dt>
                <dd>{ text.map_or_else(|| "—".to_owned(), display) }</dd>
                <dt>{ strings.actual_output }</dt>
                <dd>{ actual.map_or_else(|| "—".to_owned(), display) }</dd>
            </dl>
        }
    }
}

/// Renders the icon for a `data-verdict` value.
pub(super) fn render_verdict_icon(mark: &str) -> Html {
    match mark {
        "equal" => icon(Glyph::Check),
        "different" => html! { <i>{ "≠" }</i> },
        "impossible" | "failed" => icon(Glyph::Cross),
        _ => html! { <i>{ "·" }</i> },
    }
}
