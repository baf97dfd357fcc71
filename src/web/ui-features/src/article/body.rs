//! Renders an article, with the results of comparing its documented command output with the
//! simulator's output. The content is always rendered as plain text, never as HTML.

use std::{cell::RefCell, ops::Range, rc::Rc};

use yew::prelude::*;

use super::{
    Props,
    check::CheckState,
    findings::render_verdict_icon,
    run::{self, RunningSteps},
};
use crate::i18n::FeatureStrings as _;
use ::article::{Article, ArticleChecker, Block, BlockKind, BlockSpan, SpanKind, Verdict};
use ui_base::{
    components::{Button, Notice, Page, Size, Tone, Variant},
    drawing::icon::Glyph,
    platform::announce::{self, Announcement},
};

/// The data for rendering an article, and the shared state that its buttons change.
pub(super) struct ArticleView<'a> {
    pub(super) props: &'a Props,
    pub(super) check: &'a CheckState,
    pub(super) shared_check: &'a Rc<RefCell<CheckState>>,
    pub(super) runner: &'a RunningSteps,
    pub(super) redraw: UseForceUpdateHandle,
}

impl ArticleView<'_> {
    pub(super) fn render(&self) -> Html {
        let strings = self.props.words.article();
        let article = self.check.checker.as_ref().map(ArticleChecker::article);
        let steps = article.map_or(0, |article| article.steps.len());
        let blocks = article.into_iter().flat_map(|article| {
            let blocks = article.blocks.iter().enumerate();
            blocks.map(move |(index, block)| self.render_block(article, index, block))
        });
        let is_in_panel = *self.props.shows_terminal;
        let shows_terminal = self.props.shows_terminal.clone();
        let toggle = Callback::from(move |_| shows_terminal.set(!is_in_panel));
        let foot = html! {
            <>
                if steps > 0 { { self.render_run_button(0..steps, strings.run_all, true) } }
                <div class="page__tools">
                    <Button variant={Variant::Quiet} onclick={toggle}>
                        { if is_in_panel { strings.hide_terminal } else { strings.show_terminal } }
                    </Button>
                    <Button variant={Variant::Quiet} onclick={self.props.leave.clone()}>{ strings.leave }</Button>
                </div>
            </>
        };
        html! {
            <Page test_id="article" {is_in_panel} heading={strings.open} text={strings.explanation}
                guide={self.render_summary(steps)} {foot}>
                <div class="article stack">{ for blocks }</div>
            </Page>
        }
    }

    /// Renders the check's progress and the number of commands with each result.
    fn render_summary(&self, steps: usize) -> Html {
        let strings = self.props.words.article();
        let Some(doctor) = &self.check.checker else {
            return html! { <p role="status" aria-live="off">{ (strings.progress)(0, 0) }</p> };
        };
        if steps == 0 {
            return html! { <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(strings.empty) }</p> };
        }
        let counts = (strings.summary)(&self.check.summary);
        let texts = counts.iter().map(|count| count.1.as_str());
        let announcement = if doctor.is_finished() {
            texts.collect::<Vec<_>>().join(", ")
        } else {
            String::new()
        };
        let row = |(mark, text): (&'static str, String)| {
            html! { <li data-verdict={mark}>{ render_verdict_icon(mark) }{ text }</li> }
        };
        html! {
            <section class="verdicts text-label" role="status" aria-live="off"
                data-over={doctor.is_finished().to_string()}>
                if !doctor.is_finished() {
                    <p>{ (strings.progress)(doctor.completed_count(), steps) }</p>
                }
                <ul>{ for counts.into_iter().map(row) }</ul>
                // Announce only the final summary to screen readers, not each intermediate result.
                <Announcement text={announcement} />
            </section>
        }
    }

    fn render_block(
        &self,
        article: &Article,
        index: usize,
        (block, items): &(Block, Vec<BlockSpan>),
    ) -> Html {
        match block.kind {
            BlockKind::Title => html! { <h3 key={index} class="text-title">{ block.text() }</h3> },
            BlockKind::Text => {
                html! { <p key={index} class="article__prose text-body">{ block.text() }</p> }
            }
            BlockKind::Code(_) => {
                let commands = items.iter().filter_map(|item| match item.what {
                    SpanKind::Command(step) => Some(step),
                    _ => None,
                });
                let commands: Vec<usize> = commands.collect();
                let run = commands.first().zip(commands.last());
                let run = run.map(|(first, last)| {
                    self.render_run_button(*first..*last + 1, self.props.words.article().run, false)
                });
                let rows = items.iter().enumerate().map(|(position, item)| {
                    let ends_command = items
                        .get(position + 1)
                        .is_none_or(|next| command_index(next) != command_index(item));
                    self.render_code_item(article, block, item, ends_command)
                });
                html! {
                    <div key={index} class="card">{ for rows }{ self.render_advice(block) }<div>{ run }</div></div>
                }
            }
        }
    }

    /// Renders the advice about the lines of a block.
    fn render_advice(&self, block: &Block) -> Html {
        let all = self.check.checker.iter().flat_map(ArticleChecker::advice);
        let own = all.filter(|(line, _)| block.rows.iter().any(|row| row.0 == *line));
        let language = self.props.words.language;
        own.map(|(_, advice)| html! { <Notice tone={Tone::Caution}>{ language.localize(advice) }</Notice> }).collect()
    }

    /// Renders consecutive lines of a code block. If they are the last lines of a command or its
    /// output, the check's result follows them.
    fn render_code_item(
        &self,
        article: &Article,
        block: &Block,
        item: &BlockSpan,
        ends_command: bool,
    ) -> Html {
        let rows = block.rows.iter().skip(item.from).take(item.count);
        let rows: Vec<&str> = rows.map(|row| row.1.as_str()).collect();
        let rows = match item.what {
            // The command comes from an option.
            SpanKind::Command(step) if rows.is_empty() => article.steps[step].text.clone(),
            _ => rows.join("\n"),
        };
        let notes = command_index(item).filter(|_| ends_command);
        let notes = notes.map(|step| self.render_command_notes(article, step));
        match item.what {
            SpanKind::Aside => html! { <pre class="article__output">{ rows }</pre> },
            SpanKind::Output(_) => {
                html! { <><pre class="article__output">{ rows }</pre>{ notes }</> }
            }
            SpanKind::Command(step) => {
                let verdict = self.check.verdicts.get(step).unwrap_or(&Verdict::Waits);
                let (mark, name) = self.verdict_status_and_label(verdict);
                html! {
                    <>
                        <div class="article__command" data-verdict={mark}>
                            <i role="img" aria-label={name.clone()} title={name}
                                aria-description="">
                                { render_verdict_icon(mark) }
                            </i>
                            <pre>{ rows }</pre>
                        </div>
                        { notes }
                    </>
                }
            }
        }
    }

    /// Renders the button that runs these commands in the terminal, or stops them if they are
    /// running.
    fn render_run_button(&self, steps: Range<usize>, name: &'static str, is_primary: bool) -> Html {
        let strings = self.props.words.article();
        let is_running = self.runner.borrow().as_ref() == Some(&steps);
        let (check, runner) = (self.shared_check.clone(), self.runner.clone());
        let (host, redraw) = (self.props.host.0.clone(), self.redraw.clone());
        let shows_terminal = self.props.shows_terminal.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            shows_terminal.set(true);
            if is_running {
                run::stop(&host);
            } else if let Some(doctor) = &check.borrow().checker {
                let on_finish = redraw.clone();
                run::run_commands(
                    &runner,
                    host.clone(),
                    doctor.article(),
                    steps.clone(),
                    move || {
                        on_finish.force_update();
                    },
                );
            }
            redraw.force_update();
        });
        let (variant, size) = match is_primary {
            true => (Variant::Primary, Size::Large),
            false => (Variant::Normal, Size::Small),
        };
        html! {
            <Button {variant} {size} icon={(!is_running).then_some(Glyph::Play)} {onclick}>
                { if is_running { strings.stop } else { name } }
            </Button>
        }
    }
}

/// Returns the index of the command that a span of code lines belongs to, either as command text or
/// as output. Returns `None` for other lines.
const fn command_index(item: &BlockSpan) -> Option<usize> {
    match item.what {
        SpanKind::Aside => None,
        SpanKind::Command(step) | SpanKind::Output(step) => Some(step),
    }
}
