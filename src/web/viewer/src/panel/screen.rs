//! The screens of what is open: the sentence and the bar, what helps, the lists, one object.

use std::rc::Rc;

use database::{Report, Sort, figures, text};
use ui::{
    browser,
    i18n::Language,
    icon::{Glyph, icon},
    lesson::prose::prose,
};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{
    compared::compared,
    deleted::Deleted,
    desk::Desk,
    empty::{another, choices, empty},
    facts::{advice, damage, facts, report_copy},
    headline::headline,
    latest::{Latest, leases},
    names::Names,
    object::Object,
    opened::{Act, Found, Opened, Shelf},
    play::Play,
    space::space,
    writers::Writers,
};
use crate::words::Word;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) shelf: UseReducerHandle<Shelf>,
    pub(super) desk: Option<Desk>,
}

/// The lists, by their tabs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum List {
    Names,
    Busiest,
    Writers,
    Latest,
    Deleted,
    Leases,
}

impl List {
    const ALL: [Self; 6] = [
        Self::Names,
        Self::Busiest,
        Self::Writers,
        Self::Latest,
        Self::Deleted,
        Self::Leases,
    ];

    const fn word(self) -> Word {
        match self {
            Self::Names => Word::Names,
            Self::Busiest => Word::Busiest,
            Self::Writers => Word::Writers,
            Self::Latest => Word::Latest,
            Self::Deleted => Word::DeletedTab,
            Self::Leases => Word::Leases,
        }
    }
}

/// Where the tree of names begins.
#[derive(Clone, Default)]
struct Begins {
    folder: String,
    /// How often it was sent there: each time it begins anew.
    times: u32,
}

/// What one reads: a key, and its revision if it was chosen with one.
type Chosen = Option<(String, Option<u64>)>;

/// Closes the dialog around an element.
fn close(event: &MouseEvent) -> Option<()> {
    let pressed: Element = event.target()?.dyn_into().ok()?;
    let dialog = pressed.closest("dialog").ok()??;
    browser::call(&dialog, "close", &wasm_bindgen::JsValue::UNDEFINED);
    Some(())
}

/// The head: what is open, and the way out.
fn head(props: &Props) -> Html {
    let language = props.language;
    let tab = |(nth, opened): (usize, &Opened)| {
        let acts = props.shelf.dispatcher();
        let shown = !props.shelf.compares && props.shelf.shown == nth;
        let onclick = Callback::from(move |_: MouseEvent| acts.dispatch(Act::Show(nth)));
        html! {
            <button type="button" class="tab" role="tab" aria-selected={shown.to_string()}
                title={opened.name.clone()} {onclick}>
                <span>{ &opened.name }</span>
            </button>
        }
    };
    let onclick = Callback::from(|event: MouseEvent| {
        // It is closed already where there is none.
        let _ = close(&event);
    });
    html! {
        <header>
            <h2 id="viewer-title">{ language.say(&Word::Title) }</h2>
            if !props.shelf.all.is_empty() {
                <div class="tabs" role="tablist">
                    { for props.shelf.all.iter().enumerate().map(tab) }
                    if props.shelf.compared.is_some() { { comparison_tab(props) } }
                </div>
            }
            <span class="grow" />
            if !props.shelf.all.is_empty() { { another(language) } }
            // The page's own button, which lies behind.
            <button type="button" class="button" data-kind="quiet" lang={language.other().tag()}
                onclick={|_: MouseEvent| browser::press("[data-act=language]")}>
                { match language { Language::En => "中文", Language::Zh => "English" } }
            </button>
            <button type="button" class="button" data-kind="quiet" data-shape="square"
                aria-label={language.say(&Word::Close)} title={language.say(&Word::Close)}
                {onclick}>
                { icon(Glyph::Cross) }
            </button>
        </header>
    }
}

