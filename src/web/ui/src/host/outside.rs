//! Programs outside at the members of the visit that shows: what they ask, and what they are told.
//!
//! The wall's time comes with what they say, for a page in the background draws no frames. Where
//! the visit changes, or goes back in time, their connections end.

use std::cell::{Cell, RefCell};

use ports::{Ask, Standing, Tell, named, news, printed};
use wasm_bindgen_futures::spawn_local;

use super::{Action, Host, Session, drive::micros_of};
use crate::browser;
use gateway::grpc::{Down, Status};
use session::{
    Outside, Ticket,
    commands::{ClockCommand, parse_clock},
};
use units::{LeaseId, Micros};

/// The shell that their lines run in.
const SHELL: &str = "control";

/// Who listens for programs outside.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Listener {
    /// This page was not served for them.
    #[default]
    None,
    /// The program that served it has gone.
    Gone,
    /// It passes everything on to another page.
    Elsewhere,
    /// It passes everything on to this one.
    Here,
}

/// What a visit is soon too long for. Programs outside ask a thousand times a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outgrown {
    #[default]
    Nothing,
    Link,
    /// What the browser keeps.
    Browser,
}

/// What there is to say about the programs outside.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Programs {
    pub listener: Listener,
    /// What stands with time, if somebody is connected.
    pub stands: Option<Standstill>,
    /// Their connections ended because time was turned back.
    pub cut: bool,
    /// What the visit is soon too long for, until somebody has read it.
    pub outgrown: Outgrown,
}

/// What programs outside wait for while time stands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Standstill {
    /// Calls without an answer.
    pub calls: usize,
    /// The lease that its program gives up first, and in how many seconds.
    pub given_up: Option<(LeaseId, u64)>,
}

/// Which visit shows, which of its branches, and whether its past does.
type Shown = (u32, String, bool);

#[derive(Default)]
pub(super) struct Outsiders {
    listener: Cell<Listener>,
    connected: Cell<usize>,
    shown: RefCell<Shown>,
    /// How often connections had to end.
    ended: Cell<u32>,
    cut: Cell<bool>,
    /// Which visit outgrows what, and whether that was read.
    outgrown: Cell<(u32, Outgrown, bool)>,
    /// How the members are, as was told.
    known: RefCell<Vec<Standing>>,
    /// Lines that run, by the numbers of their answers.
    lines: RefCell<Vec<(Ticket, u64)>>,
    /// The numbers of lines for which a span has passed.
    passed: RefCell<Vec<u64>>,
    /// Wall time since when the clock stands, and the second that shows.
    stands_ms: Cell<Option<f64>>,
    second: Cell<u64>,
}

impl Host {
    /// Somebody listens for programs outside, or has ended.
    pub(crate) fn listens(&self, listener: Listener) {
        let own = &self.inner.outsiders;
        // One that is gone is looked for again and again.
        if own.listener.replace(listener) == listener {
            return;
        }
        own.known.borrow_mut().clear();
        own.lines.borrow_mut().clear();
        self.connected(0);
        self.end_calls();
        self.changed();
    }

    /// Whether there may be something to say about programs outside: on most pages there never is.
    pub fn speaks_of_programs(&self) -> bool {
        let own = &self.inner.outsiders;
        own.listener.get() != Listener::None || own.outgrown.get().1 == Outgrown::Browser
    }

    /// What there is to say about them.
    pub fn programs_outside(&self) -> Programs {
        let own = &self.inner.outsiders;
        let stands = own.stands_ms.get();
        let stands = stands.filter(|_| own.connected.get() > 0 && !self.read(Session::past));
        Programs {
            listener: own.listener.get(),
            stands: stands.map(|since_ms| Standstill {
                calls: self.read(Session::awaited_outside),
                given_up: self.given_up(browser::wall_ms() - since_ms),
            }),
            cut: own.cut.get(),
            outgrown: match own.outgrown.get() {
                (visit, outgrown, false) if visit == self.visit() => outgrown,
                _ => Outgrown::Nothing,
            },
        }
    }

    /// The lease whose program gives it up first, for it hears nothing while time stands.
    fn given_up(&self, stood_ms: f64) -> Option<(LeaseId, u64)> {
        let stood = Micros(micros_of(stood_ms));
        let (now, leases) = (self.now(), self.read(Session::leases).leases);
        let kept = leases.iter().filter(|lease| lease.kept_alive);
        let left = kept.filter_map(|lease| Some((lease.expires?.since(now), lease.id)));
        let (left, lease) = left.min()?;
        Some((lease, left.since(stood).as_secs()))
    }

