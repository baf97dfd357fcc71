//! The Share button and its dialog: the link with what it holds, and the visit as a script. All of
//! it is of the moment at which the dialog opened, though time flows on behind it.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    address_of,
    class::{ForClass, question},
    copy, files, take,
};
use crate::{
    address, browser,
    figures::moment,
    host::{Host, Session},
    i18n::Words,
    icon::{Glyph, icon},
    voice::Aloud,
};
use session::script::Style;

/// The id that opens it.
const ID: &str = "share";

/// The id of the link's field.
const FIELD: &str = "share-link";

/// Longer links are cut by some chat tools.
const SAFE: usize = 2_000;

/// Longer links are refused by too many places.
pub(super) const MOST: usize = 16_000;

/// The visit as it was when the dialog opened.
#[derive(Clone, Debug)]
pub(super) struct Shared {
    pub(super) session: Rc<Session>,
    /// Whether the content of borrowed files goes with it.
    pub(super) holds_files: bool,
}

impl PartialEq for Shared {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session) && self.holds_files == other.holds_files
    }
}

impl Shared {
    /// The text of it; none if the visit's beginning is forgotten.
    fn text(&self, selection: &str, style: Style) -> Option<String> {
        let mut visit = self.session.visit()?;
        selection.clone_into(&mut visit.selection);
        if self.holds_files {
            visit = visit.holding_all();
        }
        Some(visit.write(style))
    }

    fn script(&self) -> String {
        let text = self.text("", Style::Readable);
        text.unwrap_or_else(|| self.session.script())
    }
}

/// What the dialog shows.
#[derive(Clone, Debug, Default, PartialEq)]
struct Made {
    /// None before the dialog first opened.
    shared: Option<Shared>,
    /// The address; empty while there is none.
    link: String,
    holds: String,
    /// What has become of it.
    status: String,
    /// How often something was done with it: the same is news then.
    count: u32,
}

impl Made {
    /// The same after something was done with it.
    fn says(&self, status: String) -> Self {
        Self {
            status,
            count: self.count + 1,
            ..self.clone()
        }
    }
}

/// What the button is given.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Words,
}

/// Commands, branches and the moment.
fn holds(session: &Session, words: &'static Words) -> String {
    let Some(visit) = session.visit() else {
        return words.share.forgotten.to_owned();
    };
    let (commands, branches) = (visit.commands(), visit.branches.len());
    let holds = (words.share.holds)(commands, branches, &moment(visit.now()));
    let off = session.cluster().rules_off;
    if off.is_empty() {
        return holds;
    }
    format!("{holds} {}", (words.rules.not_etcd)(&off.join(", ")))
}

/// Copies a text and says so, or says what to do instead.
async fn copied(text: &str, done: &str, words: &'static Words) -> String {
    if copy(text).await {
        return done.to_owned();
    }
    browser::select_id(FIELD);
    words.share.select.to_owned()
}

/// Makes the link, puts it into the address and on the clipboard.
async fn make(host: Host, shared: Shared, words: &'static Words) -> Made {
    let holds = holds(&shared.session, words);
    let payload = shared.text(&question(&host), Style::Short);
    let link = address_of(payload.map(String::into_bytes))
        .await
        .unwrap_or_default();
    let short = !link.is_empty() && link.len() <= MOST;
    let status = if short {
        browser::replace_address(&link);
        copied(&link, (words.share.copied)(!browser::framed()), words).await
    } else if address::shared().is_none() {
        words.share.local.to_owned()
    } else {
        String::new()
    };
    Made {
        shared: Some(shared),
        link,
        holds,
        status,
        count: 0,
    }
}

