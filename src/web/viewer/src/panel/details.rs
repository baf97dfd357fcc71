//! The sections that show a file's details, any damage, and the recommended cleanup.

use database::{Damage, Digest, Report, figures, text};
use js_sys::Date;
use ui_base::{drawing::prose::render_prose, i18n::Language, platform::browser};
use yew::prelude::*;

use super::widgets::{CopyButton, copyable_command};
use crate::strings::ViewerText;

/// Formats the time since `then` as text such as "3 days ago". Both times are Unix seconds. Returns
/// `None` if `then` is in the future.
fn format_age(then: u64, now: u64, language: Language) -> Option<String> {
    let minutes = now.checked_sub(then)? / 60;
    let span = match minutes {
        0..120 => ViewerText::Minutes(minutes),
        120..2_880 => ViewerText::Hours(minutes / 60),
        _ => ViewerText::Days(minutes / 1_440),
    };
    Some(language.localize(&ViewerText::Ago(language.localize(&span))))
}

/// Returns the wall-clock time in Unix seconds, or `None` outside a browser window.
fn unix_time_now() -> Option<u64> {
    browser::window()?;
    // The current time in seconds is positive and fits in a `u64`.
    Some((Date::now() / 1000.0) as u64)
}

pub(super) fn render_file_details(report: &Report, language: Language) -> Html {
    let localize = |message: &ViewerText| language.localize(message);
    let compacted = match report.compacted {
        0 => ViewerText::NeverCompacted,
        revision => ViewerText::Compacted(revision),
    };
    let digest = match report.digest {
        Digest::None => ViewerText::DigestNone,
        Digest::Unchecked => ViewerText::DigestUnchecked,
        Digest::Checking => ViewerText::DigestChecking,
        Digest::Right => ViewerText::DigestRight,
        Digest::Wrong => ViewerText::DigestWrong,
    };
    let counts = ViewerText::Counts(
        figures::format_count(report.keys),
        figures::format_count(report.revisions),
    );
    let alarm = |alarm: &database::Alarm| {
        let message = ViewerText::AlarmAt(alarm.alarm.clone(), alarm.member.clone());
        html! { <dd class="alarm">{ localize(&message) }</dd> }
    };
    html! {
        <section class="facts" data-testid="facts">
            <h3>{ localize(&ViewerText::FileDetails) }</h3>
            <dl>
                if !report.alarms.is_empty() {
                    <dt>{ localize(&ViewerText::Alarms) }</dt>
                    { for report.alarms.iter().map(alarm) }
                }
                <dt>{ localize(&ViewerText::Revision) }</dt>
                <dd><b>{ report.revision }</b>{ ", " }{ localize(&compacted) }</dd>
                <dt>{ localize(&ViewerText::Keys) }</dt>
                <dd>{ localize(&counts) }</dd>
                if !report.release.is_empty() {
                    <dt>{ localize(&ViewerText::Release) }</dt>
                    <dd>{ format!("etcd {}", report.release) }</dd>
                }
                if let Some(at) = report.saved_at {
                    <dt>{ localize(&ViewerText::LastWrite) }</dt>
                    <dd>
                        { format!("{} UTC", figures::moment(at)) }
                        if let Some(age) = unix_time_now().and_then(|now| format_age(at, now, language)) {
                            { ", " }{ age }
                        }
                    </dd>
                }
                <dt>{ localize(&ViewerText::Checksum) }</dt>
                <dd data-digest={format!("{:?}", report.digest)}>{ render_prose(&localize(&digest)) }</dd>
            </dl>
        </section>
    }
}

/// Renders the recommended cleanup commands in order, each with its reason.
pub(super) fn render_cleanup_advice(report: &Report, language: Language) -> Html {
    let row = |advice: &database::Advice| {
        let reason = text::describe_advice(advice, report.exact, language.speech());
        html! {
            <li>
                { copyable_command(language, &advice.line) }
                <small>{ render_prose(&reason) }</small>
            </li>
        }
    };
    if report.advice.is_empty() {
        return Html::default();
    }
    html! {
        <section class="advice" data-testid="advice">
            <h3>{ language.localize(&ViewerText::Advice) }</h3>
            if let Some(warning) = text::defragmentation_note(report, language.speech()) {
                <small>{ render_prose(&warning) }</small>
            }
            <ol>
                if let Some(line) = database::advice::kubeadm_connection_hint(report) {
                    <li>{ copyable_command(language, line) }<small>{ language.localize(&ViewerText::OnKubeadm) }</small></li>
                }
                { for report.advice.iter().map(row) }
            </ol>
        </section>
    }
}

/// Renders the list of damage found in the file or in the archive that contains it.
pub(super) fn render_damage_list(
    report: &Report,
    archive: Option<&str>,
    language: Language,
) -> Html {
    if report.damage.is_empty() && archive.is_none() {
        return Html::default();
    }
    let row = |damage: &Damage| html! { <li>{ render_prose(&language.localize(damage)) }</li> };
    html! {
        <section class="damage" role="alert">
            <h3>{ language.localize(&ViewerText::Damage) }</h3>
            <ul>
                if let Some(archive) = archive { <li>{ render_prose(archive) }</li> }
                { for report.damage.iter().map(row) }
            </ul>
        </section>
    }
}

/// Renders the button that copies the findings as plain text for sharing.
pub(super) fn render_copy_report_button(text: String, language: Language) -> Html {
    html! {
        <div class="copy-report">
            <CopyButton {language} label={language.localize(&ViewerText::Report)} {text} />
            <small>{ language.localize(&ViewerText::ReportAbout) }</small>
        </div>
    }
}
