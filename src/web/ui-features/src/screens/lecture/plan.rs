//! The page on which a teacher reorders, drops and adds the parts of a lecture. *My work* keeps the
//! result.

use std::{cell::RefCell, rc::Rc};

use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::{
    additions::Additions,
    catalog::{lecture_route, open_handler},
    link::{self, CopyLinkButton},
    notes::{render_notes, render_slide_body},
    saved,
    texts::{Texts, time_span, use_texts},
};
use crate::{
    i18n::FeatureStrings as _, lecture_items, screens::my_work::item::Item, share::render_contents,
};
use lesson::{
    LessonSummary,
    lecture::{Content, LECTURES, Lecture, MAX_MINUTES, MAX_PARTS, MAX_TEXT_CHARS, OwnPart, Part},
};
use ui_base::{
    components::{Button, Field, Notice, Page, Size, Tone, Variant},
    drawing::{
        icon::{Glyph, icon},
        prose::strip_markup,
    },
    i18n::Strings,
    platform::{
        announce, browser,
        route::Param,
        storage::saved_work::{Details, WorkKind},
    },
};
use ui_host::host::StableHost;

/// The number of changes that can be undone. Each keystroke is one.
const MAX_UNDO_STEPS: usize = 200;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub lessons: Rc<Vec<LessonSummary>>,
    pub lecture: Lecture,
    /// The lecture's name, or its text if it has been changed.
    pub text: String,
    /// The value of the URL parameter that names the lecture.
    pub url_value: String,
    /// Takes a new `url_value`.
    pub on_change: Callback<String>,
    pub top: Html,
    pub on_grade_book: Callback<MouseEvent>,
}

struct PlanView<'a> {
    props: &'a Props,
    texts: Texts,
    /// The lecture's text before each change.
    earlier: Rc<RefCell<Vec<String>>>,
    /// The lecture's latest text. The properties lag behind fast typing.
    latest: Rc<RefCell<String>>,
    /// The index of the part after which a new one goes.
    selected: UseStateHandle<usize>,
    redraw: UseForceUpdateHandle,
}

#[component]
pub(super) fn Plan(props: &Props) -> Html {
    let Props {
        words,
        lecture,
        text,
        ..
    } = props;
    let view = PlanView {
        props,
        texts: use_texts(lecture),
        earlier: use_mut_ref(Vec::new),
        latest: use_mut_ref(String::new),
        selected: use_state_eq(|| usize::MAX),
        redraw: use_force_update(),
    };
    use_memo(text.clone(), |text| view.latest.replace(text.clone()));
    let (strings, earlier) = (words.lecture(), view.earlier.clone());
    let undo = {
        let (text, on_change) = (text.clone(), props.on_change.clone());
        move |_| {
            let previous = earlier.borrow_mut().pop().unwrap_or_default();
            on_change.emit(saved::revise(&text, &previous));
        }
    };
    let problem = |text: &'static str| html! { <Notice tone={Tone::Danger}><p>{ announce::render_error_and_read_aloud(text) }</p></Notice> };
    let guide = html! {
        <>
            <p class="text-caption">{ strings.demo_help }</p>
            { render_contents(&link::describe(&props.url_value, words), words) }
            { view.render_own_version() }
            if view.texts.has_failed { { problem(words.lesson().load_failed) } }
        </>
    };
    let foot = html! {
        <>
            <Button variant={Variant::Primary} size={Size::Large} icon={Glyph::Screen} onclick={open_handler(&props.host.0, lecture_route(&props.url_value))}>{ strings.present }</Button>
            <CopyLinkButton host={props.host.clone()} words={*words} url_value={props.url_value.clone()} lecture={lecture.clone()} />
            <div class="page__tools">
                <Button variant={Variant::Quiet} onclick={|_| drop(browser::window().map(|window| window.print()))}>{ strings.print }</Button>
                <Button variant={Variant::Quiet} onclick={&props.on_grade_book}>{ words.teaching().collect }</Button>
            </div>
        </>
    };
    html! {
        <Page test_id="lecture-plan" top={props.top.clone()} heading={strings.plan} text={strings.about} {guide} {foot}>
            <div class="plan__tools inline">
                <h2 class="card__title">{ (words.my_work().lecture)(lecture.parts.len(), lecture.minutes()) }</h2>
                <span class="push" />
                <Button icon={Glyph::Undo} disabled={view.earlier.borrow().is_empty()} onclick={undo}>{ words.course().undo }</Button>
            </div>
            <ol class="plan__parts" aria-label={strings.parts}>{ for (0..lecture.parts.len()).map(|index| view.render_row(index)) }</ol>
            { render_notes(lecture, &view.texts, words) }
        </Page>
    }
}