    /// Does what they ask, after the time that has passed, and tells what is new. Where nobody
    /// asks, time has only the page's own frames.
    pub(crate) fn serve(&self, asks: Vec<Ask>) -> Vec<Tell> {
        if !asks.is_empty() {
            self.beat();
        }
        self.notice_change();
        let mut tells = Vec::new();
        for ask in asks {
            match ask {
                Ask::Beat => {}
                Ask::Connected(count) => self.connected(count),
                Ask::Does(call, does) => tells.extend(self.does(call, does)),
                Ask::Line(number, line) => tells.extend(self.line(number, &line)),
                Ask::Visit(number) => {
                    tells.push(Tell::Answer(number, self.read(Session::script), 0));
                }
            }
        }
        tells.extend(self.told());
        self.count_down();
        tells
    }

    fn connected(&self, count: usize) {
        if self.inner.outsiders.connected.replace(count) != count {
            self.set_clock(|clock| clock.outside = count > 0);
        }
    }

    fn does(&self, call: u64, does: Outside) -> Option<Tell> {
        let begins = matches!(does, Outside::Call(_));
        let action = Action::Outside { call, does };
        let done = self.inner.session.borrow_mut().apply(action);
        self.wake();
        let is_refused = done.is_err() && begins;
        is_refused.then(|| Tell::Down(call, Down::End(Status::gone())))
    }

    fn line(&self, number: u64, line: &str) -> Option<Tell> {
        let line = self.read(|session| named(session, line));
        let (text, exit) = match parse_clock(&line) {
            Some(ClockCommand::Run(span)) => {
                let host = self.clone();
                spawn_local(async move {
                    host.let_pass(span).await;
                    host.inner.outsiders.passed.borrow_mut().push(number);
                });
                return None;
            }
            Some(word) => {
                self.do_clock_word(SHELL, word);
                (String::new(), 0)
            }
            None => match self.exec(SHELL, &line, None) {
                Ok(ticket) => {
                    let lines = &self.inner.outsiders.lines;
                    lines.borrow_mut().push((ticket, number));
                    return None;
                }
                Err(refusal) => (format!("{refusal}\n"), 1),
            },
        };
        Some(Tell::Answer(number, text, exit))
    }

    /// What is new for them.
    fn told(&self) -> Vec<Tell> {
        let own = &self.inner.outsiders;
        let told = self.inner.session.borrow_mut().take_told();
        let told = told.into_iter().map(|(call, down)| Tell::Down(call, down));
        let mut tells: Vec<Tell> = told.collect();
        let mut known = own.known.borrow_mut();
        if let Some(members) = self.read(|session| news(session, own.ended.get(), &known)) {
            known.clone_from(&members);
            tells.push(Tell::Members(members));
        }
        let passed = own.passed.take().into_iter();
        tells.extend(passed.map(|number| Tell::Answer(number, String::new(), 0)));
        own.lines.borrow_mut().retain(|(ticket, number)| {
            let report = self
                .exec_poll(ticket)
                .filter(|report| report.exit.is_some());
            if let Some(report) = &report {
                let exit = report.exit.unwrap_or_default();
                tells.push(Tell::Answer(*number, printed(report), exit));
            }
            report.is_none()
        });
        tells
    }

    /// Ends connections where another visit shows, another branch, or the past.
    fn notice_change(&self) {
        let own = &self.inner.outsiders;
        let shown = self.read(|session| {
            let branch = session.branch().to_owned();
            (self.visit(), branch, session.past())
        });
        let was = own.shown.replace(shown.clone());
        if was == shown {
            return;
        }
        own.ended.set(own.ended.get() + 1);
        let turned = shown.2 && own.connected.get() > 0;
        own.cut.set(turned || (own.cut.get() && was.0 == shown.0));
        self.end_calls();
        self.changed();
    }

    /// Ends the calls of those who are gone, in the visit as well.
    fn end_calls(&self) {
        let mut session = self.inner.session.borrow_mut();
        drop(session.take_told());
        if !session.past() {
            for call in session.calls_outside() {
                let does = Outside::Gone;
                // One that has ended meanwhile is no worse.
                let _ended = session.apply(Action::Outside { call, does });
            }
        }
    }

    /// While time stands, each second counts for their leases.
    fn count_down(&self) {
        let own = &self.inner.outsiders;
        let now_ms = browser::wall_ms();
        if self.clock().flows() {
            return own.stands_ms.set(None);
        }
        let since_ms = own.stands_ms.get().unwrap_or(now_ms);
        own.stands_ms.set(Some(since_ms));
        let second = micros_of(now_ms - since_ms) / 1_000_000 + 1;
        if own.second.replace(second) != second {
            self.changed();
        }
    }

    /// The visit is soon too long for something.
    pub(crate) fn grows(&self, out_of: Outgrown) {
        let known = &self.inner.outsiders.outgrown;
        let (visit, before, _) = known.get();
        if visit != self.visit() || out_of > before {
            known.set((self.visit(), out_of, false));
            self.changed();
        }
    }

    /// What was said about them is read.
    pub(crate) fn has_read(&self) {
        let own = &self.inner.outsiders;
        own.cut.set(false);
        let (visit, outgrown, _) = own.outgrown.get();
        own.outgrown.set((visit, outgrown, true));
        self.changed();
    }
}
