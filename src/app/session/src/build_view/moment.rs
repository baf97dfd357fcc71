//! What happened at the moment looked at: the marks of the time axis there, else what a member
//! decided, else a message that left.

use super::leases;
use crate::{
    Session,
    time::{LeaseEvent, Position, count},
    view::{Event, Expired},
};
use units::{List, Micros};

/// The last of some marks, where it stands at this time.
fn at<T: Clone>(marks: &List<T>, now: Micros, place: impl Fn(&T) -> Position) -> Option<&T> {
    let before = count(marks, |mark| place(mark).stamp.time <= now);
    let last = marks.get(before.checked_sub(1)?)?;
    (place(last).stamp.time == now).then_some(last)
}

impl Session {
    /// What happened at the moment looked at, if anything did.
    pub fn event(&self) -> Option<Event> {
        let marks = &self.branches[self.looked].chronicle;
        let now = self.now();
        let fault = || at(&marks.faults, now, |broken| broken.at);
        let led = || at(&marks.elections, now, |led| led.at);
        let lease = || at(&marks.leases, now, |leased| leased.at);
        let expired = || lease().filter(|leased| leased.what == LeaseEvent::Expired);
        let command = || at(&marks.commands, now, |started| started.at);
        let commit = || at(&marks.commits, now, |committed| committed.at);
        fault()
            .map(|broken| Event::Fault(broken.what.clone()))
            .or_else(|| {
                led().map(|led| match led.leader {
                    Some((term, leader)) => Event::Elected(term, leader),
                    None => Event::Leaderless,
                })
            })
            .or_else(|| expired().map(|leased| Event::Expired(leased.lease)))
            .or_else(|| command().map(|started| Event::Command(started.typed.text.clone())))
            .or_else(|| self.decided(false))
            .or_else(|| commit().map(|mark| Event::Committed(mark.index, mark.kind)))
            .or_else(|| self.decided(true))
            .or_else(|| self.sent())
    }

    /// What a member decided at this moment, in the course of ordinary work or not.
    fn decided(&self, routine: bool) -> Option<Event> {
        let all = self.scene.world().all_decisions().into_iter();
        let mut here = all.take_while(|record| record.at == self.now());
        let found = here.find(|record| record.decision.is_routine() == routine);
        found.map(|record| Event::Decided(*record))
    }

    /// The message that left at this moment.
    fn sent(&self) -> Option<Event> {
        let messages = self.cluster().messages;
        let last = messages
            .iter()
            .rfind(|message| message.sent == self.now())?;
        Some(Event::Sent(last.name, [last.from, last.to]))
    }

    /// The leases that ran out after a moment, up to the one looked at.
    pub fn expired_since(&self, then: Micros) -> Expired {
        let marks = &self.branches[self.looked].chronicle.leases;
        let until = count(marks, |leased| leased.at.stamp.time <= self.now());
        let from = count(marks, |leased| leased.at.stamp.time <= then);
        let span = marks.iter().take(until).skip(from);
        let ran_out = span.filter(|leased| leased.what == LeaseEvent::Expired);
        let times: Vec<Micros> = ran_out.map(|leased| leased.at.stamp.time).collect();
        let last = times.last().and_then(|_| leases::last_ended(self));
        Expired {
            count: times.len(),
            last: last.filter(|ended| times.last() == Some(&ended.at)),
        }
    }
}