impl PlanView<'_> {
    fn edit<E>(&self, change: impl Fn(&mut Vec<Part>, E) + 'static) -> Callback<E> {
        let (latest, earlier, on_change) = (
            self.latest.clone(),
            self.earlier.clone(),
            self.props.on_change.clone(),
        );
        Callback::from(move |event| {
            let text = latest.borrow().clone();
            if let Ok(mut lecture) = Lecture::parse(&text) {
                change(&mut lecture.parts, event);
                latest.replace(lecture.to_string());
                let value = saved::revise(&text, &lecture.to_string());
                if earlier.borrow().len() == MAX_UNDO_STEPS {
                    earlier.borrow_mut().remove(0);
                }
                earlier.borrow_mut().push(text);
                on_change.emit(value);
            }
        })
    }

    fn render_row(&self, index: usize) -> Html {
        let Props {
            words,
            lecture,
            url_value,
            ..
        } = self.props;
        let (
            strings,
            Part {
                minutes, content, ..
            },
        ) = (words.lecture(), &lecture.parts[index]);
        let title = self.texts.title(content, words);
        let button = |action: &'static str,
                      label: &'static str,
                      glyph: Html,
                      is_enabled: bool,
                      onclick: Callback<MouseEvent>| {
            html! {
                <button type="button" id={format!("plan-{action}-{index}")} class="icon-button" aria-label={format!("{label}: {title}")} title={label}
                    aria-disabled={(!is_enabled).to_string()} onclick={is_enabled.then_some(onclick)}>{ glyph }</button>
            }
        };
        let move_button = |action, label, arrow: &str, to: usize| {
            button(
                action,
                label,
                arrow.into(),
                to < lecture.parts.len(),
                self.edit(move |parts, _| {
                    parts.swap(index, to);
                    browser::focus_by_id(&format!("plan-{action}-{to}"));
                }),
            )
        };
        let set_minutes = self.edit(move |parts, event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            parts[index].minutes = field
                .value()
                .parse()
                .unwrap_or(parts[index].minutes)
                .min(MAX_MINUTES);
            field.set_value(&parts[index].minutes.to_string());
        });
        let set_text = self.edit(move |parts, event: InputEvent| {
            parts[index].content = Content::Text(
                event
                    .target_unchecked_into::<HtmlTextAreaElement>()
                    .value()
                    .chars()
                    .take(MAX_TEXT_CHARS)
                    .collect(),
            );
        });
        let source = self.texts.slide_source(content, words);
        let from_here = lecture_route(url_value).with(Param::Part, &(index + 1).to_string());
        let selected = self.selected.setter();
        let select = Callback::from(move |_| {
            selected.set(index);
            browser::reveal_when_rendered(format!(
                ".plan__parts > li:nth-child({}) .plan__additions input",
                index + 1
            ));
        });
        html! {
            <li tabindex="-1">
                <small class="text-caption">{ time_span(lecture, index) }</small>
                <div>
                    if let Content::Text(text) = content {
                        <Field><textarea rows="6" aria-label={strings.own_slide} placeholder={strings.slide_syntax} maxlength={MAX_TEXT_CHARS.to_string()} value={text.clone()} oninput={set_text} /></Field>
                        <div class="plan__preview" role="group" tabindex="0" aria-label={format!("{}: {title}", words.editor().preview)}>
                            <b>{ &title }</b>{ render_slide_body(text, words) }
                        </div>
                    } else if let (Content::Own(OwnPart::Demo, _), Some(item)) = (content, lecture_items::item_of(content).and_then(Item::load)) {
                        { self.render_demo_name(item) }
                    } else {
                        <span class="text-label">{ &title }</span>
                        if let Content::Slide(_) = content {
                            { button("edit", strings.edit_slide, icon(Glyph::Pen), true, self.edit(move |parts, _| parts[index].content = Content::Text(source.clone()))) }
                        }
                    }
                    { self.render_step_range(index) }
                    { self.render_own_notes(index) }
                </div>
                <label class="inline text-caption"><Field><input type="number" min="0" max={MAX_MINUTES.to_string()} value={minutes.to_string()} onchange={set_minutes} /></Field>{ strings.minutes }</label>
                { move_button("up", strings.move_up, "↑", index.wrapping_sub(1)) }
                { move_button("down", strings.move_down, "↓", index + 1) }
                { button("remove", words.teaching().remove, icon(Glyph::Cross), lecture.parts.len() > 1, self.edit(move |parts, _| drop(parts.remove(index)))) }
                { button("add", strings.add_after, icon(Glyph::Plus), lecture.parts.len() < MAX_PARTS, select) }
                { button("present", strings.present_from, icon(Glyph::Play), true, open_handler(&self.props.host.0, from_here)) }
                if index == (*self.selected).min(lecture.parts.len() - 1) && lecture.parts.len() < MAX_PARTS { { self.render_additions(index) } }
            </li>
        }
    }

    /// A built-in lecture's URL always opens the original, and an old link an old version. This leads to the
    /// teacher's latest one.
    fn render_own_version(&self) -> Option<Html> {
        let Props {
            words,
            text,
            on_change,
            ..
        } = self.props;
        let is_built_in = LECTURES.iter().any(|(name, _)| name == text);
        let latest = || {
            WorkKind::Lecture
                .list()
                .into_iter()
                .filter(|_| is_built_in)
                .find_map(Item::load)
        };
        let item = saved::other_version(text).or_else(latest)?;
        let label = (words.lecture().continue_own)(&item.describe(words).0);
        let button = html! { <Button onclick={on_change.reform(move |_| saved::url_value(&item.contents))}>{ label }</Button> };
        Some(html! {
            if is_built_in {
                { button }
            } else {
                <Notice tone={Tone::Caution}><div class="stack"><p>{ words.lecture().other_version }</p>{ button }</div></Notice>
            }
        })
    }

    fn render_own_notes(&self, index: usize) -> Html {
        let (strings, notes) = (
            self.props.words.lecture(),
            &self.props.lecture.parts[index].notes,
        );
        let oninput = self.edit(move |parts, event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            parts[index].notes = text.chars().take(MAX_TEXT_CHARS).collect();
        });
        // Otherwise the notes would be typed into the slide that has the focus.
        let focus = move |_| {
            browser::reveal_when_rendered(format!(
                ".plan__parts > li:nth-child({}) .plan__notes[open] textarea",
                index + 1
            ));
        };
        // It starts closed, because leaving the presentation shows the plan on the projector.
        html! {
            <details class="plan__notes"><summary onclick={focus}>{ if notes.is_empty() { strings.add_notes } else { strings.own_notes } }</summary><Field>
                <textarea rows="3" aria-label={format!("{} {}", strings.own_notes, index + 1)}
                    placeholder={strings.own_notes_help} maxlength={MAX_TEXT_CHARS.to_string()} value={notes.clone()} {oninput} />
            </Field></details>
        }
    }

    fn render_demo_name(&self, item: Item) -> Html {
        let (words, title) = (self.props.words, item.details.title.clone());
        let (placeholder, redraw) = (item.describe(words).0, self.redraw.clone());
        let oninput = move |event: InputEvent| {
            let title = event.target_unchecked_into::<HtmlInputElement>().value();
            item.work.set_details(&Details {
                title,
                ..item.details
            });
            redraw.force_update();
        };
        html! {
            <label class="inline plan__steps text-label">
                { words.lecture().demo }<Field><input type="text" maxlength="100" {placeholder} value={title} {oninput} /></Field>
            </label>
        }
    }

    fn render_step_range(&self, index: usize) -> Option<Html> {
        let (words, content) = (self.props.words, &self.props.lecture.parts[index].content);
        let (Content::Lesson { name, steps, .. }, lesson) = (content, self.texts.lesson(content)?)
        else {
            return None;
        };
        let step_count = lesson.steps.len();
        let select = |label: &'static str, current: usize, is_first: bool| {
            let onchange = self.edit(move |parts, event: Event| {
                let chosen = event
                    .target_unchecked_into::<HtmlSelectElement>()
                    .value()
                    .parse()
                    .unwrap_or(current);
                parts[index].trim(
                    |steps| match is_first {
                        true => chosen..=chosen.max(*steps.end()),
                        false => chosen.min(*steps.start())..=chosen,
                    },
                    step_count,
                );
            });
            // A new option is the only kind whose `selected` attribute overrides the user's earlier choice.
            let options = lesson.steps.iter().enumerate().map(|(number, step)| html! {
                <option key={format!("{name} {current} {number}")} value={number.to_string()} selected={number == current}>{ format!("{}. {}", number + 1, strip_markup((words.labels.text)(&step.title))) }</option>
            });
            html! { <Field><select aria-label={label} title={label} {onchange}>{ for options }</select></Field> }
        };
        Some(
            html! { <span class="inline plan__steps">{ select(words.lecture().first_step, *steps.start(), true) }{ "–" }{ select(words.lecture().last_step, *steps.end(), false) }</span> },
        )
    }

    /// Renders the search for a part to insert after the one with this index.
    fn render_additions(&self, index: usize) -> Html {
        let Props {
            host,
            words,
            lessons,
            ..
        } = self.props;
        let selected = self.selected.setter();
        let on_add = self.edit(move |parts, part: Part| {
            let field = if matches!(part.content, Content::Text(_)) {
                " textarea"
            } else {
                " .plan__additions input"
            };
            parts.insert((index + 1).min(parts.len()), part);
            selected.set(index + 1);
            browser::reveal_when_rendered(format!(
                ".plan__parts > li:nth-child({}):has(.plan__additions){field}",
                index + 2
            ));
        });
        html! { <Additions host={host.clone()} words={*words} lessons={lessons.clone()} puzzles={self.texts.puzzles.clone()} {on_add} /> }
    }
}
