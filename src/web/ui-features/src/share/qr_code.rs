//! The QR code of a link, which students can scan from a projector.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use ui_base::{
    components::Button,
    i18n::Strings,
    platform::work::{Worker, WorkerMessage, WorkerRequest},
};

/// The worker's response to a QR code request, with the link that was encoded.
#[derive(Clone, Debug, PartialEq)]
struct QrCode {
    link: String,
    response: WorkerMessage,
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct QrCodeProps {
    pub words: &'static Strings,
    pub link: String,
    /// Shows the code without the button.
    #[prop_or_default]
    pub is_open: bool,
}

/// A button that is replaced by the link's QR code when it is pressed.
#[component]
pub(crate) fn QrCodeButton(props: &QrCodeProps) -> Html {
    let strings = props.words.share();
    let is_requested = use_state_eq(|| props.is_open);
    match use_qr_code(&props.link, *is_requested) {
        None if props.is_open => Html::default(),
        None => html! {
            <Button onclick={move |_| is_requested.set(true)}>{ strings.qr_code }</Button>
        },
        Some(WorkerMessage::QrCode(side, path)) => render_qr_code(side, &path, props.words),
        Some(WorkerMessage::TooLong) => html! { <p>{ strings.qr_too_long }</p> },
        Some(_) => html! { <p>{ strings.qr_failed }</p> },
    }
}

/// Generates a QR code for `link` in a web worker once `is_requested` is set. Returns the worker's
/// response, or `None` until there is one for this link.
#[hook]
fn use_qr_code(link: &str, is_requested: bool) -> Option<WorkerMessage> {
    let qr_code = use_state_eq(|| None::<QrCode>);
    let worker = use_mut_ref(|| None::<Worker>);
    {
        let qr_code = qr_code.setter();
        use_effect_with(
            (link.to_owned(), is_requested),
            move |(link, is_requested)| {
                let encoded_link = link.clone();
                let on_message = Callback::from(move |response| {
                    let link = encoded_link.clone();
                    qr_code.set(Some(QrCode { link, response }));
                });
                let request = is_requested.then(|| WorkerRequest::DrawQrCode(link.clone()));
                worker.replace(request.and_then(|request| Worker::start(&request, on_message)));
            },
        );
    }
    let current = qr_code.as_ref().filter(|qr_code| qr_code.link == link);
    current.map(|current| current.response.clone())
}

/// Renders a QR code as SVG. It is black on white in every theme, with the four-module margin that
/// scanners need.
fn render_qr_code(side: u64, path: &str, strings: &Strings) -> Html {
    let total_side = side + 8;
    html! {
        <svg class="qr" role="img" aria-label={strings.share().qr_code}
            viewBox={format!("-4 -4 {total_side} {total_side}")} shape-rendering="crispEdges">
            <path fill="#fff" d={format!("M-4-4h{total_side}v{total_side}h-{total_side}z")} />
            <path fill="#000" d={path.to_owned()} />
        </svg>
    }
}
