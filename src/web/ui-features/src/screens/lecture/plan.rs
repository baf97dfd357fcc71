//! The page on which a teacher reorders, drops and adds the parts of a lecture. The URL holds the result,
//! and *My work* keeps it.

use std::{cell::RefCell, rc::Rc};

use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::{
    catalog::{lecture_route, open_handler},
    notes::render_notes,
    own_parts,
    texts::{Texts, in_language, time_span, use_texts},
};
use crate::{
    i18n::FeatureStrings as _,
    screens::{my_work::archive::Item, puzzle::CopyButton},
};
use lesson::{
    LessonSummary,
    lecture::{
        Content, LECTURES, Lecture, MAX_MINUTES, MAX_PARTS, MAX_TEXT_CHARS, OwnPart, Part, SLIDES,
    },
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
        route::{Param, Route, Screen},
        storage::saved_work::{Details, WorkKind},
    },
};
use ui_host::host::{Host, StableHost, list_cluster};

/// Many servers reject a request line of more than 8 kB.
const MAX_QUERY_BYTES: usize = 7_000;

/// The value of the option that adds the playground's current cluster.
const CURRENT_PLAYGROUND: &str = "current";

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub lessons: Rc<Vec<LessonSummary>>,
    pub lecture: Lecture,
    /// The lecture's name, or its text if it has been changed.
    pub text: String,
    pub on_change: Callback<String>,
    pub top: Html,
    pub on_grade_book: Callback<MouseEvent>,
}

struct PlanView<'a> {
    props: &'a Props,
    texts: Texts,
    /// The lecture's text before each change.
    earlier: Rc<RefCell<Vec<String>>>,
    is_too_long: UseStateHandle<bool>,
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
        is_too_long: use_state(|| false),
    };
    let (strings, earlier) = (words.lecture(), view.earlier.clone());
    let route = Route::default()
        .with(Param::Lang, &words.language.tag()[..2])
        .with(Param::Lecture, text);
    let link = use_state_eq(|| Some(String::new()));
    let on_link = link.setter();
    let titles: Vec<_> = lecture
        .parts
        .iter()
        .map(|part| view.texts.title(&part.content, words))
        .collect();
    use_effect_with(
        (route, lecture.clone(), titles),
        move |(route, lecture, _)| {
            let (route, lecture) = (route.clone(), lecture.clone());
            wasm_bindgen_futures::spawn_local(async move {
                on_link.set(own_parts::link(route, &lecture).await);
            });
        },
    );
    let undo = {
        let (text, on_change) = (text.clone(), props.on_change.clone());
        move |_| {
            let previous = earlier.borrow_mut().pop().unwrap_or_default();
            WorkKind::Lecture.revise("", &text, &previous);
            on_change.emit(previous);
        }
    };
    let problem = |text: &'static str| html! { <Notice tone={Tone::Danger}><p>{ announce::render_error_and_read_aloud(text) }</p></Notice> };
    let guide = html! {
        <>
            <p class="text-caption">{ strings.demo_help }</p>
            { view.render_own_version() }
            if *view.is_too_long { { problem(strings.too_long) } }
            if view.texts.has_failed { { problem(words.lesson().load_failed) } }
        </>
    };
    let foot = html! {
        <>
            <Button variant={Variant::Primary} size={Size::Large} icon={Glyph::Screen} onclick={open_handler(&props.host.0, lecture_route(text))}>{ strings.present }</Button>
            if let Some(link) = (*link).clone() { <CopyButton words={*words} label={strings.copy_link} text={link} /> } else { { problem(strings.no_link) } }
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
                <Field>{ view.render_additions() }</Field>
            </div>
            <ol class="plan__parts" aria-label={strings.parts}>{ for (0..lecture.parts.len()).map(|index| view.render_row(index)) }</ol>
            { render_notes(lecture, &view.texts, words) }
        </Page>
    }
}

