//! Runs several fragments on one heap.
//!
//! Each fragment is a separate job. A goroutine belongs to the fragment that started it, and runs only
//! in that fragment's batches, so that its output and requests go to the right job. If a fragment ends
//! while one of its goroutines is blocked, the next fragment that can run the goroutine adopts it.

use std::sync::Arc;

use super::{HostRequest, Machine, code::Code, goroutine::Goroutine, value::Closure};
use units::Micros;

/// The owner of a goroutine in a complete program, or whose fragment has ended.
pub(super) const NO_FRAGMENT: u32 = 0;

/// A fragment that has not ended.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct RunningFragment {
    /// The goroutine that runs its statements, until they are done.
    main: Option<u32>,
    /// Its goroutines that another fragment has made runnable.
    runnable: Vec<u32>,
    /// What other fragments have asked of its streams.
    requests: Vec<HostRequest>,
    has_opened_stream: bool,
    is_in_background: bool,
}

impl Machine {
    /// Starts the last fragment of `code`, which must extend the code that the machine has.
    pub fn load_fragment(&mut self, code: Arc<Code>, args: Vec<String>) {
        let start = code.start;
        (self.fragment, self.args, self.exit_code) = (code.sources.len() as u32, args, None);
        self.load(code);
        self.spawn(&Closure::new(start, Vec::new()), Vec::new());
        let main = Some(self.last_goroutine_id);
        self.fragments.insert(
            self.fragment,
            RunningFragment {
                main,
                ..RunningFragment::default()
            },
        );
    }

    /// Makes the next batches run this fragment. The jobs of the `stopped` ones are gone.
    pub fn switch_to_fragment(&mut self, fragment: u32, stopped: &[u32]) {
        (self.fragment, self.exit_code) = (fragment, None);
        for fragment in stopped {
            self.stop_goroutines(*fragment);
            self.end_fragment(*fragment);
        }
    }

    /// Picks up the work that has accumulated for the selected fragment.
    pub(super) fn begin_fragment_batch(&mut self) {
        let Some(fragment) = self.fragments.get_mut(&self.fragment) else {
            return;
        };
        self.run_queue
            .extend(std::mem::take(&mut fragment.runnable));
        for request in std::mem::take(&mut fragment.requests) {
            self.emit_request(request);
        }
        for id in std::mem::take(&mut self.orphaned_sleepers) {
            let Some(goroutine) = self
                .goroutines
                .get_mut(&id)
                .filter(|goroutine| goroutine.is_sleeping())
            else {
                continue;
            };
            let goroutine = Arc::make_mut(goroutine);
            goroutine.fragment = self.fragment;
            let (waiter, remaining) = (
                (id, goroutine.wait_generation),
                goroutine.wakes_at - self.clock,
            );
            let request = self.next_request_id();
            self.pending_requests.insert(request, waiter);
            if remaining > 0 {
                self.emit_request(HostRequest::Sleep(
                    request,
                    Micros(remaining.unsigned_abs().div_ceil(1_000)),
                ));
            } else {
                self.on_timer_expired(request);
            }
        }
    }

    /// If a runnable goroutine belongs to another fragment, leaves it to that one and returns `true`.
    pub(super) fn hand_over(&mut self, id: u32) -> bool {
        let owner = self
            .goroutines
            .get(&id)
            .map_or(NO_FRAGMENT, |goroutine| goroutine.fragment);
        let Some(other) = self
            .fragments
            .get_mut(&owner)
            .filter(|_| owner != self.fragment)
        else {
            return false;
        };
        other.runnable.push(id);
        self.emit_request(HostRequest::Wake(owner));
        true
    }

    pub(super) fn record_open_stream(&mut self, stream: u32) {
        if let Some(fragment) = self.fragments.get_mut(&self.fragment) {
            fragment.has_opened_stream = true;
            self.stream_owners.insert(stream, self.fragment);
        }
    }

    /// Emits a request in the batch of the fragment that has opened `stream`.
    pub(super) fn emit_stream_request(&mut self, stream: u32, request: HostRequest) {
        let owner = self
            .stream_owners
            .get(&stream)
            .copied()
            .unwrap_or(NO_FRAGMENT);
        if let HostRequest::Close(_) = request {
            self.stream_owners.remove(&stream);
        }
        match self
            .fragments
            .get_mut(&owner)
            .filter(|_| owner != self.fragment)
        {
            Some(other) => {
                other.requests.push(request);
                self.emit_request(HostRequest::Wake(owner));
            }
            None => self.emit_request(request),
        }
    }

    /// Returns the number that a crash report gives a goroutine. A fragment's statements have 1, like `main`.
    pub(super) fn reported_id(&self, id: u32) -> u32 {
        let fragment = self.fragments.get(&self.fragment);
        if fragment.is_some_and(|fragment| fragment.main == Some(id)) {
            1
        } else {
            id
        }
    }

