//! etcdscope: a whole etcd v3 cluster inside a web page.
//!
//! Someone types `etcdctl put hello world` into a browser tab and watches three members agree on
//! it. Nothing behind the page is a server: Raft, the MVCC store, leases, watches, the network and
//! the disks are one value, moved by virtual time. The same crates are a command line that replays
//! what real etcd was recorded to say, and throws random faults at the cluster while it checks
//! Raft's promises.
//!
//! The project's own words are in `docs/glossary.md`, its reasons in `docs/decisions.md`, the way
//! from a clone to the first change in `docs/contributing.md`.
//!
//! # Bird's eye
//!
//! ```text
//! units, bbolt                            name no other room
//! raft, redis, api, programs, gomachine → units
//! etcd                                  → raft, api, bbolt
//! gocompiler                            → gomachine, api
//! kubernetes                            → programs
//! sim                                   → etcd, redis
//! ctl                                   → etcd, redis, programs
//! database                              → etcd, kubernetes
//! gateway                               → ctl
//! forms                                 → gateway
//! goprogram                             → gateway, gocompiler
//! shell                                 → forms, goprogram
//! session                               → shell, sim, kubernetes
//! paste                                 → shell
//! ports                                 → session
//! article                               → session, paste
//! export, proof                         → session
//! judge                                 → proof
//! gorun                                 → goprogram
//! ui                                    → article, export, judge, gorun, ports
//! viewer                                → ui, database
//! cli                                   → article, export, proof, database
//! serve                                 → ports
//! ```
//!
//! Each room is a crate where it lies. It may name what its `Cargo.toml` names, which is never
//! more than its arrows lead to, over however many rooms. Everything below [`ui`] and `cli` is
//! pure: values in, values out, no clock, no chance from outside, no floats, no files, no order
//! that differs from run to run. So a world can be kept, cloned, hashed and replayed, natively and
//! in the page, to the last bit.
//!
//! | machine | in | out |
//! |---|---|---|
//! | [`raft::Raft`] | ticks, messages, proposals, what is on disk | [`raft::Ready`] |
//! | [`etcd::Server`] | requests, peers' messages, what is on disk | [`etcd::Output`] |
//! | [`redis::Process`] | clients' commands, other processes' messages, time | [`redis::Output`] |
//! | [`sim::World`] | clients' requests, [`sim::Fault`]s, time | clients' answers |
//! | [`shell::Interpreter`] | a line, answers, input, signals | calls, text, an exit code |
//! | [`session::Session`] | [`session::Action`]: lines, signals, faults, time | [`session::view`] |
//!
//! A world takes the earliest event from its agenda and lets the event's owner handle it; what
//! follows from that goes back onto the agenda. Nothing else makes time pass.
//!
//! # The rooms, in reading order
//!
//! 1. [`units`]: time, ids, terms, indexes, revisions; the generator and the state hash.
//! 2. [`raft`]: consensus as etcd runs it. It counts ticks and is told what was written.
//! 3. [`api`] (as [`etcd::api`] in the rooms above), [`etcd`]: what clients and members say to each
//!    other; one member's server: the store, leases, watches, what a committed entry does.
//! 4. [`sim`]: the world around the members: agenda, links, disks, clients, faults.
//! 5. [`ctl`]: etcdctl and etcdutl: words to requests, responses to text, byte for byte.
//! 6. [`gateway`]: etcd's JSON gateway, and curl.
//! 7. [`forms`]: each request written as etcdctl, Go, gRPC and curl.
//! 8. [`gomachine`], [`gocompiler`], [`goprogram`]: Go programs and lines of Go:
//!    goroutines as a value; text to code, with Go's own messages and a library in Go; and both as
//!    a job of a shell.
//! 9. [`programs`]: grep, sed, awk, jq and their like, over the visit's own files.
//! 10. [`shell`]: the grammar of lines and scripts, what goes through them, and their completion.
//! 11. [`paste`]: what someone copied from a page about etcd: commands, output, and the rest.
//! 12. [`session`]: a visit: shells with their jobs, the `sim` commands, the journal of inputs,
//!     time travel, lessons, links, and the pictures that the page draws.
//! 13. [`article`]: a published text about etcd, its commands run and its outputs compared.
//! 14. [`export`]: a visit as a shell script or a Go program for a real etcd, as a page to print.
//! 15. [`proof`]: properties, recorded cases and random worlds, judged from outside.
//! 16. [`judge`], [`gorun`]: programs of their own beside the page: searches and judgements in a
//!     worker, and what runs Go.
//! 17. [`ui`]: the page. Shows what [`session`] holds; decides no rule of etcd.
//! 18. `cli`: the command line, native only. Files, printing and clocks are here, in [`ui`] and in
//!     `serve` alone.
//! 19. [`redis`]: a model of Redis' replication, to stand beside etcd; it names [`units`] alone.
//! 20. [`kubernetes`], [`database`]: somebody's own etcd database, opened where it lies: what fills
//!     it, who writes, and its objects as Kubernetes' API server prints them. [`viewer`] shows that
//!     over the page: a program of its own, fetched when there is a file. [`bbolt`] is the
//!     format of the file, for them and for [`etcd::backend`].
//! 21. [`ports`], [`serve`](../../../src/serve/src/main.rs): the members at the ports that etcd has:
//!     what programs outside the page ask a visit, wherever that is, and a program of its own that
//!     listens, native only.
//!
//! Cargo holds these walls, `src/clippy.toml` what pure rooms may not use, `tests/native/tidy`
//! sizes; `tests/conformance` what real etcd was recorded to say, `tests/redis` what real Redis
//! was; `tests/browser` what a visitor does on the built page.
//!
//! # One `put`, from key to pixels
//!
//! | file in `src` | what happens there |
//! |---|---|
//! | `ui/terminal/events.rs` | `key`, `enter`, `run_text`: the line leaves the prompt |
//! | `ui/host/typed.rs` | `type_lines`, `hand_in_typed`, `hand_to_session` |
//! | `session/mod.rs` | [`session::Session::apply`], its scene's `input`; `advance` |
//! | `session/turn.rs` | `take_text`, `next_turn`, `start_line`, `start_code` |
//! | `shell/interpreter/` | `mod.rs` `take_steps`; `run.rs` `run`, `start_program` |
//! | `shell/mod.rs` | [`shell::start_job`], `begin_program`: whose word it is |
//! | `ctl/verbs/` | [`ctl::run_words`]: words become flags; `kv.rs` `put`, `unary.rs` `call` |
//! | `ctl/context.rs` | `call`: the request is an effect, handed up |
//! | `session/scene.rs` | `serve_line`, `do_effect`: the effect goes into the world |
//! | `sim/client.rs` | `call_as`, `try_call`: to a member, over a link; `call_arrives` |
//! | `ui/host/drive.rs` | `on_frame`, `move_time`: each frame calls `Session::advance` |
//! | `sim/world.rs` | [`sim::World::step`], `handle`, `drive`: the earliest event happens |
//! | `etcd/server.rs` | [`etcd::Server::step`] |
//! | `etcd/propose.rs` | `take_call`, `dispatch`, `admit`, `propose` |
//! | `raft/step.rs` | [`raft::Raft::step`], `propose` |
//! | `raft/replicate.rs` | `append_proposals`, `send_append` |
//! | `raft/ready.rs` | `send`, [`raft::Raft::ready`]: what is to be sent and written |
//! | `etcd/serve.rs` | `pump`, `serve`: the same for the whole server |
//! | `sim/output.rs` | `do_output`, `send_packet`: onto the links and disks |
//! | `raft/follower.rs` | `handle_append`: acknowledged once the disk has synced it |
//! | `raft/leader.rs` | `step_leader`: the acknowledgement is back, the same way |
//! | `raft/replicate.rs` | `handle_appended`, `maybe_commit`: a quorum holds it |
//! | `etcd/apply.rs` | once it is committed: `apply_entry`, `apply_put` |
//! | `etcd/store/write.rs` | [`etcd::store::Transaction::put`] makes the revision |
//! | `ui/host/turns.rs` | `show_frame`, `take_turn`, [`ui::use_pane`]: the panes hear of it |
//! | `session/build_view/log.rs` | [`session::Session::log`]: each entry, once appended |
//! | `ui/log/` | `mod.rs` and `strips.rs` draw that |
//!
//! A follower's proposal travels to the leader first (`forward_proposals`). [`etcd::watch`] tells
//! who waits; the response travels back, and the command prints `OK`. A rewind replaces the whole
//! scene: world, shells, jobs and open watches.
//!
//! # Where to add
//!
//! * **A default of etcd**, such as how long a follower waits before it asks for votes:
//!   `src/engine/etcd/src/flags.rs`. Raft counts it in ticks, in `src/engine/raft/src/follower.rs` and `leader.rs`.
//! * **A flag or a command of etcdctl**: its line in `src/commands/ctl/src/table/` (`kv.txt` has `get`), which
//!   gives parser, help and completion; what it does in `src/commands/ctl/src/verbs/`, what it prints in
//!   `src/commands/ctl/src/print/`; then a recorded case in `tests/conformance`.
//! * **A message of etcd**: its description in `src/engine/api/proto/`, in protobuf's own language;
//!   its structure, JSON, text and Go follow from that. A call besides: the compiler asks for a
//!   variant in `src/engine/api/src/calls.rs`, and then for what a member does.
//! * **A known difference from etcd**: `tests/conformance/differences.txt`, with its reason.
//! * **A program of the shell**: its row in `src/commands/programs/src/table.rs`, which names its file, then a
//!   recorded script in `tests/shell`. What bash itself can do is in `src/terminal/shell/src/grammar/` and
//!   `src/terminal/shell/src/interpreter/`.
//! * **A fault**: a variant in `src/engine/sim/src/fault.rs`; the compiler then asks for its effect in
//!   [`sim`], its command in `src/app/session/src/commands/` and its words in both languages; its place in
//!   the menus is in [`ui::stage`], and [`proof::search`] should throw it too.
//! * **A tab of the inspector**: a variant of `Instrument` in `src/web/ui/src/inspector.rs`; the compiler
//!   asks for its title and its component, a folder in [`ui`] that keeps the contract at the head
//!   of that module. What it draws is a plain value in `src/app/session/src/view/`, read from the world in
//!   `src/app/session/src/build_view/`; its style `style/NAME.css` is named in `scripts/style`.
//! * **What becomes of a pasted text**: `src/terminal/paste/src/pieces.rs` takes off its prompts, which
//!   `src/terminal/paste/src/prompt/` finds, and `src/terminal/paste/src/peel.rs` what leads to etcd's machine.
//! * **What the page loads, and when**: `scripts/publish.mjs` orders the files of the published
//!   page, `src/web/ui/src/first.js` shows a picture of it, `src/web/ui/src/boot.js` starts it,
//!   `scripts/page/src/later.rs` names what comes later.
//! * **A function of `window.etcdscope`**: `src/web/ui/src/bridge/mod.rs`.
//! * **What others' pages embed**: `src/web/ui/src/around/etcd-scope.js` draws a block of code with its
//!   button, `blocks.js` there runs it.
//! * **A sentence that visitors read, or its translation**: both languages stand in one row. What a
//!   value says (why a line was refused, what a member decided) is a row of [`units::sentences!`]
//!   at that value, the words of a panel have a file in `src/web/ui/src/i18n/`, the lessons theirs in
//!   `src/app/session/src/lesson/`.
//! * **Something said aloud** to those who can't see the page: `ui::voice`, which alone decides
//!   what, how politely and how much; a panel gives it an `ui::voice::Aloud`.
//! * **A term that explains itself**: a variant of [`ui::terms::FieldTerm`]; the compiler then asks
//!   for its sentence in both languages. Where it stands, `data-explains` names it.
//! * **A refusal**: a row of [`session::Refusal`] for an action, of [`sim::FaultRefusal`] for a
//!   fault. For a typed line that is none: [`session::commands::Mistake`]; what to type instead of
//!   a program that isn't here: `src/app/session/src/commands/instead.rs`; a script that can't be read:
//!   [`shell::grammar::Snag`].
//! * **A hint under a command that went wrong**: a row of [`session::view::Slip`]; what proves it
//!   in a family of `src/app/session/src/hints/`.
//! * **The id of a lease, request or member**: `src/engine/etcd/src/ids.rs`.
//! * **A package or function that Go programs can use**: Go text in `src/go/gocompiler/src/library/`; what
//!   Go cannot say by itself is a native function in `src/go/gomachine/src/native.rs`. `scripts/go-names`
//!   knows what else Go has in a package, `scripts/go-modules` where others' packages come from.
//!   Then a program in `tests/goprograms`, recorded with compiled Go.
//! * **A lesson**: a file in `src/app/session/src/lesson/course/`, in the language of `docs/lessons.md`,
//!   and its name in `src/app/session/src/lesson/course.rs`; [`proof::lessons`] walks it.
//! * **An error and its cause**: an entry of `src/app/session/src/errors/errors.txt`, whose head says what
//!   each has. Tests hold its text against the recordings, `scripts/check-errors` against sources.
//! * **A task without help**: a variant of [`session::task::Kind`]; the compiler then asks for its
//!   cluster, its sentence, its verdict and a way that solves it; `tests/native/session/tasks.rs`
//!   holds that 50 of them can be solved.
//! * **A lab sheet**: a variant of [`session::sheet::Sheet`]; the compiler then asks for its world,
//!   in `src/app/session/src/sheet/worlds.rs`. What it says stands in `src/web/ui/src/i18n/sheet.rs`.
//! * **A decision that the page explains**: a variant of [`raft::Decision`], or of
//!   [`etcd::Decision`] where the server decides; the compiler then asks for its name, etcd's place
//!   and its sentence, beside it.
//! * **Something that a visitor does**: a variant of [`session::Action`]; the compiler then asks
//!   for its word in scripts, [`session::script::Keyword`], for its reading, and for
//!   [`proof::visits`] to draw it.
//! * **What a link carries**: a link is a packed script: `src/app/session/src/link.rs` the envelope,
//!   `src/app/session/src/script/` the content, the world's settings in its `config.rs`.
//! * **How much of the past is kept**: scenes in `src/app/session/src/time/keyframes.rs`, inputs in
//!   `src/app/session/src/time/branch.rs`.
//! * **Work beside the page**: an order and its answer in [`judge`].
//! * **A rule that must never break**: [`proof::judges`], with what breaks it as a row of
//!   [`proof::judges::Breach`]; and a way to break it, as a value of [`raft::Rules`], that shows
//!   the simulation notices.
//!
//! [`api`]: ../api/index.html
//! [`bbolt`]: ../bbolt/index.html
//! [`gorun`]: ../gorun/index.html
//! [`judge`]: ../judge/index.html
//! [`ports`]: ../ports/index.html
//! [`ui`]: ../ui/index.html
//! [`ui::host`]: ../ui/host/index.html
//! [`ui::stage`]: ../ui/stage/index.html
//! [`ui::terminal`]: ../ui/terminal/index.html
//! [`ui::use_pane`]: ../ui/fn.use_pane.html
//! [`ui::terms::FieldTerm`]: ../ui/terms/enum.FieldTerm.html
//! [`viewer`]: ../viewer/index.html

pub use ::{
    article, ctl, database, etcd, export, forms, gateway, gocompiler, gomachine, goprogram,
    kubernetes, paste, programs, proof, raft, redis, session, shell, sim, units,
};

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