/// Saves the playground under a title that says who leads, and returns the part that shows it.
fn save_demonstration(host: &Host, words: &Strings) -> Option<Part> {
    let playground = host.playground_session()?;
    let (item, cluster) = (list_cluster(&playground)?, playground.cluster());
    let details = item.details();
    if let Some(leader) = cluster.leader.filter(|_| details.title.is_empty()) {
        let title = (words.lecture().demo_title)(
            cluster.voters,
            cluster.member_name(leader),
            cluster.revision,
        );
        item.set_details(&Details { title, ..details });
    }
    Some(Part {
        minutes: 5,
        content: Content::Own(OwnPart::Demo, item.name),
    })
}

impl PlanView<'_> {
    fn edit<E>(&self, change: impl Fn(&mut Vec<Part>, E) + 'static) -> Callback<E> {
        let (host, earlier, on_change) = (
            self.props.host.0.clone(),
            self.earlier.clone(),
            self.props.on_change.clone(),
        );
        let is_too_long = self.is_too_long.setter();
        Callback::from(move |event| {
            // The properties lag behind fast typing.
            if let Some(Screen::Plan(text)) = host.page()
                && let Ok(mut lecture) = Lecture::parse(&text)
            {
                change(&mut lecture.parts, event);
                let fits = lecture_route(&lecture.to_string()).to_string().len() <= MAX_QUERY_BYTES;
                is_too_long.set(!fits);
                if fits {
                    earlier.borrow_mut().push(text.clone());
                    WorkKind::Lecture.revise("", &text, &lecture.to_string());
                    on_change.emit(lecture.to_string());
                }
            }
        })
    }

    fn render_row(&self, index: usize) -> Html {
        let Props {
            words,
            lecture,
            text,
            ..
        } = self.props;
        let (strings, Part { minutes, content }) = (words.lecture(), &lecture.parts[index]);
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
        let from_here = lecture_route(text).with(Param::Part, &(index + 1).to_string());
        html! {
            <li tabindex="-1">
                <small class="text-caption">{ time_span(lecture, index) }</small>
                <div>
                    if let Content::Text(text) = content {
                        <Field><textarea rows="4" aria-label={strings.own_slide} placeholder={strings.slide_syntax} maxlength={MAX_TEXT_CHARS.to_string()} value={text.clone()} oninput={set_text} /></Field>
                    } else if let (Content::Own(OwnPart::Demo, _), Some(item)) = (content, own_parts::item_of(content).and_then(Item::load)) {
                        { self.render_demo_name(item) }
                    } else {
                        <span class="text-label">{ &title }</span>
                        if let Content::Slide(_) = content {
                            { button("edit", strings.edit_slide, icon(Glyph::Pen), true, self.edit(move |parts, _| parts[index].content = Content::Text(source.clone()))) }
                        }
                    }
                    { self.render_step_range(index) }
                </div>
                <label class="inline text-caption"><Field><input type="number" min="0" max={MAX_MINUTES.to_string()} value={minutes.to_string()} onchange={set_minutes} /></Field>{ strings.minutes }</label>
                { move_button("up", strings.move_up, "↑", index.wrapping_sub(1)) }
                { move_button("down", strings.move_down, "↓", index + 1) }
                { button("remove", words.teaching().remove, icon(Glyph::Cross), lecture.parts.len() > 1, self.edit(move |parts, _| drop(parts.remove(index)))) }
                { button("present", strings.present_from, icon(Glyph::Play), true, open_handler(&self.props.host.0, from_here)) }
            </li>
        }
    }

    /// A built-in lecture's URL always opens the original, so this leads to the teacher's latest lecture.
    fn render_own_version(&self) -> Option<Html> {
        let Props {
            words,
            text,
            on_change,
            ..
        } = self.props;
        LECTURES.iter().find(|(name, _)| name == text)?;
        let item = WorkKind::Lecture.list().into_iter().find_map(Item::load)?;
        let label = (words.lecture().continue_own)(&item.describe(words).0);
        Some(
            html! { <Button onclick={on_change.reform(move |_| item.contents.clone())}>{ label }</Button> },
        )
    }

    fn render_demo_name(&self, item: Item) -> Html {
        let (words, title) = (self.props.words, item.details.title.clone());
        let (placeholder, redraw) = (item.describe(words).0, self.is_too_long.setter());
        let oninput = move |event: InputEvent| {
            let title = event.target_unchecked_into::<HtmlInputElement>().value();
            item.work.set_details(&Details {
                title,
                ..item.details
            });
            redraw.set(false);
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
        let select = |label: &'static str, current: usize, is_first: bool| {
            let onchange = self.edit(move |parts, event: Event| {
                let chosen = event
                    .target_unchecked_into::<HtmlSelectElement>()
                    .value()
                    .parse()
                    .unwrap_or(current);
                if let Content::Lesson { steps, .. } = &mut parts[index].content {
                    *steps = if is_first {
                        chosen..=chosen.max(*steps.end())
                    } else {
                        chosen.min(*steps.start())..=chosen
                    };
                }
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

    fn render_additions(&self) -> Html {
        let Props {
            words,
            lecture,
            lessons,
            ..
        } = self.props;
        let (strings, text) = (words.lecture(), words.labels.text);
        let (host, words) = (self.props.host.0.clone(), *words);
        let onchange = self.edit(move |parts, event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            let part = match select.value().as_str() {
                CURRENT_PLAYGROUND => save_demonstration(&host, words),
                text => Part::parse(text),
            };
            parts.extend(part);
            select.set_value("");
            let field = if parts
                .last()
                .is_some_and(|part| matches!(part.content, Content::Text(_)))
            {
                " textarea"
            } else {
                ""
            };
            browser::reveal_when_rendered(format!(
                ".plan__parts > li:nth-child({}){field}",
                parts.len()
            ));
        });
        let own = |label: &'static str, kind: WorkKind, part: OwnPart, minutes| {
            let option = |item: Item| {
                let content = Content::Own(part, item.work.name.clone());
                let title = self.texts.title(&content, words);
                html! { <option value={Part { minutes, content }.to_string()}>{ title }</option> }
            };
            let options: Vec<Html> = kind
                .list()
                .into_iter()
                .filter_map(Item::load)
                .map(option)
                .collect();
            html! { if !options.is_empty() { <optgroup {label}>{ for options }</optgroup> } }
        };
        let option =
            |value: String, label: &str| html! { <option {value}>{ strip_markup(label) }</option> };
        let listed = || lessons.iter().filter(|lesson| lesson.is_listed());
        html! {
            <select aria-label={strings.add} disabled={lecture.parts.len() >= MAX_PARTS} {onchange}>
                <option value="" selected=true hidden=true>{ strings.add }</option>
                { option("text.2".to_owned(), strings.own_slide) }
                { option("playground.5".to_owned(), strings.empty_playground) }
                { option(CURRENT_PLAYGROUND.to_owned(), strings.current_playground) }
                { own(words.my_work().kinds[WorkKind::Cluster as usize], WorkKind::Cluster, OwnPart::Demo, 5) }
                { own(words.my_work().kinds[WorkKind::Draft as usize], WorkKind::Draft, OwnPart::Exercise, 5) }
                { own(strings.own_homework, WorkKind::Draft, OwnPart::Assignment, 2) }
                <optgroup label={words.learn().lessons}>{ for listed().map(|lesson| option(format!("lesson.{}.{}", 2 * lesson.steps, lesson.name), text(&lesson.title))) }</optgroup>
                <optgroup label={words.learn().puzzles}>{ for self.texts.puzzles.iter().map(|level| option(format!("puzzle.7.{}", level.name), text(&level.title))) }</optgroup>
                <optgroup label={strings.slides}>{ for SLIDES.iter().map(|slide| option(format!("slide.3.{}", slide.name), in_language(slide.title, words))) }</optgroup>
                <optgroup label={words.teaching().homework}>{ for listed().map(|lesson| option(format!("homework.2.{}", lesson.name), text(&lesson.title))) }</optgroup>
            </select>
        }
    }
}
