//! Implements `etcdscope.run`, which runs the commands of a code block as fast as possible.

use js_sys::{Array, Promise, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use super::{
    DEFAULT_SHELL, Host,
    call::{advance_until, exec_clock_command, to_promise, wait_for_requested_session},
    reply, set_property,
};
use article::{Mode, Runner, RunnerRequest};
use session::{Ticket, commands};
use ui_base::go;

/// A command that has been submitted.
pub(super) enum Started {
    Running(Ticket),
    /// The command has this report already.
    Ended(JsValue),
}

/// Runs the commands in a text. Returns a promise of their reports, each with its command line and
/// shell. The array's `skipped` property lists the lines that could be commands but did not run.
pub(super) fn run_pasted_text(host: &Host, text: &JsValue, options: &JsValue) -> JsValue {
    let text = text.as_string().unwrap_or_default();
    let shell = Reflect::get(options, &"shell".into()).ok();
    let shell = shell.and_then(|value| value.as_string());
    let shell = shell.unwrap_or_else(|| DEFAULT_SHELL.to_owned());
    let host = host.clone();
    to_promise(async move {
        wait_for_requested_session(&host).await;
        let article = host.read_adapter(|adapter, session| adapter.parse(&text, session));
        let mut runner = Runner::new(&article, &shell, Mode::Embed);
        let mut skipped: Vec<&str> = article
            .skipped_lines()
            .iter()
            .map(|(_, line)| line.trim())
            .collect();
        let (reports, mut started, mut refusal) = (Array::new(), None, None);
        let add_report = |report: JsValue, line: &str, shell: &str| {
            set_property(&report, "line", &line.into());
            set_property(&report, "shell", &shell.into());
            reports.push(&report);
        };
        loop {
            match next_instruction(&host, &mut runner).await {
                RunnerRequest::Apply(action) => refusal = host.try_apply(action).err(),
                RunnerRequest::Run(line) => {
                    started = Some(start_command(&host, runner.shell(), &line).await);
                }
                RunnerRequest::Report(outcome) => {
                    add_report(
                        collect_report(&host, started.take(), &outcome.shell),
                        &outcome.line,
                        &outcome.shell,
                    );
                }
                RunnerRequest::Skip(step, _) => skipped.push(article.steps[step].title()),
                RunnerRequest::Abort | RunnerRequest::Done => break,
                _ => {}
            }
        }
        // Commands remain if their shell could not be opened, or was closed.
        for step in &article.steps[article.steps.len() - runner.queued_count()..] {
            match &refusal {
                Some(refusal) => add_report(
                    reply::rejection(refusal),
                    &step.command.line,
                    runner.shell(),
                ),
                None => skipped.push(step.title()),
            }
        }
        let skipped: Array = skipped.into_iter().map(JsValue::from).collect();
        if skipped.length() > 0 {
            set_property(&reports, "skipped", &skipped);
        }
        host.notify_changed();
        Ok(reports.into())
    })
}

/// Advances time until the runner has something to do.
async fn next_instruction(host: &Host, runner: &mut Runner) -> RunnerRequest {
    let mut poll = |is_stalled: bool| {
        if is_stalled {
            runner.stop_waiting();
        }
        Some(host.poll_runner(runner)).filter(|next| !matches!(next, RunnerRequest::Wait))
    };
    match poll(false) {
        Some(instruction) => instruction,
        None => advance_until(host, poll).await,
    }
}

/// Submits a command. A rejection becomes a failed report, so that later commands still run, as in a
/// shell.
pub(super) async fn start_command(host: &Host, shell: &str, line: &str) -> Started {
    if let Some(command) = commands::parse_clock_command(line) {
        let report = JsFuture::from(Promise::from(exec_clock_command(host, shell, command))).await;
        return Started::Ended(report.unwrap_or_else(|error| error));
    }
    if host.needs_go_download(shell, line) {
        go::load_runner().await;
    }
    match host.exec(shell, line, None) {
        Ok(ticket) => Started::Running(ticket),
        Err(refusal) => Started::Ended(reply::rejection(&refusal)),
    }
}

/// `started` is `None` for a watch that an earlier block started in `shell`.
pub(super) fn collect_report(host: &Host, started: Option<Started>, shell: &str) -> JsValue {
    reply::report_to_js(&match started {
        Some(Started::Ended(report)) => return report,
        Some(Started::Running(ticket)) => host
            .exec_result(&ticket)
            .unwrap_or_else(|| host.exec_poll(&ticket)),
        None => host
            .read(|session| session.output(shell))
            .unwrap_or_default(),
    })
}
