//! The result of checking a session's invariants, and its rendering.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::Seek;
use ui_base::{
    components::{Button, Size},
    drawing::formatting::format_seconds,
    i18n::Strings,
    platform::{
        announce::Announcement,
        work::{InvariantViolation, WorkerMessage},
    },
};
use ui_host::host::Host;
use units::Micros;

/// The latest result of checking a session's invariants.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum CheckResult {
    /// No check has finished yet.
    #[default]
    NotChecked,
    /// A check is running.
    Checking,
    /// No invariant was violated up to this virtual time.
    Passed(Micros),
    /// An invariant was violated.
    Violated(InvariantViolation),
    /// The session is too long to check.
    TooLong,
    /// The check couldn't run. The string is the reason, and may be empty.
    Failed(String),
    /// The session can't be replayed, because the start of its history has been discarded.
    HistoryDiscarded,
}

impl CheckResult {
    /// Converts a message from the worker into a check result.
    #[must_use]
    pub(super) fn from_message(message: WorkerMessage) -> Self {
        match message {
            WorkerMessage::Passed { time, .. } => Self::Passed(time),
            WorkerMessage::Violated(violation) => Self::Violated(violation),
            WorkerMessage::TooLong => Self::TooLong,
            WorkerMessage::Failed(reason) => Self::Failed(reason),
            WorkerMessage::Ready
            | WorkerMessage::InProgress(_)
            | WorkerMessage::Found(_)
            | WorkerMessage::NotFound(_)
            | WorkerMessage::QrCode(..)
            | WorkerMessage::LessonValidated(..)
            | WorkerMessage::LessonPreview(..)
            | WorkerMessage::Graded(_)
            | WorkerMessage::Measured(_) => Self::Checking,
        }
    }

    /// Returns the result as a localized sentence.
    pub(super) fn message(&self, strings: &'static Strings) -> String {
        let (symptom, strings) = (strings.checks().symptom, strings.rules());
        match self {
            Self::NotChecked => String::new(),
            Self::Checking => strings.checking.to_owned(),
            Self::Passed(at) => (strings.no_violations)(&format_seconds(*at)),
            Self::Violated(violation) => (strings.violation)(
                symptom(&violation.invariant),
                &format_seconds(violation.time),
            ),
            Self::TooLong => strings.too_long.to_owned(),
            Self::Failed(reason) => (strings.failed)(reason),
            Self::HistoryDiscarded => strings.history_discarded.to_owned(),
        }
    }
}

/// Renders a check result and, for a violation, a button that seeks to its time.
pub(super) fn render_check_result(
    result: &CheckResult,
    host: &Host,
    strings: &'static Strings,
) -> Html {
    let broken = matches!(result, CheckResult::Violated(_));
    let seek_button = match result {
        CheckResult::Violated(broken) => {
            let (host, to) = (host.clone(), broken.time);
            let onclick = Callback::from(move |_: MouseEvent| host.seek(Seek::To(to)));
            html! {
                <Button size={Size::Small} {onclick}>
                    { strings.rules().go_to_violation }
                </Button>
            }
        }
        _ => Html::default(),
    };
    let text = result.message(strings);
    html! {
        <span class="verdict" data-broken={broken.to_string()}>
            <span role="status" aria-live="off">{ &text }</span>
            // Announce only violations to screen readers.
            <Announcement first={true} text={if broken { text } else { String::new() }} />
            { seek_button }
        </span>
    }
}
