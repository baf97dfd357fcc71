//! The values of a revealed Secret, decoded from base64.

use database::{DecodedValue, Query, QueryResult};
use ui_base::i18n::Language;
use yew::prelude::*;

use super::{
    widgets::CopyButton,
    worker_client::{WorkerClient, use_query_answer},
};
use crate::strings::ViewerText;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    /// The etcd key of the Secret.
    pub(super) of: String,
    pub(super) revision: u64,
}

/// Shows a Secret's base64-decoded values. Renders nothing if the value is not a Secret.
#[component]
pub(super) fn DecodedSecret(props: &Props) -> Html {
    let language = props.language;
    let query = Query::Decoded {
        key: props.of.clone(),
        revision: props.revision,
    };
    let answer = use_query_answer(&props.desk, Some(query));
    let rows = match answer.as_deref() {
        Some(QueryResult::Decoded { rows }) if !rows.is_empty() => rows,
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
                        <small>{ language.localize(&ViewerText::Binary) }</small>
                    } else {
                        <CopyButton {language} label={language.localize(&ViewerText::Copy)}
                            text={value.text.clone()} />
                    }
                </dd>
            </>
        }
    };
    html! {
        <section class="decoded" data-testid="decoded">
            <h4>{ language.localize(&ViewerText::Decoded) }</h4>
            <dl>{ for rows.iter().map(row) }</dl>
        </section>
    }
}
