//! The Share button and its dialog, which offers the session as a link or a script. Everything in
//! the dialog reflects the moment when it was opened, although the simulation keeps running.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    class::{ClassroomOptions, QrCodeButton},
    contents::render_contents,
    downloads, files,
    lesson_links::render_lesson_links,
    shared_session::SharedSession,
    view::SharedView,
};
use crate::{i18n::FeatureStrings as _, save_picture, share_url};
use ui_base::{
    components::{Button, Dialog, Field, IconButton, Tabs, Target, Variant},
    drawing::{formatting::format_clock_time, icon::Glyph},
    i18n::Strings,
    platform::{
        announce::Announcement,
        browser,
        clipboard::{self, PendingCopy},
        route::{Route, Screen, history},
    },
};
use ui_cluster::i18n::ClusterStrings as _;
use ui_host::host::{Host, Session, links::link_question};

/// The DOM ID of the dialog, which the Share button uses as its `popovertarget`.
const ID: &str = "share";

/// The DOM ID of the text field that shows the link.
const LINK_FIELD_ID: &str = "share-link";

/// The longest link, in characters, that is shared without a warning. Some chat apps truncate
/// longer links.
const SAFE_LINK_LENGTH: usize = 2_000;

/// The maximum number of characters in a link. Too many services reject longer ones.
pub(super) const MAX_LINK_LENGTH: usize = 16_000;

/// The state of the Share dialog.
#[derive(Clone, Debug, Default, PartialEq)]
struct DialogState {
    /// The session being shared, or `None` until the dialog has opened and generated its link.
    shared: Option<SharedSession>,
    /// The URL to share, or an empty string if there is none.
    link: String,
    summary: String,
    /// What the link holds that the screen may not show.
    contents: Vec<String>,
    /// The script in the link, for the user to read. Empty if there is no usable link to a session.
    script: AttrValue,
    /// The status message for the last action, such as "Link copied."
    status: String,
    /// Counts status updates, so that screen readers announce a repeated message again.
    status_count: u32,
}

impl DialogState {
    /// Whether there is a link that is short enough to paste. A lecture has its own limit, because it has no script.
    fn has_usable_link(&self) -> bool {
        let is_page = self
            .shared
            .as_ref()
            .is_some_and(|shared| shared.view.is_page());
        !self.link.is_empty() && (is_page || self.link.len() <= MAX_LINK_LENGTH)
    }

    /// Returns a copy of the state with a new status message.
    fn with_status(&self, status: String) -> Self {
        Self {
            status,
            status_count: self.status_count + 1,
            ..self.clone()
        }
    }
}

/// The properties of the Share button.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Strings,
    pub view: SharedView,
    /// Returns the screen, which changes with a lesson's step while `view` does not.
    pub current_screen: Callback<(), Screen>,
    /// Opens the lesson editor with a draft of this session.
    pub on_make_lesson: Callback<MouseEvent>,
}

/// Summarizes a session for the dialog: the number of commands and branches, the current time, and
/// any disabled rules.
fn summarize_session(session: &Session, strings: &'static Strings) -> String {
    let Some(script) = session.to_script() else {
        return String::new();
    };
    let (commands, branches) = (script.command_count(), script.branches.len());
    let summary = (strings.share().summary)(
        commands,
        branches,
        &format_clock_time(script.playhead_time()),
    );
    let disabled_rules = session.cluster().rules_off;
    if disabled_rules.is_empty() {
        return summary;
    }
    format!(
        "{summary} {}",
        (strings.rules().not_etcd)(&disabled_rules.join(", "))
    )
}

/// Returns `success_message` if the text was copied. Otherwise, selects the link field and returns
/// instructions for copying manually.
fn report_copy(is_copied: bool, success_message: &str, strings: &'static Strings) -> String {
    if is_copied {
        return success_message.to_owned();
    }
    browser::focus_and_select(LINK_FIELD_ID);
    strings.share().clipboard_blocked.to_owned()
}

