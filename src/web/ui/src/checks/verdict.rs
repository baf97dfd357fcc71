//! What the judge says of the visit, and when it is asked: while a rule is off, or by hand.

use yew::prelude::*;

use crate::{
    figures::moment,
    host::Host,
    i18n::Words,
    voice::Aloud,
    work::{Broken, WorkerMessage},
};
use session::Seek;
use units::Micros;

/// What the judge said last.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Verdict {
    /// Nothing yet.
    #[default]
    None,
    /// It is at work.
    Judging,
    /// Nothing is broken up to there.
    Kept(Micros),
    /// Something is.
    Broken(Broken),
    /// The visit is too long for it.
    TooLong,
    /// It could not work.
    Failed(String),
    /// The visit's beginning is forgotten.
    Forgotten,
}

impl Verdict {
    /// The same after what the worker told.
    #[must_use]
    pub(super) fn of(told: WorkerMessage) -> Self {
        match told {
            WorkerMessage::Kept { time, .. } => Self::Kept(time),
            WorkerMessage::Broken(broken) => Self::Broken(broken),
            WorkerMessage::TooLong => Self::TooLong,
            WorkerMessage::Failed(why) => Self::Failed(why),
            WorkerMessage::Ready
            | WorkerMessage::At(_)
            | WorkerMessage::Found(_)
            | WorkerMessage::Nothing(_)
            | WorkerMessage::Drawn(..)
            | WorkerMessage::Proven(..)
            | WorkerMessage::Measured(_) => Self::Judging,
        }
    }

    /// In a sentence.
    pub(super) fn text(&self, words: &'static Words) -> String {
        let (seen, words) = (words.checks.broken, &words.rules);
        match self {
            Self::None => String::new(),
            Self::Judging => words.judging.to_owned(),
            Self::Kept(at) => (words.kept)(&moment(*at)),
            Self::Broken(broken) => (words.broken)(seen(&broken.property), &moment(broken.time)),
            Self::TooLong => words.too_long.to_owned(),
            Self::Failed(why) => (words.failed)(why),
            Self::Forgotten => words.forgotten.to_owned(),
        }
    }
}

/// The verdict, and the way to the moment when something broke.
pub(super) fn verdict(verdict: &Verdict, host: &Host, words: &'static Words) -> Html {
    let broken = matches!(verdict, Verdict::Broken(_));
    let look = match verdict {
        Verdict::Broken(broken) => {
            let (host, to) = (host.clone(), broken.time);
            let onclick = Callback::from(move |_: MouseEvent| host.seek(Seek::To(to)));
            html! {
                <button type="button" class="button" data-kind="small" {onclick}>
                    { words.rules.look }
                </button>
            }
        }
        _ => Html::default(),
    };
    let text = verdict.text(words);
    html! {
        <span class="verdict" data-broken={broken.to_string()}>
            <span role="status" aria-live="off">{ &text }</span>
            // That all is well, is no news.
            <Aloud first={true} text={if broken { text } else { String::new() }} />
            { look }
        </span>
    }
}
