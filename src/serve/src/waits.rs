//! Who in this program waits for what of the visit.

use std::collections::HashMap;

use gateway::grpc::Down;
use ports::{Ask, Port, Standing, Tell};
use session::{Outside, OutsideCall};
use tokio::sync::{mpsc::UnboundedSender, oneshot, watch};

/// A text of the visit's, and its exit code.
pub(crate) type Answer = oneshot::Sender<(String, i32)>;

/// Something that is wanted of the visit, and where the answer goes.
#[derive(Debug)]
pub(crate) enum Wish {
    /// Begins a call; what comes down it is sent there.
    Call(u64, OutsideCall, UnboundedSender<Down>),
    /// Does more with it.
    Does(u64, Outside),
    /// Runs a line.
    Line(String, Answer),
    /// All that happened so far.
    Visit(Answer),
}

/// Those who wait, and how the members are.
pub(crate) struct Waits {
    calls: HashMap<u64, UnboundedSender<Down>>,
    texts: HashMap<u64, Answer>,
    last_text: u64,
    members: watch::Sender<Vec<Standing>>,
}

impl Waits {
    pub(crate) fn new(members: Vec<Standing>) -> Self {
        Self {
            calls: HashMap::new(),
            texts: HashMap::new(),
            last_text: 0,
            members: watch::Sender::new(members),
        }
    }

    /// How the members are, now and later.
    pub(crate) fn members(&self) -> watch::Receiver<Vec<Standing>> {
        self.members.subscribe()
    }

    /// How they are, as far as is known.
    pub(crate) fn known(&self) -> watch::Ref<'_, Vec<Standing>> {
        self.members.borrow()
    }

    /// Notes who waits, and says what to ask; nothing where that has ended meanwhile.
    pub(crate) fn note(&mut self, wish: Wish) -> Option<Ask> {
        Some(match wish {
            Wish::Call(call, begun, told) => {
                self.calls.insert(call, told);
                Ask::Does(call, Outside::Call(begun))
            }
            Wish::Does(call, Outside::Gone) => {
                self.calls.remove(&call)?;
                Ask::Does(call, Outside::Gone)
            }
            Wish::Does(call, does) => Ask::Does(call, does),
            Wish::Line(line, answer) => Ask::Line(self.text(answer), line),
            Wish::Visit(answer) => Ask::Visit(self.text(answer)),
        })
    }

    fn text(&mut self, answer: Answer) -> u64 {
        self.last_text += 1;
        self.texts.insert(self.last_text, answer);
        self.last_text
    }

    /// Whether somebody waits for a text.
    pub(crate) fn is_asked(&self) -> bool {
        !self.texts.is_empty()
    }

    /// Hands on what the visit says. Who left meanwhile is noticed by their connection.
    pub(crate) fn hear(&mut self, tell: Tell) {
        match tell {
            Tell::Down(call, down) => {
                let is_end = matches!(down, Down::End(_));
                if let Some(told) = self.calls.get(&call) {
                    let _told = told.send(down);
                }
                if is_end {
                    self.calls.remove(&call);
                }
            }
            Tell::Members(members) => {
                self.members.send_replace(members);
            }
            Tell::Answer(number, text, exit) => {
                if let Some(answer) = self.texts.remove(&number) {
                    let _told = answer.send((text, exit));
                }
            }
        }
    }

    /// The visit is gone: nobody is at the ports, and nobody will answer.
    pub(crate) fn end(&mut self) {
        self.calls.clear();
        self.texts.clear();
        self.members.send_modify(|members| {
            for member in members {
                member.port = Port::Closed;
            }
        });
    }
}
