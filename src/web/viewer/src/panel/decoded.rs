//! The values of a revealed Secret, decoded from base64.

use database::{Answer, Ask, DecodedValue};
use ui::i18n::Language;
use yew::prelude::*;

use super::{
    desk::{Desk, use_answer},
    pieces::CopyButton,
};
use crate::words::Word;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    /// The Secret's key.
    pub(super) of: String,
    pub(super) revision: u64,
}

/// Renders nothing if the value is not a Secret.
#[component]
pub(super) fn Decoded(props: &Props) -> Html {
    let language = props.language;
    let ask = Ask::Decoded {
        key: props.of.clone(),
        revision: props.revision,
    };
    let answer = use_answer(&props.desk, Some(ask));
    let rows = match answer.as_deref() {
        Some(Answer::Decoded { rows }) if !rows.is_empty() => rows,
        _ => return Html::default(),
    };
    let row = |value: &DecodedValue| {
        html! {
            <>
                <dt class="etcd-key">{ &value.name }</dt>
                <dd class="line">
                    <pre>{ &value.text }</pre>
                    // A copy of the escaped text would not be the value.
                    if value.is_binary {
                        <small>{ language.say(&Word::Binary) }</small>
                    } else {
                        <CopyButton {language} label={language.say(&Word::Copy)}
                            text={value.text.clone()} />
                    }
                </dd>
            </>
        }
    };
    html! {
        <section class="decoded" data-testid="decoded">
            <h4>{ language.say(&Word::Decoded) }</h4>
            <dl>{ for rows.iter().map(row) }</dl>
        </section>
    }
}
