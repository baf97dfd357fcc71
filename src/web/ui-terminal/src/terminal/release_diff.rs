//! Flags commands whose output differs between etcd 3.5 and 3.7. The "other release" is the one
//! that the cluster does not run.
//!
//! A badge appears next to the command, and clicking it shows the other release's output. The badge
//! is in the gutter, so it does not shift the layout.

use std::{cell::RefCell, collections::VecDeque, rc::Rc};

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{lines::VisibleLines, memory::PromptMemory};
use crate::i18n::TerminalStrings as _;
use session::view::{Line, LineKind};
use ui_base::{i18n::Strings, platform::browser};
use ui_host::host::{Host, Session};
use units::Release;

/// The delay before a command is replayed on the other etcd release (3.5 or 3.7) to compare the
/// output. The user is still reading, and more output may follow.
const COMPARE_DELAY_MS: i32 = 400;

/// The number of most recent commands whose differing output is cached.
const MAX_RELEASE_DIFFS: usize = 500;

/// Identifies a transcript to compare: a shell's name, and the etcd release to compare with. The
/// release is included because the same script can be opened with either release.
type ShellAndRelease = (String, Release);

/// A command and the different output that the other etcd release prints for it.
#[derive(Debug)]
pub(super) struct ReleaseDiff {
    scope: ShellAndRelease,
    command: Line,
    output: Vec<Line>,
    /// Whether the other release's output is displayed.
    is_expanded: bool,
}

/// A handle to the known release differences for one shell's transcript.
pub(super) struct ReleaseDiffs {
    memory: Rc<RefCell<PromptMemory>>,
    scope: ShellAndRelease,
    redraw: UseForceUpdateHandle,
}

/// Returns the etcd release that the cluster does not run.
fn other_release(host: &Host) -> Release {
    let current = host.read(|session| session.world().config().flags.release.index());
    let mut all = Release::ALL.into_iter();
    all.find(|release| release.index() != current)
        .unwrap_or_default()
}

fn push_diff_dropping_oldest(diffs: &mut VecDeque<ReleaseDiff>, diff: ReleaseDiff) {
    diffs.push_back(diff);
    if diffs.len() > MAX_RELEASE_DIFFS {
        diffs.pop_front();
    }
}

/// Compares the most recently finished command's output with that of the other etcd release, and
/// returns the differences found so far.
#[hook]
pub(super) fn use_release_diffs(
    host: &Host,
    shell: &str,
    lines: &VisibleLines,
    memory: &Rc<RefCell<PromptMemory>>,
) -> ReleaseDiffs {
    let (redraw, scope) = (use_force_update(), (shell.to_owned(), other_release(host)));
    let has_exited = |line: &&Line| {
        line.kind == LineKind::Command && line.did.as_ref().is_some_and(|did| did.exit.is_some())
    };
    let mut rows = lines.rows.iter().rev().map(|(_, line)| line);
    let newest = rows
        .find(has_exited)
        .filter(|_| !lines.is_flooding)
        .cloned();
    let diffs = ReleaseDiffs {
        memory: memory.clone(),
        scope: scope.clone(),
        redraw: redraw.clone(),
    };
    let allows_help = host.read(Session::task).is_none();
    let newest = newest.filter(|line| allows_help && diffs.badge_state(line).is_none());
    let (host, memory) = (host.clone(), memory.clone());
    use_effect_with(newest.clone(), move |_| {
        let Some(command) = newest else { return };
        spawn_local(async move {
            browser::sleep_ms(COMPARE_DELAY_MS).await;
            let (shell, release) = &scope;
            if let Some(output) =
                host.read(|session| session.output_on_other_release(shell, command.id, *release))
            {
                let diff = ReleaseDiff {
                    scope,
                    command,
                    output,
                    is_expanded: false,
                };
                push_diff_dropping_oldest(&mut memory.borrow_mut().release_diffs, diff);
                redraw.force_update();
            }
        });
    });
    diffs
}

impl ReleaseDiffs {
    /// Whether a cached difference belongs to this shell, release and command.
    fn matches_command(&self, diff: &ReleaseDiff, command: &Line) -> bool {
        diff.scope == self.scope && diff.command == *command
    }

    /// If the command's output differs on the other release, returns that release and whether its
    /// output is expanded.
    pub(super) fn badge_state(&self, command: &Line) -> Option<(Release, bool)> {
        let memory = self.memory.borrow();
        let mut diffs = memory.release_diffs.iter();
        let diff = diffs.find(|diff| self.matches_command(diff, command))?;
        Some((self.scope.1, diff.is_expanded))
    }

    /// Returns a click handler that expands or collapses the output behind a badge.
    pub(super) fn badge_click_handler(&self) -> Callback<MouseEvent> {
        let (memory, redraw) = (self.memory.clone(), self.redraw.clone());
        let scope = self.scope.clone();
        Callback::from(move |event: MouseEvent| {
            let target = event.target();
            let target = target.and_then(|target| target.dyn_into::<web_sys::Element>().ok());
            let badge = target.and_then(|target| target.closest("[data-other]").ok()?);
            let command_time =
                badge.and_then(|badge| badge.get_attribute("data-other")?.parse().ok());
            let mut memory = memory.borrow_mut();
            let mut diffs = memory.release_diffs.iter_mut();
            let is_clicked = |diff: &&mut ReleaseDiff| {
                diff.scope == scope && Some(diff.command.time.0) == command_time
            };
            if let Some(diff) = diffs.find(is_clicked) {
                diff.is_expanded = !diff.is_expanded;
                redraw.force_update();
            }
        })
    }

    /// Renders the other release's output for a command, if its badge is expanded.
    pub(super) fn render_other_release_output(
        &self,
        strings: &'static Strings,
        command: &Line,
    ) -> Option<Html> {
        let memory = self.memory.borrow();
        let mut diffs = memory.release_diffs.iter().filter(|diff| diff.is_expanded);
        let output = &diffs
            .find(|diff| self.matches_command(diff, command))?
            .output;
        let line = |line: &Line| {
            let is_error = line.kind == LineKind::Err;
            html! {
                <span data-kind={if is_error { "err" } else { "out" }}>{ &line.text }{ "\n" }</span>
            }
        };
        let heading = (strings.terminal().other_prints)(self.scope.1.version(), output.is_empty());
        Some(html! {
            <div class="row" data-kind="otherwise" key={format!("{} otherwise", command.id)}>
                <span class="text">
                    <b lang={strings.language.tag()}>{ heading }</b>
                    <pre tabindex="0">{ for output.iter().map(line) }</pre>
                </span>
            </div>
        })
    }
}
