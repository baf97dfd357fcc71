//! The look into the future: when it is offered, the simulation behind it, and its sentence.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use bytes::Bytes;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{StoreDiagram, controls::StateHandle};
use playground_logic::{
    forecast::{Forecast, HORIZON_SECS, Outlook},
    preview::Effect,
};
use session::Session;
use ui_base::{drawing::svg, labels, platform::browser};
use ui_host::host::Host;
use units::{LeaseId, Micros};

/// The wall-clock time that one slice of the simulation may take, which leaves most of a frame free.
const SLICE_MS: f64 = 6.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Future {
    pub seconds: u64,
    /// `None` until the simulation has got that far.
    pub outlook: Option<Rc<Outlook>>,
    /// The label of the first lease that ends.
    first_letter: String,
}

/// A copy cannot know what external clients will do, and the partial modules lack the code. Help
/// must not answer an exercise.
pub(super) fn is_offered(host: &Host) -> bool {
    !browser::is_partly_loaded()
        && !host.serves_external_clients()
        && host.read(|session| {
            !session.is_in_past() && !session.is_guided() && session.task().is_none()
        })
}

/// Identifies the present that a forecast starts from.
fn present(host: &Host) -> (u32, usize, u32, Micros) {
    (
        host.session_id(),
        host.input_count(),
        host.navigation_count(),
        host.now(),
    )
}

/// Simulates in slices until the forecast reaches `seconds`, or the returned flag is set.
fn spawn_simulation(
    forecast: Rc<RefCell<Forecast>>,
    seconds: u64,
    redraw: UseForceUpdateHandle,
) -> Rc<Cell<bool>> {
    let canceled = Rc::new(Cell::new(false));
    let is_canceled = canceled.clone();
    spawn_local(async move {
        while !is_canceled.get() {
            let deadline = browser::wall_ms() + SLICE_MS;
            while browser::wall_ms() < deadline {
                let mut forecast = forecast.borrow_mut();
                if forecast.reached() >= seconds || !forecast.advance() {
                    drop(forecast);
                    return redraw.force_update();
                }
            }
            browser::sleep_ms(0).await;
        }
    });
    canceled
}

/// Returns the future that is `ahead` seconds away. The clock waits meanwhile. The look ends when the
/// present changes, because the forecast then no longer holds.
#[hook]
pub(super) fn use_future(
    host: &Host,
    handle: &StateHandle,
    ahead: Option<u64>,
    is_offered: bool,
) -> Option<Future> {
    let is_looking = ahead.is_some() && is_offered;
    let started = use_memo(is_looking, |is_looking| {
        is_looking.then(|| {
            // The clock must not move after the copy, so this cannot wait for an effect.
            host.set_looking_ahead(true);
            (
                present(host),
                Rc::new(RefCell::new(host.read(Forecast::new))),
            )
        })
    });
    let forecast = (*started)
        .as_ref()
        .filter(|(at, _)| *at == present(host))
        .map(|(_, forecast)| forecast.clone());
    let clock_host = host.clone();
    use_effect_with(is_looking, move |&is_looking| {
        if is_looking {
            clock_host.notify_changed();
        }
        move || {
            if is_looking {
                clock_host.set_looking_ahead(false);
                clock_host.notify_changed();
            }
        }
    });
    let (simulated, handle) = (forecast.clone(), handle.clone());
    use_effect_with((ahead, forecast.is_some()), move |&(ahead, _)| {
        let canceled = match (ahead, simulated) {
            (Some(seconds), Some(forecast)) => {
                let is_behind = forecast.borrow().reached() < seconds;
                is_behind.then(|| spawn_simulation(forecast, seconds, handle.redraw.clone()))
            }
            (Some(_), None) => {
                handle.update(|state| state.ahead = None);
                None
            }
            (None, _) => None,
        };
        move || _ = canceled.map(|canceled| canceled.set(true))
    });
    let id = forecast
        .as_ref()
        .zip(ahead)
        .and_then(|(forecast, seconds)| forecast.borrow().outlook_id(seconds));
    let outlook = use_memo(id, |_| {
        Some(Rc::new(forecast.as_ref()?.borrow().outlook(ahead?)?))
    });
    let first = outlook
        .iter()
        .flat_map(|outlook| &outlook.ended_leases)
        .next();
    let first_letter = first.map_or_else(String::new, |lease| {
        host.read(|session: &Session| session.lease_letter(*lease))
    });
    forecast.and(ahead).map(|seconds| Future {
        seconds,
        outlook: (*outlook).clone(),
        first_letter,
    })
}

impl StoreDiagram<'_> {
    fn outlook(&self) -> Option<&Outlook> {
        self.future?.outlook.as_deref()
    }

    /// Returns the keys that will expire, or that the previewed command deletes, in key order.
    fn gone_keys(&self) -> &[Bytes] {
        match self.preview {
            Some(preview) if preview.written.is_empty() => &preview.deleted,
            _ => self.outlook().map_or(&[], |outlook| &outlook.gone_keys),
        }
    }

    pub(super) fn will_be_gone(&self, key: &Bytes) -> bool {
        self.gone_keys().binary_search(key).is_ok()
    }

    /// Returns the number of keys with this prefix that will be gone.
    pub(super) fn count_gone(&self, prefix: &Bytes) -> usize {
        let gone = self.gone_keys();
        gone[gone.partition_point(|key| key < prefix)..]
            .partition_point(|key| key.starts_with(prefix))
    }

    pub(super) fn will_have_ended(&self, lease: LeaseId) -> bool {
        self.outlook()
            .is_some_and(|outlook| outlook.ended_leases.contains(&lease))
            || self.previewed_effect() == Some(&Effect::Revoke(lease))
    }

    pub(super) fn future_x(&self) -> Option<f64> {
        let (future, scale) = self.future.zip(self.layout.scale)?;
        Some(scale.left + scale.bar_length(Micros::from_secs(future.seconds)))
    }

    pub(super) fn render_future_line(&self) -> Option<Html> {
        Some(svg::vertical_line(
            "store-future-line",
            self.future_x()?,
            0.0,
            self.layout.size.h,
        ))
    }

    pub(super) fn format_ahead(&self, future: &Future) -> String {
        match future.seconds {
            // Minutes would round the time down.
            seconds if seconds % 60 > 0 => format!("{seconds} {}", self.strings.units[0]),
            seconds => labels::format_duration(Micros::from_secs(seconds), self.strings.units),
        }
    }

    pub(super) fn describe_future(&self, future: &Future) -> String {
        let (strings, time) = (self.strings, self.format_ahead(future));
        let Some(outlook) = &future.outlook else {
            return (strings.simulating)(&time);
        };
        let mut text = (strings.will_expire)(
            &time,
            outlook.gone_keys.len(),
            outlook.ended_leases.len(),
            &future.first_letter,
        );
        text.extend(
            (outlook.written_keys > 0).then(|| (strings.will_be_written)(outlook.written_keys)),
        );
        text.extend((!outlook.has_quorum).then_some(strings.will_lack_quorum));
        text.extend((future.seconds == HORIZON_SECS).then_some(strings.horizon));
        text
    }
}