/// Generates the link and returns the new dialog state.
async fn create_link(host: &Host, shared: SharedSession, strings: &'static Strings) -> DialogState {
    let link = shared
        .link(host, &link_question(host))
        .await
        .unwrap_or_default();
    let (page_summary, local_page) = (strings.share().page_summary, strings.share().local_page);
    let (is_page, url) = (shared.view.is_page(), shared.view.url());
    let summary = match &url {
        _ if !is_page => summarize_session(&shared.included, strings),
        None => local_page.to_owned(),
        Some(_) if link.is_empty() => strings.lecture().no_link.to_owned(),
        Some(url) if share_url::is_local(url) => format!("{page_summary} {local_page}"),
        Some(_) => page_summary.to_owned(),
    };
    let has_script = !is_page && (1..=MAX_LINK_LENGTH).contains(&link.len());
    DialogState {
        contents: shared.contents(strings),
        script: if has_script {
            shared.readable_script().into()
        } else {
            AttrValue::default()
        },
        status: if url.is_none() && !is_page {
            strings.share().local.to_owned()
        } else {
            String::new()
        },
        shared: Some(shared),
        link,
        summary,
        status_count: 0,
    }
}

/// Copies the link, and returns the status message. With `Mode::Workbench` the link also goes into the
/// address bar, which otherwise names the screen.
async fn copy_link(state: &DialogState, pending: PendingCopy, strings: &'static Strings) -> String {
    let is_workbench = |shared: &SharedSession| shared.view == SharedView::Workbench;
    // Under `etcdscope-serve`, the link leads to another site.
    let is_in_address_bar = state.shared.as_ref().is_some_and(is_workbench)
        && state.link.starts_with(&Route::default().url());
    if is_in_address_bar {
        history::update(|_| Route::parse(&state.link));
    }
    report_copy(
        pending.finish(&state.link).await,
        (strings.share().copied)(is_in_address_bar && !browser::is_in_iframe()),
        strings,
    )
}

/// The Share button, together with the dialog that it opens.
#[component]
pub fn ShareButton(props: &Props) -> Html {
    let (state, tab) = (use_state_eq(DialogState::default), use_state_eq(|| 0));
    let (host, strings) = (&props.host, props.words);
    let regenerate = {
        let (host, state) = (host.clone(), state.setter());
        Callback::from(move |shared: SharedSession| {
            let (host, state) = (host.clone(), state.clone());
            spawn_local(async move { state.set(create_link(&host, shared, strings).await) });
        })
    };
    let onclick = {
        let (host, state, regenerate) = (host.clone(), state.setter(), regenerate.clone());
        let (view, tab) = (props.view.clone(), tab.setter());
        Callback::from(move |_: MouseEvent| {
            tab.set(0);
            state.set(DialogState::default());
            regenerate.emit(SharedSession::new(
                &host,
                view.clone(),
                host.edit_for_script() + &host.scene_for_script(),
            ));
        })
    };
    let is_page = state
        .shared
        .as_ref()
        .is_some_and(|shared| shared.view.is_page());
    let shared = state.shared.as_ref();
    let contents = [
        Some(render_link_tab(props, &state, &regenerate)),
        shared.and_then(|_| render_picture_tab(props)),
        shared
            .filter(|_| !is_page)
            .map(|shared| render_files_tab(shared, &state, &regenerate, strings)),
        shared
            .filter(|_| !is_page)
            .and_then(|_| render_lesson_tab(props, &state)),
    ];
    let (options, contents): (Vec<String>, Vec<Html>) =
        (strings.share().tabs.into_iter().zip(contents))
            .filter_map(|(name, content)| Some((name.to_owned(), content?)))
            .unzip();
    let selected = (*tab).min(options.len() - 1);
    let onselect = {
        let on_status = make_status_setter(&state);
        move |index| {
            on_status.emit(String::new());
            tab.set(index);
        }
    };
    html! {
        <>
            { render_button(onclick, strings.share().share) }
            <Dialog id={ID} title={if is_page { strings.share().page_title } else { strings.share().title }} words={strings}>
                <Tabs label={strings.share().tab_list} {options} {selected} {onselect} />
                <div class="share stack" role="tabpanel">{ contents[selected].clone() }</div>
                <p role="status" aria-live="off">
                    { &state.status }<Announcement text={state.status.clone()} count={state.status_count} />
                </p>
            </Dialog>
        </>
    }
}

