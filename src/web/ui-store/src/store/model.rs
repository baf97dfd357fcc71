//! Reads the store for the diagram, with as many revisions as fit, and lays it out.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    ComparedStore, StoreContentProps,
    layout::{self, LayoutOptions, RowSize, StoreLayout},
    state::{DiagramState, find_row},
};
use crate::i18n::StoreStrings as _;
use playground_logic::{Subject, preview::Preview};
use session::{
    Session,
    model::{ModelQuery, StoreModel},
    play::{REVISIONS_SHOWN, highlighted_key},
    view::WatchStatus,
};
use ui_base::{drawing::geometry::Size, platform::browser};

/// The number of revisions that stay visible even if their values don't fit.
const MIN_REVISIONS: u64 = 2;

/// The inputs of the cached model, used to decide whether the handle's position needs a new one.
#[derive(Default)]
struct LastModel {
    columns: Vec<u64>,
    /// Whether it had to give a column to the revision that the user was reading at.
    was_pinned: bool,
    /// The number of times that the handle has made it outdated.
    generation: u32,
}

/// The models that were built from the present rows. Building one takes time linear in the number of
/// keys, so a renewal, a delivered event or a change of height only updates it.
#[derive(Default)]
struct ModelCache {
    /// The session's ID and `Session::store_rows_fingerprint`.
    stamp: (u32, u64),
    models: Vec<(ModelQuery, StoreModel)>,
}

impl ModelCache {
    /// Enough for the spans that are tried for one picture.
    const MODELS_MAX: usize = 8;

    fn read(&mut self, session: &Session, session_id: u32, query: &ModelQuery) -> StoreModel {
        let stamp = (session_id, session.store_rows_fingerprint(query.member));
        if std::mem::replace(&mut self.stamp, stamp) != stamp {
            self.models.clear();
        }
        if let Some((_, model)) = self.models.iter_mut().find(|(other, _)| other == query) {
            session.update_store_model(query.member, model);
            return model.clone();
        }
        let model = session.store_model(query);
        self.models.truncate(Self::MODELS_MAX - 1);
        self.models.insert(0, (query.clone(), model.clone()));
        model
    }
}

/// The picture shows only as many revisions as have room for their values.
/// Neither dragging within the range nor selecting reads the store again. With `preview`, the
/// model is that of the store after the previewed command.
#[hook]
pub(super) fn use_model_and_layout(
    props: &StoreContentProps,
    state: &DiagramState,
    selected: Option<&Subject>,
    size: Size,
    preview: Option<&Rc<Preview>>,
) -> (Rc<StoreModel>, Rc<StoreLayout>) {
    let (pane, step) = (&props.store.pane, props.store.presentation.as_ref());
    let (strings, span) = (pane.words.store(), layout::visible_revision_count(size.w));
    let highlighted = step
        .iter()
        .flat_map(|step| &step.highlighted)
        .filter_map(highlighted_key);
    let (compared, is_run) = (
        step.and_then(|step| step.compared.as_ref()),
        props.store.is_compared_run(),
    );
    let is_lesson = step.is_some() && !is_run;
    let span = if is_lesson {
        span.min(REVISIONS_SHOWN)
    } else {
        span
    };
    let mut query = ModelQuery::new(props.member, span);
    query.filter.clone_from(&state.filter);
    query.only_keys = compared.map_or_default(ComparedStore::only_keys);
    query.until = state.until;
    query.toggled.clone_from(&state.toggled_prefixes);
    query.pinned_keys = highlighted.chain(state.pinned.clone()).collect();
    let (last, cache) = (
        use_mut_ref(LastModel::default),
        use_mut_ref(ModelCache::default),
    );
    let generation = {
        let mut last = last.borrow_mut();
        last.generation += u32::from(
            state
                .read
                .map_or(last.was_pinned, |read| !last.columns.contains(&read)),
        );
        last.generation
    };
    let options = LayoutOptions {
        names_changed_fields: !is_lesson,
        row_size: choose_row_size(&props.store),
        has_elastic_rows: props.store.is_playground,
        sets_own_height: is_run,
        selected_row: None,
        // The reader of a post cannot select a row in a figure, or in the copy of a picture.
        widens_all_rows: browser::is_recording_figure()
            || browser::root_attribute("data-in-block").is_some(),
    };
    let omits_ended = step.is_some_and(|step| step.omits_ended);
    let fitted = use_memo(
        (
            query,
            props.store_stamp,
            generation,
            preview.map(Rc::as_ptr),
            size,
            options,
            strings.title,
            omits_ended,
        ),
        |(query, ..)| {
            let mut query = query.clone();
            query.pinned_revision = state.read;
            if let Some(preview) = preview {
                query.member = preview.after.best_informed_member();
            }
            loop {
                let mut view = match preview {
                    Some(preview) => preview.after.store_model(&query),
                    None => pane.host.read(|session| {
                        cache
                            .borrow_mut()
                            .read(session, props.store_stamp.0, &query)
                    }),
                };
                if let Some(compared) = compared {
                    compared.adapt(&mut view);
                }
                if omits_ended {
                    remove_ended(&mut view);
                }
                let layout = StoreLayout::new(&view, strings, size, options);
                let shown = view.columns.len() as u64;
                if layout.excess_revisions == 0 || shown <= MIN_REVISIONS {
                    let mut last = last.borrow_mut();
                    (last.columns, last.was_pinned) = (view.columns.clone(), state.read.is_some());
                    // Keeping the preview alive makes its address unique.
                    return (Rc::new(view), Rc::new(layout), preview.cloned());
                }
                // Keys that leave the range make room too, so approach the span in steps.
                query.span = (shown - layout.excess_revisions.div_ceil(2)).max(MIN_REVISIONS);
            }
        },
    );
    let (view, layout, _) = (*fitted).clone();
    let selected_row = selected
        .and_then(|subject| find_row(&view, subject))
        .map(|(index, _)| index);
    // Comparing the addresses is enough, because the memo below keeps the old model alive.
    let widened = use_memo((Rc::as_ptr(&view), selected_row), |_| match selected_row {
        Some(_) => (
            view.clone(),
            Rc::new(StoreLayout::new(
                &view,
                strings,
                size,
                LayoutOptions {
                    selected_row,
                    ..options
                },
            )),
        ),
        None => (view.clone(), layout),
    });
    (*widened).clone()
}

fn remove_ended(view: &mut StoreModel) {
    view.rows
        .retain(|row| row.values.last().is_none_or(|value| value.end.is_none()));
    view.activity
        .watches
        .retain(|lane| lane.status != WatchStatus::Ended);
    view.activity.has_recent_expiry = false;
}

fn choose_row_size(props: &super::StoreProps) -> RowSize {
    if props.is_playground || props.is_practice || props.is_compared_run() {
        RowSize::Compact
    } else if props.presentation.is_some() && !browser::is_presenting() {
        RowSize::Medium
    } else {
        RowSize::Large
    }
}
