//! The Share button and its dialog, which offers the session as a link or a script. Everything in
//! the dialog reflects the moment when it was opened, although the simulation keeps running.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    class::{ClassroomOptions, QrCodeButton},
    downloads, files,
    lesson_links::render_lesson_links,
    view::SharedView,
};
use crate::{i18n::FeatureStrings as _, save_picture, share_url};
use session::{link::fragment, script::Style};
use ui_base::{
    components::{Button, Dialog, Field, IconButton, Tabs, Target, Variant},
    drawing::{formatting::format_clock_time, icon::Glyph},
    i18n::Strings,
    platform::{
        announce::Announcement,
        browser,
        clipboard::{self, PendingCopy},
        compression,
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

/// A copy of the session, taken when the Share dialog opened.
#[derive(Clone, Debug)]
pub(super) struct SharedSession {
    pub(super) session: Rc<Session>,
    /// Whether the link and the script include the contents of the session's external files.
    pub(super) embeds_files: bool,
    /// Whether they include the other branches, which hold the commands that the user rewound.
    pub(super) has_all_branches: bool,
    pub(super) view: SharedView,
    /// The lines of the script that reopen the comparison with an edited command.
    pub(super) edit: String,
}

impl PartialEq for SharedSession {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session)
            && (self.embeds_files, self.has_all_branches)
                == (other.embeds_files, other.has_all_branches)
    }
}

impl SharedSession {
    /// Returns the part of the session that the user chose to share.
    pub(super) fn included(&self) -> Rc<Session> {
        match self.has_all_branches {
            true => self.session.clone(),
            false => Rc::new(self.session.without_other_branches()),
        }
    }

    /// Returns the link, or `None` if there can be none.
    pub(super) async fn link(&self, question: &str) -> Option<String> {
        let url = self.view.url()?;
        if self.view.is_page() {
            return Some(url);
        }
        let script = self.serialize(question, Style::Short)?;
        // A script starts with its version, and ends with its hash.
        let script = script.replacen('\n', &format!("\n{}", self.edit), 1);
        Some(format!(
            "{url}#{}",
            fragment(&compression::deflate(script.as_bytes()).await?)
        ))
    }

    /// Serializes the session as a script in the given style. Returns `None` if the start of the
    /// session has been discarded.
    fn serialize(&self, selection: &str, style: Style) -> Option<String> {
        let mut saved = self.included().to_script()?.with_selection(selection);
        if self.embeds_files {
            saved = saved.with_files_inlined();
        }
        Some(saved.to_text(style))
    }

    fn readable_script(&self) -> String {
        let text = self.serialize("", Style::Readable);
        text.unwrap_or_else(|| self.included().script())
    }
}

/// The state of the Share dialog.
#[derive(Clone, Debug, Default, PartialEq)]
struct DialogState {
    /// The session being shared, or `None` until the dialog has opened and generated its link.
    shared: Option<SharedSession>,
    /// The URL to share, or an empty string if there is none.
    link: String,
    summary: String,
    /// The status message for the last action, such as "Link copied."
    status: String,
    /// Counts status updates, so that screen readers announce a repeated message again.
    status_count: u32,
}

impl DialogState {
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
        return strings.share().history_discarded.to_owned();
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

/// Generates the link and returns the new dialog state. A link that is short enough is copied to
/// the clipboard. With `Mode::Workbench` it also goes into the address bar, which otherwise names the screen.
async fn create_and_copy_link(
    host: Host,
    shared: SharedSession,
    pending: PendingCopy,
    strings: &'static Strings,
) -> DialogState {
    let (page_summary, local_page) = (strings.share().page_summary, strings.share().local_page);
    let summary = match shared.view {
        SharedView::Page(_) => match shared.view.url() {
            None => local_page.to_owned(),
            Some(url) if share_url::is_local(&url) => format!("{page_summary} {local_page}"),
            Some(_) => page_summary.to_owned(),
        },
        _ => summarize_session(&shared.included(), strings),
    };
    let link = shared.link(&link_question(&host)).await.unwrap_or_default();
    let is_usable = !link.is_empty() && link.len() <= MAX_LINK_LENGTH;
    let status = if is_usable {
        // Under `etcdscope-serve`, the link leads to another site.
        let is_in_address_bar =
            shared.view == SharedView::Workbench && link.starts_with(&Route::default().url());
        if is_in_address_bar {
            history::update(|_| Route::parse(&link));
        }
        report_copy(
            pending.finish(&link).await,
            (strings.share().copied)(is_in_address_bar && !browser::is_in_iframe()),
            strings,
        )
    } else if shared.view.url().is_none() && !shared.view.is_page() {
        strings.share().local.to_owned()
    } else {
        String::new()
    };
    DialogState {
        shared: Some(shared),
        link,
        summary,
        status,
        status_count: 0,
    }
}

/// The Share button, together with the dialog that it opens.
#[component]
pub fn ShareButton(props: &Props) -> Html {
    let (state, tab) = (use_state_eq(DialogState::default), use_state_eq(|| 0));
    let (host, strings) = (&props.host, props.words);
    let regenerate = {
        let (host, state) = (host.clone(), state.setter());
        Callback::from(move |shared: SharedSession| {
            let (host, state, pending) = (host.clone(), state.clone(), PendingCopy::start());
            spawn_local(async move {
                state.set(create_and_copy_link(host, shared, pending, strings).await);
            });
        })
    };
    let onclick = {
        let (host, state, regenerate) = (host.clone(), state.setter(), regenerate.clone());
        let (view, tab) = (props.view.clone(), tab.setter());
        Callback::from(move |_: MouseEvent| {
            tab.set(0);
            state.set(DialogState::default());
            regenerate.emit(SharedSession {
                session: Rc::new(host.read(Session::clone)),
                embeds_files: false,
                has_all_branches: false,
                view: view.clone(),
                edit: host.edit_for_script(),
            });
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
        return html! { <><p>{ &state.summary }</p>{ field }if !link.is_empty() { <QrCodeButton words={strings} {link} /> }</> };
    }
    let is_usable = (1..=MAX_LINK_LENGTH).contains(&link.len());
    let note = match share_url::is_local(&link) {
        true => strings.share().local,
        false => strings.share().link_note,
    };
    html! {
        <>
            if is_usable { <p>{ note }</p> }
            { field }
            <p class={is_usable.then_some("text-caption")}>{ &state.summary }{ " " }{ link_length_message(link.len(), strings) }</p>
            { render_contents_checkboxes(shared, regenerate, strings) }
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
    let others = shared.session.branch_names().len() - 1;
    let toggled = SharedSession {
        has_all_branches: !shared.has_all_branches,
        ..shared.clone()
    };
    let onchange = regenerate.reform(move |_: Event| toggled.clone());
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
    let Some(shared) = state.shared.clone().filter(|_| !state.link.is_empty()) else {
        return Html::default();
    };
    if state.link.len() > MAX_LINK_LENGTH {
        return Html::default();
    }
    let (host, dialog) = (host.clone(), state.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (host, shared, dialog) = (host.clone(), shared.clone(), dialog.clone());
        let pending = PendingCopy::start();
        spawn_local(async move {
            let state = create_and_copy_link(host, shared, pending, strings).await;
            dialog.set(DialogState {
                status_count: dialog.status_count + 1,
                ..state
            });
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
