//! The inspector (`style/inspector.css`): the details of the selected key, revision, prefix, lease,
//! watch or member, followed by the commands that act on it. The playground and the
//! store diagram of a lesson both show this one component.

mod actions;
mod explanations;
pub mod key;
mod lease;
mod listing;
mod member;
mod watch;

use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use playground_logic::Subject;
use session::{PaneData, Session};
use ui_base::{components::IconButton, drawing::icon::Glyph, i18n::Strings, platform::browser};
use ui_host::{PanelProps, use_panel_updates};

#[derive(Clone, PartialEq, Properties)]
pub struct InspectorProps {
    pub pane: PanelProps,
    pub subject: Subject,
    /// The member whose store is shown. The default is the one that knows the most.
    #[prop_or_default]
    pub member: Option<usize>,
    /// Selects another subject, or closes the inspector.
    pub on_select: Callback<Option<Subject>>,
    /// Whether to offer actions, if the session allows them.
    #[prop_or_default]
    pub has_actions: bool,
    /// Further details, which follow the subject's own.
    #[prop_or_default]
    pub children: Html,
}

/// What each kind of subject needs for rendering.
pub struct Context<'a> {
    pub session: &'a Session,
    pub member: usize,
    pub words: &'static Strings,
    pub on_select: &'a Callback<Option<Subject>>,
    /// Whether a revision can be selected. Its details include the command that wrote it, which a puzzle must not show.
    pub links_revisions: bool,
}

/// The parts of the inspector that depend on the kind of subject.
pub struct Details {
    pub name: String,
    /// The accessible name, if it says more than the kind and the name.
    pub label: Option<String>,
    pub body: Html,
}

impl Context<'_> {
    /// Returns a click handler that selects a subject. The pressed button may disappear, so the
    /// inspector takes the focus.
    fn select(&self, subject: Subject) -> Callback<MouseEvent> {
        self.on_select.reform(move |_| {
            browser::reveal_when_rendered(".subject:not(:focus-within)".to_owned());
            Some(subject.clone())
        })
    }

    /// Renders a list item that selects a subject, and has a name, a value and a note.
    fn render_row(
        &self,
        subject: Subject,
        [name, value, note]: [String; 3],
        is_current: bool,
    ) -> Html {
        html! {
            <li>
                <button type="button" class="subject__row" aria-current={is_current.then_some("true")} onclick={self.select(subject)}>
                    <span>{ name }</span><code title={value.clone()}>{ value }</code><small>{ note }</small>
                </button>
            </li>
        }
    }
}

fn render_list(title: &str, rows: Vec<Html>, note: Option<String>) -> Html {
    html! { <><h3>{ title }</h3><ul>{ for rows }</ul>{ note.map(|note| render_sentence(None, note)) }</> }
}

/// Renders a sentence, with a tone such as `caution` if it needs attention.
fn render_sentence(tone: Option<&'static str>, text: String) -> Html {
    html! { <p data-tone={tone}>{ text }</p> }
}

#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    // Clients and members change without any change to the store.
    let pane = &use_panel_updates(&props.pane, PaneData::Whole);
    let (subject, strings) = (&props.subject, pane.words.inspector());
    let member = props
        .member
        .unwrap_or_else(|| pane.host.read(Session::best_informed_member));
    // An action would answer a lesson's task or a challenge.
    let has_actions = props.has_actions
        && pane
            .host
            .read(|session| !session.is_guided() && session.task().is_none());
    let stamp = match subject {
        Subject::Key { .. } | Subject::Revision(_) | Subject::Prefix(_) => pane
            .host
            .read(|session| session.store_view_fingerprint(member)),
        _ => pane.host.read(Session::version) ^ pane.host.now().as_secs().rotate_left(24),
    };
    let stamp = (stamp, pane.host.session_id(), pane.host.input_count());
    let details = use_memo(
        (subject.clone(), member, stamp, pane.words.language),
        |_| {
            let jobs = ui_host::jobs::named_jobs(&pane.host, pane.words);
            pane.host.read(|session| {
                let context = Context {
                    session,
                    member,
                    words: pane.words,
                    on_select: &props.on_select,
                    links_revisions: has_actions,
                };
                match subject {
                    Subject::Key { key, revision } => (0, key::details(&context, key, *revision)),
                    Subject::Revision(revision) => {
                        (1, listing::revision_details(&context, *revision))
                    }
                    Subject::Line { .. } | Subject::Entry(..) => {
                        let trace = session.request_trace(&Subject::trace_target(Some(subject)));
                        let revision = trace.revision.unwrap_or_default();
                        (1, listing::revision_details(&context, revision))
                    }
                    Subject::Prefix(prefix) => (2, listing::prefix_details(&context, prefix)),
                    Subject::Lease(id) => (3, lease::details(&context, *id, &jobs, pane)),
                    Subject::Watch { .. } => (4, watch::details(&context, subject, &jobs)),
                    Subject::Member(index) => (5, member::details(&context, *index)),
                }
            })
        },
    );
    let (kind, details) = (strings.kinds[details.0], &details.1);
    let actions = actions::use_actions(props, member, stamp, has_actions);
    let on_close = props.on_select.reform(|_| {
        browser::reveal_when_rendered(".store-body[tabindex]".to_owned());
        None
    });
    html! {
        <section class="subject" tabindex="-1" data-testid="selection"
            aria-label={details.label.clone().unwrap_or_else(|| format!("{kind} {}", details.name))}>
            <div class="subject__head">
                <h2><span>{ kind }</span>{ " " }<code>{ &details.name }</code></h2>
                { actions.notation }
                <IconButton icon={Glyph::Cross} label={strings.close} onclick={on_close} />
            </div>
            <div class="subject__body" tabindex="0" role="group" aria-label={kind}>{ actions.program.unwrap_or_else(|| details.body.clone()) }{ props.children.clone() }</div>
            { actions.buttons }
        </section>
    }
}
