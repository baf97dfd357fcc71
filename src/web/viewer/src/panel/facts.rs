//! What is known of the file besides its size, and what helps.

use database::{Damage, Digest, Report, figures, text};
use js_sys::Date;
use ui::{browser, i18n::Language, lesson::prose::prose};
use yew::prelude::*;

use super::pieces::{CopyButton, line};
use crate::words::Word;

/// How long ago a moment of Unix time was, if it was.
fn age(then: u64, now: u64, language: Language) -> Option<String> {
    let minutes = now.checked_sub(then)? / 60;
    let span = match minutes {
        0..120 => Word::Minutes(minutes),
        120..2_880 => Word::Hours(minutes / 60),
        _ => Word::Days(minutes / 1_440),
    };
    Some(language.say(&Word::Ago(language.say(&span))))
}

/// Wall time in seconds of Unix time; none where no clock is.
fn now() -> Option<u64> {
    browser::window()?;
    // A moment of our times, in whole seconds.
    Some((Date::now() / 1000.0) as u64)
}

pub(super) fn facts(report: &Report, language: Language) -> Html {
    let say = |word: &Word| language.say(word);
    let compacted = match report.compacted {
        0 => Word::NeverCompacted,
        revision => Word::Compacted(revision),
    };
    let digest = match report.digest {
        Digest::None => Word::DigestNone,
        Digest::Unchecked => Word::DigestUnchecked,
        Digest::Checking => Word::DigestChecking,
        Digest::Right => Word::DigestRight,
        Digest::Wrong => Word::DigestWrong,
    };
    let counts = Word::Counts(
        figures::count(report.keys),
        figures::count(report.revisions),
    );
    let alarm = |alarm: &database::Alarm| {
        let word = Word::AlarmAt(alarm.alarm.clone(), alarm.member.clone());
        html! { <dd class="alarm">{ say(&word) }</dd> }
    };
    html! {
        <section class="facts" data-testid="facts">
            <h3>{ say(&Word::Facts) }</h3>
            <dl>
                if !report.alarms.is_empty() {
                    <dt>{ say(&Word::Alarms) }</dt>
                    { for report.alarms.iter().map(alarm) }
                }
                <dt>{ say(&Word::Revision) }</dt>
                <dd><b>{ report.revision }</b>{ ", " }{ say(&compacted) }</dd>
                <dt>{ say(&Word::Keys) }</dt>
                <dd>{ say(&counts) }</dd>
                if !report.release.is_empty() {
                    <dt>{ say(&Word::Release) }</dt>
                    <dd>{ format!("etcd {}", report.release) }</dd>
                }
                if let Some(at) = report.saved_at {
                    <dt>{ say(&Word::Saved) }</dt>
                    <dd>
                        { format!("{} UTC", figures::moment(at)) }
                        if let Some(age) = now().and_then(|now| age(at, now, language)) {
                            { ", " }{ age }
                        }
                    </dd>
                }
                <dt>{ say(&Word::Checksum) }</dt>
                <dd data-digest={format!("{:?}", report.digest)}>{ prose(&say(&digest)) }</dd>
            </dl>
        </section>
    }
}

/// The lines that help, in their order.
pub(super) fn advice(report: &Report, language: Language) -> Html {
    let row = |advice: &database::Advice| {
        let reason = text::reason(advice, report.exact, language.speech());
        html! {
            <li>
                { line(language, &advice.line) }
                <small>{ prose(&reason) }</small>
            </li>
        }
    };
    if report.advice.is_empty() {
        return Html::default();
    }
    html! {
        <section class="advice" data-testid="advice">
            <h3>{ language.say(&Word::Advice) }</h3>
            if let Some(before) = text::before(report, language.speech()) {
                <small>{ prose(&before) }</small>
            }
            <ol>{ for report.advice.iter().map(row) }</ol>
        </section>
    }
}

/// What can't be read of a damaged file, or of the archive around it.
pub(super) fn damage(report: &Report, archive: Option<&str>, language: Language) -> Html {
    if report.damage.is_empty() && archive.is_none() {
        return Html::default();
    }
    let row = |damage: &Damage| html! { <li>{ prose(&language.say(damage)) }</li> };
    html! {
        <section class="damage" role="alert">
            <h3>{ language.say(&Word::Damage) }</h3>
            <ul>
                if let Some(archive) = archive { <li>{ prose(archive) }</li> }
                { for report.damage.iter().map(row) }
            </ul>
        </section>
    }
}

/// The findings as a text for a colleague.
pub(super) fn report_copy(text: String, language: Language) -> Html {
    html! {
        <div class="copy-report">
            <CopyButton {language} label={language.say(&Word::Report)} {text} />
            <small>{ language.say(&Word::ReportAbout) }</small>
        </div>
    }
}