/// The button and the dialog behind it.
#[component]
pub fn Share(props: &Props) -> Html {
    let made = use_state_eq(Made::default);
    let (host, words) = (&props.host, props.words);
    let remake = {
        let (host, made) = (host.clone(), made.setter());
        Callback::from(move |shared: Shared| {
            let (host, made) = (host.clone(), made.clone());
            spawn_local(async move { made.set(make(host, shared, words).await) });
        })
    };
    let onclick = {
        let (host, made, remake) = (host.clone(), made.setter(), remake.clone());
        Callback::from(move |_: MouseEvent| {
            made.set(Made::default());
            remake.emit(Shared {
                session: Rc::new(host.read(Session::clone)),
                holds_files: false,
            });
        })
    };
    let title = words.share.share;
    html! {
        <>
            <button type="button" class="button" data-kind="quiet" data-shape="square"
                aria-haspopup="dialog"
                aria-label={title} aria-description="" {title} popovertarget={ID} {onclick}>
                { icon(Glyph::Share) }
            </button>
            <div class="map share" id={ID} popover="auto" role="dialog"
                aria-labelledby="share-title">
                <div class="map-head">
                    <h2 id="share-title">{ words.share.title }</h2>
                    <button type="button" class="button" popovertarget={ID}
                        popovertargetaction="hide">{ words.menu.close }</button>
                </div>
                <p>{ &made.holds }{ " " }{ length(made.link.len(), words) }</p>
                { field(host, &made, words) }
                if let Some(shared) = &made.shared {
                    if !made.link.is_empty() {
                        <ForClass host={host.clone()} {words} link={made.link.clone()}
                            remake={again(remake.clone(), shared)}
                            writes={said(&made).reform(|()| String::new())} />
                    }
                    { files::choice(shared, &remake, words) }
                    { script(shared, &made, words) }
                    { take::ways(shared, words, &said(&made)) }
                }
                <p role="status" aria-live="off">
                    { &made.status }<Aloud text={made.status.clone()} count={made.count} />
                </p>
            </div>
        </>
    }
}

/// Says something in the dialog.
fn said(made: &UseStateHandle<Made>) -> Callback<String> {
    let made = made.clone();
    Callback::from(move |status| {
        made.set(made.says(status));
    })
}

/// Makes the link of the same moment anew.
fn again(remake: Callback<Shared>, shared: &Shared) -> Callback<()> {
    let shared = shared.clone();
    remake.reform(move |()| shared.clone())
}

/// What there is to say about a link of so many characters.
fn length(characters: usize, words: &'static Words) -> String {
    let say = match characters {
        0 => return String::new(),
        count if count <= SAFE => words.share.length,
        count if count <= MOST => words.share.long,
        _ => words.share.too_long,
    };
    say(characters)
}

/// The link and the button that copies it, with the question as it is written by then.
fn field(host: &Host, made: &UseStateHandle<Made>, words: &'static Words) -> Html {
    let Some(shared) = made.shared.clone().filter(|_| !made.link.is_empty()) else {
        return Html::default();
    };
    if made.link.len() > MOST {
        return Html::default();
    }
    let (host, shown) = (host.clone(), made.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (host, shared, shown) = (host.clone(), shared.clone(), shown.clone());
        spawn_local(async move {
            let made = make(host, shared, words).await;
            shown.set(Made {
                count: shown.count + 1,
                ..made
            });
        });
    });
    html! {
        <div class="share-row">
            <input type="text" id={FIELD} class="field" readonly={true}
                aria-label={words.share.link} value={made.link.clone()} />
            <button type="button" class="button" data-kind="main" {onclick}>
                { words.share.copy }
            </button>
        </div>
    }
}

/// The visit as a script: to copy, or as a file.
fn script(shared: &Shared, made: &UseStateHandle<Made>, words: &'static Words) -> Html {
    let (copies, shown) = (shared.clone(), made.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let text = copies.script();
        let made = shown.clone();
        spawn_local(async move {
            let status = copied(&text, words.share.script_copied, words).await;
            made.set(made.says(status));
        });
    });
    let saves = shared.clone();
    let save = Callback::from(move |event: MouseEvent| {
        browser::save_text(&event, &saves.script());
    });
    html! {
        <div class="share-row">
            <button type="button" class="button" {onclick}>{ words.share.script }</button>
            <a class="button" href="#" download="etcdscope.txt" onclick={save}>
                { words.share.save }
            </a>
        </div>
    }
}