fn render_link_tab(
    props: &Props,
    state: &UseStateHandle<DialogState>,
    regenerate: &Callback<SharedSession>,
) -> Html {
    let (host, strings, link) = (&props.host, props.words, state.link.clone());
    let Some(shared) = &state.shared else {
        return Html::default();
    };
    let field = render_link_field(host, state, strings);
    if shared.view.is_page() {
        return html! { <><p>{ &state.summary }</p>{ render_contents(&state.contents, strings) }{ field }if !link.is_empty() { <QrCodeButton words={strings} {link} /> }</> };
    }
    let is_usable = state.has_usable_link();
    let note = match share_url::is_local(&link) {
        true => strings.share().local,
        false => strings.share().link_note,
    };
    html! {
        <>
            if is_usable { <p>{ note }</p> }
            { field }
            <p class={is_usable.then_some("text-caption")}>{ &state.summary }{ " " }{ link_length_message(link.len(), strings) }</p>
            { render_contents(&state.contents, strings) }
            { render_contents_checkboxes(shared, regenerate, strings) }
            if is_usable {
                <details>
                    <summary class="text-caption">{ strings.share().show_script }</summary>
                    <Field><textarea rows="6" readonly={true} lang="en" aria-label={strings.share().script_text} value={state.script.clone()} /></Field>
                </details>
            }
            if !link.is_empty() {
                <ClassroomOptions host={host.clone()} words={strings} {link}
                    remake={make_link_refresh_callback(regenerate.clone(), shared)}
                    writes={make_status_setter(state).reform(|()| String::new())} />
            }
        </>
    }
}

/// Returns `None` for a puzzle, which does not show the user's own session.
fn render_picture_tab(props: &Props) -> Option<Html> {
    let strings = props.words;
    (!matches!(props.view, SharedView::Page(Screen::Puzzle(_)))).then(|| html! {
        <>
            <p>{ strings.share().picture_note }</p>
            <Button target={Target::Close(ID)} onclick={save_picture::open_dialog_handler(&props.host)}>{ strings.menu.save_picture }</Button>
            <p>{ ui_base::manual::link("embedding.md", strings.menu.embedding_guide, strings) }</p>
        </>
    })
}

fn render_files_tab(
    shared: &SharedSession,
    state: &UseStateHandle<DialogState>,
    regenerate: &Callback<SharedSession>,
    strings: &'static Strings,
) -> Html {
    html! {
        <>
            <p>{ strings.share().script_note }</p>
            { render_contents(&state.contents, strings) }
            { render_contents_checkboxes(shared, regenerate, strings) }
            { render_script_buttons(shared, state, strings) }
            { downloads::render_export_links(shared, strings, &make_status_setter(state)) }
        </>
    }
}

/// Returns `None` unless a lesson of the course is open, or the playground has commands to make one from.
fn render_lesson_tab(props: &Props, state: &UseStateHandle<DialogState>) -> Option<Html> {
    let (screen, strings) = (props.current_screen.emit(()), props.words);
    if screen != Screen::Playground {
        return render_lesson_links(screen, &make_status_setter(state), strings);
    }
    (props.host.input_count() > 0).then(|| html! {
        <>
            <p>{ strings.share().make_lesson_note }</p>
            <Button target={Target::Close(ID)} onclick={props.on_make_lesson.clone()}>{ strings.editor().from_session }</Button>
        </>
    })
}

/// Renders the checkboxes that decide what the link and the script contain.
fn render_contents_checkboxes(
    shared: &SharedSession,
    regenerate: &Callback<SharedSession>,
    strings: &'static Strings,
) -> Html {
    html! { <>{ render_branches_checkbox(shared, regenerate, strings) }{ files::render_embed_files_checkbox(shared, regenerate, strings) }</> }
}

