//! *Save as a page*. It draws the page's moments out of sight, one after another, and `src/picture` converts each
//! drawing to SVG.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use export::Page;
use ui_base::{i18n::Strings, platform::browser};
use ui_cluster::cluster::{ClusterPicture, LessonOptions};
use ui_host::{PanelProps, follow::SharedSelection, host::StableHost};
use ui_store::store::Store;

pub(super) const FILE_NAME: &str = "session.html";

/// A page that is being saved.
#[derive(Clone, Debug)]
pub(super) struct PageJob {
    pub page: Rc<Page>,
    pub link: Option<String>,
}

impl PartialEq for PageJob {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.page, &other.page)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub job: PageJob,
    /// Receives the dialog's new status message.
    pub on_done: Callback<String>,
}

async fn capture(studio: &NodeRef) -> Option<String> {
    let promise = browser::call_method(
        &js_sys::global(),
        "etcdscopeCaptureMoment",
        studio.get()?.as_ref(),
    )?;
    browser::await_promise(promise).await?.as_string()
}

#[component]
pub(super) fn PageWriter(
    Props {
        host,
        words,
        job,
        on_done,
    }: &Props,
) -> Html {
    let (index, studio, strings) = (use_state(|| 0), use_node_ref(), words.share());
    let pictures: Rc<RefCell<Vec<String>>> = use_mut_ref(Vec::new);
    let moment = use_memo(*index, |index| host.0.for_display(job.page.moment(*index)));
    let (next, element, done, PageJob { page, link }) =
        (index.setter(), studio.clone(), on_done.clone(), job.clone());
    use_effect_with(*index, move |&index| {
        spawn_local(async move {
            let Some(picture) = capture(&element).await else {
                return done.emit(strings.page_failed.to_owned());
            };
            pictures.borrow_mut().push(picture);
            if index + 1 < page.picture_count() {
                return next.set(index + 1);
            }
            browser::download_text(
                FILE_NAME,
                &page.to_html(&pictures.borrow(), link.as_deref()),
            );
            done.emit((strings.offline_saved)(FILE_NAME));
        });
    });
    let pane = PanelProps {
        host: (*moment).clone(),
        words,
        follow: SharedSelection::default(),
    };
    html! {
        <>
            <p class="text-caption">{ (strings.drawing_page)(*index + 1, job.page.picture_count()) }</p>
            <div class="share__studio" ref={studio} inert=true aria-hidden="true">
                <div key={format!("store {}", *index)} class="panel picture" data-picture="store"><Store pane={pane.clone()} /></div>
                <div key={format!("cluster {}", *index)} class="panel picture" data-picture="cluster"><ClusterPicture {pane} staging={None::<LessonOptions>} /></div>
            </div>
        </>
    }
}
