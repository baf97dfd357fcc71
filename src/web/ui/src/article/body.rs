//! How the text is drawn: as text, whatever it holds.

use std::{cell::RefCell, ops::Range, rc::Rc};

use yew::prelude::*;

use super::{
    Props,
    check::Check,
    run::{self, Runner},
};
use crate::{
    icon::{Glyph, icon},
    voice::{self, Aloud},
};
use ::article::{Article, Block, BlockKind, Doctor, Item, Part, Verdict, What};

/// Lines that differ of one output; the others are counted.
const PARTS_MAX: usize = 8;

/// What is drawn, and what its buttons act on.
pub(super) struct View<'a> {
    pub(super) props: &'a Props,
    pub(super) check: &'a Check,
    pub(super) cell: &'a Rc<RefCell<Check>>,
    pub(super) runner: &'a Rc<RefCell<Runner>>,
    pub(super) redraw: UseForceUpdateHandle,
}

impl View<'_> {
    pub(super) fn draw(&self) -> Html {
        let words = &self.props.words.article;
        let article = self.check.doctor.as_ref().map(Doctor::article);
        let steps = article.map_or(0, |article| article.steps.len());
        let blocks = article.into_iter().flat_map(|article| {
            let blocks = article.blocks.iter().enumerate();
            blocks.map(move |(place, block)| self.block(article, place, block))
        });
        html! {
            <>
                <div class="lesson-body article" data-testid="article">
                    { self.summary(steps) }
                    { for blocks }
                </div>
                <div class="lesson-foot">
                    <button class="button leave" data-kind="quiet"
                        onclick={self.props.leave.clone()}>{ words.leave }</button>
                    if steps > 0 {
                        { self.button(0..steps, words.run_all, true) }
                    }
                </div>
            </>
        }
    }

    /// How many commands there are of each kind.
    fn summary(&self, steps: usize) -> Html {
        let words = &self.props.words.article;
        let Some(doctor) = &self.check.doctor else {
            return html! { <p role="status" aria-live="off">{ (words.progress)(0, 0) }</p> };
        };
        if steps == 0 {
            return html! { <p role="status" aria-live="off">{ voice::heard(words.empty) }</p> };
        }
        let counts = (words.summary)(&self.check.summary);
        let texts = counts.iter().map(|count| count.1.as_str());
        let sum = if doctor.is_over() {
            texts.collect::<Vec<_>>().join(", ")
        } else {
            String::new()
        };
        let row = |(mark, text): (&'static str, String)| {
            html! { <li data-verdict={mark}>{ sign(mark) }{ text }</li> }
        };
        html! {
            <section class="verdicts" role="status" aria-live="off"
                data-over={doctor.is_over().to_string()}>
                if !doctor.is_over() {
                    <p>{ (words.progress)(doctor.done(), steps) }</p>
                }
                <ul>{ for counts.into_iter().map(row) }</ul>
                // Each verdict on its way is one too many: the last sum says all.
                <Aloud text={sum} />
            </section>
        }
    }

    fn block(&self, article: &Article, place: usize, (block, items): &(Block, Vec<Item>)) -> Html {
        match block.kind {
            BlockKind::Title => html! { <h3 key={place}>{ block.text() }</h3> },
            BlockKind::Text => html! { <p key={place} class="written">{ block.text() }</p> },
            BlockKind::Code(_) => {
                let commands = items.iter().filter_map(|item| match item.what {
                    What::Command(step) => Some(step),
                    _ => None,
                });
                let commands: Vec<usize> = commands.collect();
                let run = commands.first().zip(commands.last());
                let run = run.map(|(first, last)| {
                    self.button(*first..*last + 1, self.props.words.article.run, false)
                });
                let rows = items.iter().enumerate().map(|(at, item)| {
                    let ends = items
                        .get(at + 1)
                        .is_none_or(|next| step_of(next) != step_of(item));
                    self.item(article, block, item, ends)
                });
                html! {
                    <div key={place} class="code">{ for rows }{ run }</div>
                }
            }
        }
    }

    /// Some rows of code; behind the last ones of a command stands what is true of it.
    fn item(&self, article: &Article, block: &Block, item: &Item, ends: bool) -> Html {
        let rows = block.rows.iter().skip(item.from).take(item.count);
        let rows: Vec<&str> = rows.map(|row| row.1.as_str()).collect();
        let rows = rows.join("\n");
        let told = step_of(item).filter(|_| ends);
        let told = told.map(|step| self.told(article, step));
        match item.what {
            What::Aside => html! { <pre class="aside">{ rows }</pre> },
            What::Output(_) => html! { <><pre class="output">{ rows }</pre>{ told }</> },
            What::Command(step) => {
                let verdict = self.check.verdicts.get(step).unwrap_or(&Verdict::Waits);
                let (mark, name) = self.named(verdict);
                html! {
                    <>
                        <div class="typed" data-verdict={mark}>
                            <i class="mark" role="img" aria-label={name.clone()} title={name}
                                aria-description="">
                                { sign(mark) }
                            </i>
                            <pre>{ rows }</pre>
                        </div>
                        { told }
                    </>
                }
            }
        }
    }

    /// A verdict's mark, and what it means.
    fn named(&self, verdict: &Verdict) -> (&'static str, String) {
        let words = &self.props.words.article;
        match verdict {
            Verdict::Waits => ("waits", words.waits.to_owned()),
            Verdict::Equal(own) if own.is_empty() => ("equal", words.equal.to_owned()),
            Verdict::Equal(own) => {
                let own: Vec<_> = own.iter().copied().collect();
                ("equal", (words.but)(&own))
            }
            Verdict::Different(_) => ("different", words.different.to_owned()),
            Verdict::Impossible(..) => ("impossible", words.impossible.to_owned()),
            Verdict::Ran => ("ran", words.ran.to_owned()),
            Verdict::Elsewhere => ("elsewhere", words.elsewhere.to_owned()),
            Verdict::Failed(exit, _) => ("failed", (words.failed)(*exit)),
        }
    }

    /// What is to be said of a command beneath it: what runs in place of the author's own ids and
    /// addresses, and what is true of it.
    fn told(&self, article: &Article, step: usize) -> Html {
        let carried = self
            .check
            .doctor
            .as_ref()
            .map_or(&[][..], |doctor| doctor.carried(step));
        let carried = carried.iter().map(|carried| {
            // In the terminal the lease granted last is named so.
            let here = if carried.lease { "$LEASE" } else { &carried.to };
            let carried = (self.props.words.article.carried)(&carried.from, here);
            html! { <p class="carried">{ carried }</p> }
        });
        html! { <>{ for carried }{ self.finding(article, step) }</> }
    }

    fn finding(&self, article: &Article, step: usize) -> Html {
        let words = &self.props.words.article;
        let Some(verdict) = self.check.verdicts.get(step) else {
            return Html::default();
        };
        let line = article.steps[step].line;
        let body = match verdict {
            Verdict::Different(parts) => {
                let more = parts.len().saturating_sub(PARTS_MAX);
                html! {
                    <>
                        { for parts.iter().take(PARTS_MAX).map(|part| self.part(part)) }
                        if more > 0 { <p>{ (words.more)(more) }</p> }
                    </>
                }
            }
            Verdict::Impossible(why, instead) => html! {
                <>
                    <p>{ self.props.words.language.say(why) }</p>
                    if let Some(line) = instead {
                        <p>{ words.this_works }</p>
                        <pre>{ line.clone() }</pre>
                    }
                </>
            },
            Verdict::Failed(exit, said) => html! {
                <><p>{ (words.failed)(*exit) }</p><pre>{ said.clone() }</pre></>
            },
            _ => return Html::default(),
        };
        let (mark, _) = self.named(verdict);
        let line = (line + 1).to_string();
        html! { <div class="finding" data-verdict={mark} data-line={line}>{ body }</div> }
    }

    /// A line of the text beside etcd's.
    fn part(&self, (line, part): &(usize, Part)) -> Html {
        let words = &self.props.words.article;
        let (text, here) = match part {
            Part::Other(_, text, here) => (Some(text), Some(here)),
            Part::Extra(_, text) => (Some(text), None),
            Part::Missing(_, here) => (None, Some(here)),
        };
        let shown = |text: &String| {
            if text.trim().is_empty() {
                "⏎".to_owned()
            } else {
                text.clone()
            }
        };
        html! {
            <dl>
                <dt>{ (words.text_has)(line + 1) }</dt>
                <dd>{ text.map_or_else(|| "—".to_owned(), shown) }</dd>
                <dt>{ words.etcd_prints }</dt>
                <dd>{ here.map_or_else(|| "—".to_owned(), shown) }</dd>
            </dl>
        }
    }

    /// Runs these commands in the terminal, or stops them.
    fn button(&self, steps: Range<usize>, name: &'static str, main: bool) -> Html {
        let words = &self.props.words.article;
        let runs = self.runner.borrow().runs.as_ref() == Some(&steps);
        let (check, runner) = (self.cell.clone(), self.runner.clone());
        let (host, redraw) = (self.props.host.0.clone(), self.redraw.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if runs {
                runner.borrow_mut().stop();
            } else if let Some(doctor) = &check.borrow().doctor {
                let lines = steps
                    .clone()
                    .filter_map(|step| doctor.typed(step))
                    .collect();
                let ended = redraw.clone();
                run::run(&runner, host.clone(), steps.clone(), lines, move || {
                    ended.force_update();
                });
            }
            redraw.force_update();
        });
        html! {
            <button type="button" class="button" data-kind={if main { "main" } else { "small" }}
                {onclick}>
                if !runs { { icon(Glyph::Play) } }
                { if runs { words.stop } else { name } }
            </button>
        }
    }
}

/// The command that rows belong to.
const fn step_of(item: &Item) -> Option<usize> {
    match item.what {
        What::Aside => None,
        What::Command(step) | What::Output(step) => Some(step),
    }
}

/// The mark of a verdict.
fn sign(mark: &str) -> Html {
    match mark {
        "equal" => icon(Glyph::Check),
        "different" => html! { <i>{ "≠" }</i> },
        "impossible" | "failed" => icon(Glyph::Cross),
        _ => html! { <i>{ "·" }</i> },
    }
}
