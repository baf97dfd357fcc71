//! The Share button and its dialog, which has the link, a picture and the *Export* menu. Everything in
//! the dialog reflects the moment when it was opened.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    contents::render_contents,
    export_menu::ExportMenu,
    files,
    page::{PageJob, PageWriter},
    qr_code::QrCodeButton,
    shared_session::SharedSession,
    start::render_start_choice,
    view::SharedView,
};
use crate::{i18n::FeatureStrings as _, save_picture::PicturePreview, share_url};
use ui_base::{
    components::{Button, Dialog, Field, IconButton, Target, Variant},
    drawing::{formatting::format_clock_time, icon::Glyph},
    i18n::Strings,
    platform::{
        announce::Announcement,
        browser,
        clipboard::PendingCopy,
        route::{Route, Screen, history},
    },
};
use ui_cluster::i18n::ClusterStrings as _;
use ui_host::host::{Host, Session, StableHost};

/// The DOM ID of the dialog, which the Share button uses as its `popovertarget`.
pub(super) const ID: &str = "share";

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
    page_job: Option<PageJob>,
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
            page_job: None,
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
    /// Renders *Assign as homework*, if the screen can be assigned.
    pub render_assign_button: Callback<(), Html>,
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
pub(super) fn report_copy(
    is_copied: bool,
    success_message: &str,
    strings: &'static Strings,
) -> String {
    if is_copied {
        return success_message.to_owned();
    }
    browser::focus_and_select(LINK_FIELD_ID);
    strings.share().clipboard_blocked.to_owned()
}

/// Generates the link and returns the new dialog state.
async fn create_link(host: &Host, shared: SharedSession, strings: &'static Strings) -> DialogState {
    let link = shared.link(host).await.unwrap_or_default();
    let (page_summary, local_page) = (strings.share().page_summary, strings.share().local_page);
    let (is_page, url) = (shared.view.is_page(), shared.view.url(false));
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
        page_job: None,
    }
}

/// Copies the link, and returns the status message. With named shells, the link also goes into the
/// address bar, which otherwise names the screen.
async fn copy_link(state: &DialogState, pending: PendingCopy, strings: &'static Strings) -> String {
    let has_named_shells = |shared: &SharedSession| matches!(shared.view, SharedView::Playground(options) if options.has_one_endpoint);
    // Under `etcdscope-serve`, the link leads to another site.
    let is_in_address_bar = state.shared.as_ref().is_some_and(has_named_shells)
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
    let state = use_state_eq(DialogState::default);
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
        let view = props.view.clone();
        Callback::from(move |_: MouseEvent| {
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
    html! {
        <>
            { render_button(onclick, strings.share().share) }
            <Dialog id={ID} title={if is_page { strings.share().page_title } else { strings.share().title }} words={strings}>
                <div class="share">
                    if let Some(shared) = &state.shared { { render_link(props, shared, &state, &regenerate) } }
                </div>
                <div class="share__foot">
                    if let Some(shared) = &state.shared { { render_actions(props, shared, &state) } }
                    if let Some(job) = state.page_job.clone() {
                        <PageWriter host={StableHost(host.clone())} words={strings} {job} on_done={make_status_setter(&state)} />
                    }
                    <p role="status" aria-live="off">
                        { &state.status }<Announcement text={state.status.clone()} count={state.status_count} />
                    </p>
                </div>
            </Dialog>
        </>
    }
}

/// Renders the link, what it holds, and the picture.
fn render_link(
    props: &Props,
    shared: &SharedSession,
    state: &UseStateHandle<DialogState>,
    regenerate: &Callback<SharedSession>,
) -> Html {
    let (host, strings, link) = (&props.host, props.words, state.link.clone());
    let field = render_link_field(state, strings);
    // A puzzle does not show the user's own session.
    let picture = html! {
        if !matches!(props.view, SharedView::Page(Screen::Puzzle(_))) { <PicturePreview host={host.clone()} words={strings} dialog={ID} /> }
    };
    if shared.view.is_page() {
        return html! {
            <>
                <p>{ &state.summary }</p>{ render_contents(&state.contents, strings) }{ field }{ picture }
                if !link.is_empty() { <QrCodeButton words={strings} {link} /> }
            </>
        };
    }
    let is_usable = state.has_usable_link();
    let note = match share_url::is_local(&link) {
        true => strings.share().local,
        false if shared.is_from_start => strings.share().demo_note,
        false => strings.share().link_note,
    };
    html! {
        <>
            { render_start_choice(host, shared, regenerate, strings) }
            if is_usable { <p>{ note }</p> }
            { field }
            if !link.is_empty() { <QrCodeButton words={strings} link={link.clone()} /> }
            <div class="share__contents">
                { picture }
                <div class="stack">
                    <p class={is_usable.then_some("text-caption")}>{ &state.summary }{ " " }{ link_length_message(link.len(), strings) }</p>
                    { render_contents(&state.contents, strings) }
                    { render_branches_checkbox(shared, regenerate, strings) }
                    { files::render_embed_files_checkbox(shared, regenerate, strings) }
                    if is_usable {
                        <details>
                            <summary class="text-caption">{ strings.share().show_script }</summary>
                            <Field><textarea rows="6" readonly={true} lang="en" aria-label={strings.share().script_text} value={state.script.clone()} /></Field>
                        </details>
                    }
                </div>
            </div>
        </>
    }
}

/// Renders the *Export* menu, and *Assign as homework* for a lesson or a puzzle.
fn render_actions(
    props: &Props,
    shared: &SharedSession,
    state: &UseStateHandle<DialogState>,
) -> Html {
    let (screen, words) = (props.current_screen.emit(()), props.words);
    let menu = ExportMenu {
        shared,
        screen,
        words,
        on_status: make_status_setter(state),
        on_make_lesson: props.on_make_lesson.clone(),
        on_save_page: make_page_saver(&props.host, shared, state, words),
    };
    html! {
        <>
            if !shared.view.is_page() { { menu.render() } }
            { props.render_assign_button.emit(()) }
        </>
    }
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

fn make_page_saver(
    host: &Host,
    shared: &SharedSession,
    state: &UseStateHandle<DialogState>,
    words: &Strings,
) -> Callback<MouseEvent> {
    let (host, shared, state, language) = (
        host.clone(),
        shared.clone(),
        state.clone(),
        words.share().page_language,
    );
    Callback::from(move |_| {
        let (host, shared, state) = (host.clone(), shared.for_page(), state.clone());
        spawn_local(async move {
            let link = shared.link(&host).await;
            let job = PageJob {
                page: export::Page::new(&shared.included, language).into(),
                link: link.filter(|link| link.len() <= MAX_LINK_LENGTH),
            };
            state.set(DialogState {
                page_job: Some(job),
                ..state.with_status(String::new())
            });
        });
    })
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

/// Renders the link field and its Copy button.
fn render_link_field(state: &UseStateHandle<DialogState>, strings: &'static Strings) -> Html {
    if !state.has_usable_link() {
        return Html::default();
    }
    let dialog = state.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let (dialog, pending) = (dialog.clone(), PendingCopy::start());
        spawn_local(async move {
            let status = copy_link(&dialog, pending, strings).await;
            dialog.set(dialog.with_status(status));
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