    /// A program exits when its main goroutine returns, but a fragment's other goroutines go on.
    pub(super) fn on_goroutine_finished(&mut self, id: u32) {
        match self.fragments.get_mut(&self.fragment) {
            Some(fragment) => drop(fragment.main.take_if(|main| *main == id)),
            None if id == 1 => self.exit_code = Some(0),
            None => {}
        }
    }

    /// Handles the case where none of the selected fragment's goroutines is runnable.
    pub(super) fn on_idle(&mut self) {
        match self.fragments.get(&self.fragment) {
            Some(fragment) if fragment.main.is_none() => {
                if !self.has_background_work(fragment) {
                    self.end_fragment(self.fragment);
                    self.exit_code = Some(0);
                } else if let Some(fragment) = self.fragments.get_mut(&self.fragment)
                    && !std::mem::replace(&mut fragment.is_in_background, true)
                {
                    self.emit_request(HostRequest::Background);
                }
            }
            // Another fragment may still unblock this one.
            Some(_) if self.fragments.len() > 1 => {}
            _ => self.detect_deadlock(),
        }
    }

    /// Cleans up after a panic or `os.Exit`, which end only the selected fragment.
    pub(super) fn end_fragment_batch(&mut self) {
        if self.exit_code.is_none() || !self.fragments.contains_key(&self.fragment) {
            return;
        }
        self.stop_goroutines(self.fragment);
        self.end_fragment(self.fragment);
        for id in self
            .run_next
            .take()
            .into_iter()
            .chain(std::mem::take(&mut self.run_queue))
        {
            if !self.hand_over(id) {
                self.run_queue.push_back(id);
            }
        }
    }

    /// Whether the selected fragment's job is still needed. A timer alone, such as a context's
    /// timeout, can wait for the next fragment.
    fn has_background_work(&self, fragment: &RunningFragment) -> bool {
        let is_own = |goroutine: &&Arc<Goroutine>| goroutine.fragment == self.fragment;
        let mut waiting = self
            .pending_requests
            .values()
            .filter_map(|(id, generation)| {
                let goroutine = self.goroutines.get(id).filter(is_own)?;
                (goroutine.wait_generation == *generation).then_some(goroutine)
            });
        let needs_timers = fragment.has_opened_stream
            || self
                .goroutines
                .values()
                .filter(is_own)
                .any(|goroutine| self.runs_user_code(goroutine));
        self.stream_owners
            .values()
            .any(|owner| *owner == self.fragment)
            || waiting.any(|goroutine| needs_timers || !goroutine.is_sleeping())
    }

    fn runs_user_code(&self, goroutine: &Goroutine) -> bool {
        goroutine.is_started_by_user
            || goroutine
                .frames
                .iter()
                .any(|frame| self.frame_function(frame).source != 0)
    }

    fn goroutines_of(&self, fragment: u32) -> Vec<u32> {
        let own = self
            .goroutines
            .values()
            .filter(|goroutine| goroutine.fragment == fragment);
        own.map(|goroutine| goroutine.id).collect()
    }

    /// Ends a fragment's goroutines. The library's run their deferred calls in a later batch, because
    /// its objects live on. Timers keep running.
    fn stop_goroutines(&mut self, fragment: u32) {
        for id in self.goroutines_of(fragment) {
            let Some(mut goroutine) = self
                .goroutines
                .remove(&id)
                .filter(|goroutine| !self.runs_user_code(goroutine))
            else {
                continue;
            };
            if !goroutine.is_sleeping() {
                let goroutine = Arc::make_mut(&mut goroutine);
                goroutine.must_exit = true;
                if goroutine.wait_reason.take().is_some() {
                    self.run_queue.push_back(id);
                }
            }
            self.goroutines.insert(id, goroutine);
        }
    }

    fn end_fragment(&mut self, fragment: u32) {
        let Some(ended) = self.fragments.remove(&fragment) else {
            return;
        };
        self.run_queue.extend(ended.runnable);
        self.stream_owners.retain(|_, owner| *owner != fragment);
        let goroutines = &self.goroutines;
        self.pending_requests.retain(|_, (id, generation)| {
            goroutines.get(id).is_some_and(|goroutine| {
                goroutine.fragment != fragment && goroutine.wait_generation == *generation
            })
        });
        for id in self.goroutines_of(fragment) {
            if let Some(goroutine) = self.goroutines.get_mut(&id).map(Arc::make_mut) {
                (goroutine.fragment, goroutine.spawn_line) = (NO_FRAGMENT, 0);
                self.orphaned_sleepers
                    .extend(goroutine.is_sleeping().then_some(id));
            }
        }
    }
}
