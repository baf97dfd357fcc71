//! Runs one block of a post for `embed/frame.js`. The `article` crate decides what the block means.

use std::ops::Range;

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;

use super::{
    Host,
    call::{advance_until, to_promise, wait_for_requested_session},
    reply,
    run::{Started, collect_report, start_command},
    set_property,
};
use article::{Article, Attributes, Block, BlockKind, Mode, Runner, RunnerRequest, redirect_job};
use session::{Input, Session};
use ui_base::go;
use units::Micros;

/// The longest `sleep` that is fast-forwarded. It exceeds the longest `wait`.
const MAX_SLEEP: Micros = Micros::from_secs(3_610);

fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn text_field(object: &JsValue, name: &str) -> Option<String> {
    field(object, name).as_string()
}

/// Converts the `PageBlock` objects of `embed/post-text.js`.
fn read_blocks(blocks: &JsValue) -> Vec<(Block, Option<Attributes>)> {
    let mut line_numbers = 0..;
    let read = |block: JsValue| {
        let kind = match text_field(&block, "language") {
            Some(language) => BlockKind::Code(language),
            None if field(&block, "isHeading").is_truthy() => BlockKind::Title,
            None => BlockKind::Text,
        };
        let text = text_field(&block, "text").unwrap_or_default();
        let rows = text.lines().zip(&mut line_numbers);
        let rows = rows.map(|(row, number)| (number, row.to_owned())).collect();
        let options = field(&block, "options");
        let attributes = options.is_object().then(|| {
            let named = |name: &str| Some((name.to_owned(), text_field(&options, name)?));
            ["wait", "run"].into_iter().filter_map(named).collect()
        });
        (Block { kind, rows }, attributes)
    };
    Array::from(blocks).iter().map(read).collect()
}

/// Implements `etcdscopeRunBlock`, which takes the request that `embed/blocks.js` sends, and resolves to
/// the fields of a `Message` in `embed/cluster.js`.
pub(super) fn run_block(host: &Host, request: JsValue) -> JsValue {
    let host = host.clone();
    to_promise(async move {
        wait_for_requested_session(&host).await;
        let is_kubeadm = host.read(|session| session.world().config().kubeadm);
        let article = Article::from_page(read_blocks(&field(&request, "blocks")), is_kubeadm);
        let index = field(&request, "index").as_f64().unwrap_or_default() as usize;
        let outline = article.outline(index);
        if outline.needs_go && go::needs_loading() {
            go::load_runner().await;
        }
        let mut run = BlockRun {
            host: &host,
            article: &article,
            shell: text_field(&request, "shell").unwrap_or_default(),
            has_waited: field(&request, "hasWaited").is_truthy(),
            reports: Array::new(),
            skipped: outline.skipped.iter().map(JsValue::from).collect(),
            finished: Vec::new(),
        };
        // The commands of the `run` option run only once.
        let is_repeated = field(&request, "isRepeated").is_truthy();
        run.has_waited |= is_repeated;
        host.configure_adapter(|adapter| {
            adapter
                .set_keeps_ended_leases(is_repeated || field(&request, "hasExpired").is_truthy());
            adapter.set_grants_no_leases(field(&request, "hasEditedGrant").is_truthy());
            let typed_ids = text_field(&request, "typedIds").unwrap_or_default();
            adapter.set_literal_ids(typed_ids.split_whitespace().map(str::to_owned).collect());
        });
        let mut start = outline.steps.start;
        for end in outline.steps.start..=outline.steps.end {
            if end == outline.steps.end || is_repeated && article.is_hidden(end) {
                run.run_steps(start..end).await;
                start = end + 1;
            }
        }
        host.notify_changed();

        let samples = outline
            .samples
            .iter()
            .filter(|(step, _)| run.finished.contains(step));
        let sample_rows: Array = samples
            .flat_map(|(_, rows)| rows.clone())
            .map(JsValue::from)
            .collect();
        let problems: Array = outline
            .problems
            .iter()
            .map(|problem| JsValue::from(problem.to_string()))
            .collect();
        let aliases = Object::new();
        for (ours, theirs) in host.read_adapter(|adapter, _| adapter.lease_aliases()) {
            set_property(
                &aliases,
                &format!("{ours:016x}"),
                &format!("{theirs:016x}").into(),
            );
            set_property(&aliases, &ours.to_string(), &theirs.to_string().into());
        }
        let response = Object::new();
        set_property(&response, "reports", &run.reports);
        set_property(&response, "skipped", &run.skipped);
        set_property(&response, "problems", &problems);
        set_property(&response, "sampleRows", &sample_rows);
        set_property(&response, "aliases", &aliases);
        set_property(&response, "outputBlock", &outline.output_block.into());
        set_property(&response, "startedBy", &outline.started_by.into());
        Ok(response.into())
    })
}