/// The tab of what changed between two databases.
fn comparison_tab(props: &Props) -> Html {
    let acts = props.shelf.dispatcher();
    let onclick = Callback::from(move |_: MouseEvent| acts.dispatch(Act::Compare));
    html! {
        <button type="button" class="tab" role="tab"
            aria-selected={props.shelf.compares.to_string()} {onclick}>
            { props.language.say(&Word::Compared) }
        </button>
    }
}

#[component]
pub(super) fn Screen(props: &Props) -> Html {
    let language = props.language;
    let shelf = &props.shelf;
    let comparison = shelf.compared.as_ref().filter(|_| shelf.compares);
    let differences = comparison.map(|(databases, comparison)| {
        let names = databases.map(|database| shelf.all[database].name.as_str());
        compared(comparison, names, language)
    });
    let body = match (shelf.all.get(shelf.shown), &props.desk) {
        _ if differences.is_some() => differences.unwrap_or_default(),
        (Some(opened), Some(desk)) => {
            let desk = desk.of(shelf.shown, 0);
            match &opened.found {
                Found::Nothing => {
                    html! { <p class="headline" role="status">{ language.say(&Word::Opening) }</p> }
                }
                Found::Unpacks(read, of) => unpacks(&desk, (*read, *of), language),
                Found::Refused(why) => {
                    html! {
                        <>
                            <p class="headline" role="alert">{ prose(say(why, language)) }</p>
                            { choices(language) }
                        </>
                    }
                }
                Found::Report(report) => html! {
                    <>
                        { walk(props, &desk, opened, report) }
                        <Findings key={shelf.shown} {language} {desk} name={opened.name.clone()}
                            archive={opened.archive.clone()} report={report.clone()} />
                    </>
                },
            }
        }
        _ => empty(language),
    };
    html! {
        <>
            { head(props) }
            <div class="viewer-body">
                <p class="stays">{ language.say(&Word::Stays) }</p>
                { body }
            </div>
        </>
    }
}

/// What the worker said in both languages.
fn say(both: &[String; 2], language: Language) -> &str {
    &both[usize::from(language == Language::Zh)]
}

/// How far an archive is unpacked, and the way to stop that.
fn unpacks(desk: &Desk, (read, of): (u64, u64), language: Language) -> Html {
    let desk = desk.clone();
    let onclick = Callback::from(move |_: MouseEvent| desk.stop());
    html! {
        <p class="walk">
            <progress max={of.to_string()} value={read.to_string()} />
            { language.say(&Word::Unpacks(figures::percent(read, of))) }
            <button type="button" class="button" data-kind="small" {onclick}>
                { language.say(&Word::StopUnpacking) }
            </button>
        </p>
    }
}