fn render_button(onclick: Callback<MouseEvent>, title: &'static str) -> Html {
    html! {
        <>
            <span class="desktop-only">
                <Button icon={Glyph::Share} target={Target::Dialog(ID)} onclick={onclick.clone()}>{ title }</Button>
            </span>
            <span class="phone-only"><IconButton icon={Glyph::Share} label={title} target={Target::Dialog(ID)} {onclick} /></span>
        </>
    }
}

fn render_branches_checkbox(
    shared: &SharedSession,
    regenerate: &Callback<SharedSession>,
    strings: &'static Strings,
) -> Option<Html> {
    let (others, current) = (shared.other_branch_count(), shared.clone());
    let onchange =
        regenerate.reform(move |_: Event| current.with_all_branches(!current.has_all_branches));
    (others > 0).then(|| {
        html! {
            <label class="inline">
                <input type="checkbox" checked={shared.has_all_branches} {onchange} />
                { (strings.share().other_branches)(others) }
            </label>
        }
    })
}

/// Returns a callback that sets the dialog's status message.
fn make_status_setter(state: &UseStateHandle<DialogState>) -> Callback<String> {
    let state = state.clone();
    Callback::from(move |status| {
        state.set(state.with_status(status));
    })
}

/// Returns a callback that regenerates the link from the same copy of the session.
fn make_link_refresh_callback(
    regenerate: Callback<SharedSession>,
    shared: &SharedSession,
) -> Callback<()> {
    let shared = shared.clone();
    regenerate.reform(move |()| shared.clone())
}

/// Returns the message about a link's length, with a warning if the link is long. Returns an empty
/// string for a length of 0.
fn link_length_message(characters: usize, strings: &'static Strings) -> String {
    let format_message = match characters {
        0 => return String::new(),
        count if count <= SAFE_LINK_LENGTH => strings.share().length,
        count if count <= MAX_LINK_LENGTH => strings.share().long,
        _ => strings.share().too_long,
    };
    format_message(characters)
}

/// Renders the link field and its Copy button. The button regenerates the link, so that the copy
/// includes the latest question.
fn render_link_field(
    host: &Host,
    state: &UseStateHandle<DialogState>,
    strings: &'static Strings,
) -> Html {
    let Some(shared) = state.shared.clone().filter(|_| state.has_usable_link()) else {
        return Html::default();
    };
    let (host, dialog) = (host.clone(), state.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (host, shared, dialog) = (host.clone(), shared.clone(), dialog.clone());
        let pending = PendingCopy::start();
        spawn_local(async move {
            let mut state = create_link(&host, shared, strings).await;
            if state.has_usable_link() {
                state.status = copy_link(&state, pending, strings).await;
            }
            state.status_count = dialog.status_count + 1;
            dialog.set(state);
        });
    });
    html! {
        <div class="inline inline--wrap">
            <Field>
                <input type="text" id={LINK_FIELD_ID} readonly={true}
                    aria-label={strings.share().link} value={state.link.clone()} />
            </Field>
            <Button variant={Variant::Primary} {onclick}>
                { strings.share().copy }
            </Button>
        </div>
    }
}

/// Renders the buttons that copy the session as a script or save it to a file.
fn render_script_buttons(
    shared: &SharedSession,
    state: &UseStateHandle<DialogState>,
    strings: &'static Strings,
) -> Html {
    let (to_copy, dialog) = (shared.clone(), state.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let state = dialog.clone();
        clipboard::copy(to_copy.readable_script(), move |is_copied| {
            let status = report_copy(is_copied, strings.share().script_copied, strings);
            state.set(state.with_status(status));
        });
    });
    let to_save = shared.clone();
    let save = Callback::from(move |event: MouseEvent| {
        browser::download_text_on_click(&event, &to_save.readable_script());
    });
    html! {
        <div class="inline inline--wrap">
            <Button {onclick}>{ strings.share().script }</Button>
            <Button target={Target::generated_file("etcdscope.txt")} onclick={save}>
                { strings.share().save }
            </Button>
        </div>
    }
}