/// Implements `etcdscopeJobOutput`, which returns what a background job has written to `path`.
pub(super) fn read_job_output(host: &Host, path: &JsValue) -> JsValue {
    let path = path.as_string().unwrap_or_default();
    let bytes = host.read(|session| session.files().read(path.as_bytes()));
    String::from_utf8_lossy(&bytes.unwrap_or_default())
        .as_ref()
        .into()
}

/// The results of a block so far.
struct BlockRun<'a> {
    host: &'a Host,
    article: &'a Article,
    shell: String,
    has_waited: bool,
    reports: Array,
    skipped: Array,
    /// The indexes of the commands that have run.
    finished: Vec<usize>,
}

impl BlockRun<'_> {
    async fn run_steps(&mut self, steps: Range<usize>) {
        let (host, article) = (self.host, self.article);
        let mut runner = Runner::new(article, &self.shell, Mode::Embed).with_steps(steps.clone());
        if std::mem::take(&mut self.has_waited) {
            runner = runner.without_first_wait();
        }
        let (mut started, mut started_at, mut is_sleeping) = (None::<Started>, host.now(), false);
        let (mut job_file, mut program) = (None, None);
        loop {
            let poll = |is_stalled: bool| match host.poll_runner(&mut runner) {
                RunnerRequest::Wait => is_stalled.then_some(RunnerRequest::Wait),
                instruction => Some(instruction),
            };
            match advance_until(host, poll).await {
                RunnerRequest::Wait if is_sleeping && host.now().since(started_at) < MAX_SLEEP => {}
                RunnerRequest::Wait => runner.stop_waiting(),
                RunnerRequest::Prepare(_) => host.advance(Runner::COMMAND_PAUSE),
                RunnerRequest::Apply(action) => {
                    match &action {
                        Input::File { bytes, .. } => {
                            program = Some(String::from_utf8_lossy(bytes).into_owned());
                        }
                        Input::Submit { line, .. } if line.starts_with("sleep ") => {
                            (started_at, is_sleeping) = (host.now(), true);
                            self.add_report(
                                &reply::report_to_js(&session::Report {
                                    status: session::Status::Done,
                                    ..session::Report::default()
                                }),
                                line,
                                "",
                            );
                        }
                        _ => {}
                    }
                    if let Err(refusal) = host.try_apply(action) {
                        let line = &article.steps[steps.start].command.line;
                        return self.add_report(&reply::rejection(&refusal), line, "");
                    }
                }
                RunnerRequest::Run(line) => {
                    (started_at, is_sleeping) = (host.now(), line.starts_with("sleep "));
                    let path = format!("/tmp/.job-{}", host.read(Session::now).0);
                    let redirected = redirect_job(&line, &path);
                    job_file = redirected.is_some().then_some(path);
                    let line = redirected.unwrap_or(line);
                    started = Some(start_command(host, runner.shell(), &line).await);
                }
                RunnerRequest::Report(outcome) => {
                    let report = collect_report(host, started.take(), &outcome.shell);
                    let seconds = host.now().since(started_at).as_secs() as f64;
                    set_property(&report, "seconds", &seconds.into());
                    set_property(&report, "differs", &outcome.differs.into());
                    set_property(&report, "isHidden", &article.is_hidden(outcome.step).into());
                    set_property(&report, "isInvalidGo", &outcome.is_invalid_go.into());
                    set_property(
                        &report,
                        "stopsAfter",
                        &article.events_before_interrupt(outcome.step).into(),
                    );
                    set_property(&report, "jobFile", &job_file.take().into());
                    set_property(&report, "program", &program.take().into());
                    let step = &article.steps[outcome.step];
                    let written = step.acts_on_container().then(|| step.title());
                    set_property(&report, "written", &written.into());
                    self.add_report(&report, &outcome.line, &outcome.shell);
                    self.finished.push(outcome.step);
                }
                RunnerRequest::Skip(step, _) => {
                    _ = self.skipped.push(&article.steps[step].title().into());
                }
                _ => return,
            }
        }
    }

    fn add_report(&self, report: &JsValue, line: &str, shell: &str) {
        set_property(report, "line", &line.into());
        set_property(report, "shell", &shell.into());
        self.reports.push(report);
    }
}