/// How far the file is read, and the way to stop that.
fn walk(props: &Props, desk: &Desk, opened: &Opened, report: &Report) -> Html {
    let language = props.language;
    if report.exact {
        return Html::default();
    }
    let done = figures::percent(report.pages_read, report.pages);
    if opened.stopped {
        return html! { <p class="walk" role="status">{ language.say(&Word::Stopped(done)) }</p> };
    }
    let onclick = {
        let (acts, desk) = (props.shelf.dispatcher(), desk.clone());
        Callback::from(move |_: MouseEvent| {
            desk.stop();
            acts.dispatch(Act::Stop(desk.database));
        })
    };
    html! {
        <p class="walk">
            <progress max={report.pages.to_string()} value={report.pages_read.to_string()} />
            { language.say(&Word::Reads(done)) }
            <button type="button" class="button" data-kind="small" {onclick}>
                { language.say(&Word::Stop) }
            </button>
        </p>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct FindingsProps {
    language: Language,
    desk: Desk,
    name: String,
    /// What is wrong with the archive that it came in.
    archive: Option<[String; 2]>,
    report: Rc<Report>,
}

/// All that is found in one database.
#[component]
fn Findings(props: &FindingsProps) -> Html {
    let (language, report) = (props.language, &*props.report);
    let list = use_state(|| List::Names);
    let chosen = use_state(|| Chosen::None);
    let begins = use_state(Begins::default);
    // What was asked while pages were still read is asked again once they all are.
    let desk = props.desk.of(props.desk.database, u64::from(report.exact));
    let tab = |one: List| {
        let set = list.setter();
        let onclick = Callback::from(move |_: MouseEvent| set.set(one));
        html! {
            <button type="button" class="tab" role="tab" aria-selected={(*list == one).to_string()}
                {onclick}>{ language.say(&one.word()) }</button>
        }
    };
    let choose = {
        let chosen = chosen.setter();
        Callback::from(move |(key, at): (String, Option<u64>)| chosen.set(Some((key, at))))
    };
    let archive = props.archive.as_ref().map(|why| say(why, language));
    let looked_at = chosen.as_ref().map(|(key, _)| key.clone());
    let go = leads(&list, &begins, &choose);
    html! {
        <>
            { headline(report, language, &go) }
            { space(report, language) }
            { damage(report, archive, language) }
            <div class="beside-each-other">
                <div>
                    { advice(report, language) }
                    <Play {language} desk={desk.clone()} name={props.name.clone()}
                        report={props.report.clone()} {looked_at} />
                </div>
                <div>
                    { facts(report, language) }
                    { report_copy(text::report(&props.name, report, language.speech()), language) }
                </div>
            </div>
            <div class="lists" data-chosen={chosen.is_some().to_string()}>
                <section class="list" aria-label={language.say(&Word::Lists)}>
                    <div class="tabs" role="tablist">{ for List::ALL.map(tab) }</div>
                    { listed(*list, &begins, &desk, props, &chosen, &choose) }
                </section>
                <section class="one" aria-label={language.say(&Word::Object)}>
                    if let Some((key, at)) = &*chosen {
                        <Object key={format!("{key} {at:?}")} {language} {desk} of={key.clone()}
                            at={*at} />
                    } else {
                        <p class="aside">{ language.say(&Word::Choose) }</p>
                    }
                </section>
            </div>
        </>
    }
}

/// What a name in the first sentence does: a folder opens in the tree, a key is read.
fn leads(
    list: &UseStateHandle<List>,
    begins: &UseStateHandle<Begins>,
    choose: &Callback<(String, Option<u64>)>,
) -> Callback<String> {
    let (list, begins, choose) = (list.setter(), begins.clone(), choose.clone());
    Callback::from(move |key: String| {
        if key.ends_with('/') {
            let times = begins.times + 1;
            list.set(List::Names);
            begins.set(Begins { folder: key, times });
        } else {
            choose.emit((key, None));
        }
    })
}

/// The list whose tab is chosen.
fn listed(
    list: List,
    begins: &Begins,
    desk: &Desk,
    props: &FindingsProps,
    chosen: &Chosen,
    choose: &Callback<(String, Option<u64>)>,
) -> Html {
    let (language, desk) = (props.language, desk.clone());
    let key = chosen.as_ref().map(|(key, _)| key.clone());
    let of_key = choose.reform(|key: String| (key, None));
    let rate_period = text::rate_period(&props.report, language.speech());
    match list {
        // A key looks deleted if the page on which it was created again has not been read yet.
        List::Writers | List::Deleted if !props.report.exact => {
            html! { <p class="aside">{ language.say(&Word::NeedsWholeFile) }</p> }
        }
        List::Writers => html! { <Writers {language} {desk} choose={of_key} /> },
        List::Deleted => html! { <Deleted {language} {desk} chosen={key} choose={of_key} /> },
        List::Names => html! {
            <Names key={format!("names {}", begins.times)} {language} {desk} sort={Sort::Bytes}
                folder={begins.folder.clone()} {rate_period} chosen={key} choose={of_key} />
        },
        List::Busiest => html! {
            <Names key="busiest" {language} {desk} sort={Sort::Writes} flat={true} chosen={key}
                {rate_period} choose={of_key} />
        },
        List::Latest => {
            let choose = choose.reform(|(key, at): (String, u64)| (key, Some(at)));
            html! { <Latest {language} {desk} {choose} /> }
        }
        List::Leases => leases(&props.report, language),
    }
}
