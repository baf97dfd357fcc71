//! Formats a snapshot report as plain text. The text contains sizes and key names, but no values.

mod comparison;
mod strings;
mod table;

use std::cmp::Reverse;

use kubernetes::ObjectName;
use units::{Say as _, Speech};

use crate::{
    Advice, Digest, Group, KeyRow, Records, Report,
    advice::{
        Remedy, Step, has_corrupt_alarm, has_nospace_alarm, is_near_default_quota,
        kubeadm_connection_hint, summarize_remedy,
    },
    figures::{format_count, format_estimated_size, format_percent, format_size, moment},
};
pub use comparison::format_comparison;
use strings::ReportString;
pub use table::table;

/// The maximum number of rows in the tables of key groups and busiest keys.
const MAX_TABLE_ROWS: usize = 10;

/// The minimum share of the file, in percent, that data must take up to be named as a cause of the
/// file's size.
const SIGNIFICANT_SHARE_PERCENT: u64 = 10;

/// The minimum size at which leases, roles or users are named as a cause of the file's size. A
/// percentage alone is not enough, because a single page is a large share of a nearly empty file.
const MIN_SIGNIFICANT_RECORD_BYTES: u64 = 32 << 10;

/// The number of largest objects that the headline lists when live data fills the database.
const LARGEST_OBJECTS_LISTED: usize = 3;

/// The minimum number of revisions a key needs to be mentioned in the headline.
const BUSY_KEY_MIN_REVISIONS: u64 = 100;

/// Returns a short summary of the report: the state of the database, which data takes up the space,
/// and how to free it.
pub fn headline(report: &Report, speech: Speech<'_>) -> String {
    let file_bytes = report.file_bytes;
    let mut messages = Vec::new();
    if report.is_damaged() {
        messages.push(ReportString::Damaged(format_size(file_bytes)));
    }
    let remedy = summarize_remedy(report);
    if remedy == Remedy::InUse {
        // The alarm stays after a cleanup, until it is disarmed.
        messages.push(ReportString::AlarmOnly(format_size(file_bytes)));
    } else if has_nospace_alarm(report) {
        messages.push(ReportString::Full(format_size(file_bytes)));
    } else if messages.is_empty() && report.alarms.is_empty() {
        messages.push(ReportString::Holds(format_size(file_bytes)));
    }
    if has_corrupt_alarm(report) {
        messages.push(ReportString::CorruptAlarm);
    }
    messages.extend(describe_largest_space_consumers(report));
    messages.extend(describe_busiest_key(report));
    let mut sentences: Vec<String> = messages.iter().map(|message| message.say(speech)).collect();
    if !report.is_damaged() && !has_corrupt_alarm(report) {
        match remedy {
            _ if report.has_unread_records() => {
                sentences.push(ReportString::UnreadRecords.say(speech));
            }
            Remedy::Nothing if is_near_default_quota(report) => {
                sentences.push(ReportString::NearQuota.say(speech));
            }
            Remedy::Could(size) if is_near_default_quota(report) => {
                sentences.extend(
                    [ReportString::NearQuota, ReportString::Shrinks(size)]
                        .map(|text| text.say(speech)),
                );
            }
            remedy => sentences.push(remedy.say(speech)),
        }
        sentences.extend(describe_live_data(report, speech));
    }
    sentences.join(if speech.chinese { "" } else { " " })
}

/// Describes the data that takes up a significant share of the file, largest first. The candidates
/// are the top key group, leases, roles and users.
fn describe_largest_space_consumers(report: &Report) -> Vec<ReportString> {
    let share = |bytes| format_percent(bytes, report.file_bytes);
    let Records {
        leases,
        roles,
        users,
    } = report.records;
    let mut lease_messages = vec![ReportString::LeasesFill(
        format_count(leases.count),
        share(leases.bytes),
    )];
    let unused = report.leases_without_keys;
    // Keys are matched to their leases during the scan, so `unused` is reliable only after it.
    if report.exact && unused > leases.count / 2 {
        lease_messages.push(ReportString::LeasesLeak(format_count(unused)));
    }
    let role_message = ReportString::RolesFill(
        format_count(roles.count),
        roles.count == 1,
        share(roles.bytes),
    );
    let user_message = ReportString::UsersFill(
        format_count(users.count),
        users.count == 1,
        share(users.bytes),
    );
    let mut parts = vec![
        (leases.bytes, lease_messages),
        (roles.bytes, vec![role_message]),
        (users.bytes, vec![user_message]),
    ];
    parts.retain(|(bytes, _)| *bytes >= MIN_SIGNIFICANT_RECORD_BYTES);
    parts.extend(report.groups.first().map(|group| {
        let name = group_name(&group.resource, &group.prefix).to_owned();
        let is_history = group.live_bytes < group.bytes / 2;
        let message = ReportString::Fills(name, share(group.bytes), is_history);
        (group.bytes, vec![message])
    }));
    parts.retain(|(bytes, _)| *bytes >= report.file_bytes / 100 * SIGNIFICANT_SHARE_PERCENT);
    parts.sort_by_key(|(bytes, _)| Reverse(*bytes));
    parts
        .into_iter()
        .flat_map(|(_, messages)| messages)
        .collect()
}

/// Describes the key with the most revisions, if it has at least `BUSY_KEY_MIN_REVISIONS`.
fn describe_busiest_key(report: &Report) -> Vec<ReportString> {
    let Some(row) = report
        .busiest
        .first()
        .filter(|row| row.revisions >= BUSY_KEY_MIN_REVISIONS)
    else {
        return Vec::new();
    };
    let name = key_name(&row.key, row.named.as_ref());
    let writes = row.total_writes.unwrap_or(row.revisions);
    // Advise stopping the writer only if its key fills the file. A client that just renews a small
    // Lease is harmless.
    let is_large = row.bytes >= report.file_bytes / 100 * SIGNIFICANT_SHARE_PERCENT;
    let is_cause = has_nospace_alarm(report) && is_large;
    let mut messages = vec![match report.busiest_writer.clone() {
        Some(writer) => ReportString::WrittenBy(name, format_count(writes), writer, is_cause),
        None => ReportString::Written(name, format_count(writes)),
    }];
    if row.revisions < writes {
        messages.push(ReportString::StillKept(format_count(row.revisions)));
    }
    if is_large && !is_cause {
        messages.push(ReportString::GrowsBack);
    }
    messages
}

/// Formats a key's total number of writes, or returns "unknown" if that number is not known.
pub fn format_total_writes(row: &KeyRow, speech: Speech<'_>) -> String {
    row.total_writes
        .map_or_else(|| ReportString::Unknown.say(speech), format_count)
}

/// Explains the period over which writes per hour are averaged, if the report has one.
pub fn describe_rate_period(report: &Report, speech: Speech<'_>) -> Option<String> {
    let seconds = report.history_seconds?;
    let period = match seconds {
        0..120 => ReportString::Seconds(seconds),
        120..7_200 => ReportString::Minutes(seconds / 60),
        _ => ReportString::Hours(format_count(seconds / 3_600)),
    };
    Some(ReportString::RatePeriod(period.say(speech)).say(speech))
}

/// Describes the largest live key group and objects, if the database is full of live keys and the
/// advised commands would leave more than half of the file in use.
fn describe_live_data(report: &Report, speech: Speech<'_>) -> Option<String> {
    let remaining_bytes = report.advice.last().map(|last| last.leaves_in_use_bytes);
    let is_in_use = remaining_bytes.map_or(report.exact, |remaining_bytes| {
        remaining_bytes > report.file_bytes / 2
    });
    let is_mostly_keys = report.space.live >= report.records.bytes();
    if !has_nospace_alarm(report) || !is_in_use || !is_mostly_keys || !report.damage.is_empty() {
        return None;
    }
    let live = report.groups.iter().max_by_key(|group| group.live_bytes)?;
    let objects = report
        .largest
        .iter()
        .take(LARGEST_OBJECTS_LISTED)
        .map(|row| {
            let name = key_name(&row.key, row.named.as_ref());
            format!("`{name}` ({})", format_size(row.bytes))
        });
    let objects: Vec<String> = objects.collect();
    let share = format_percent(live.live_bytes, report.space.live);
    let separator = if speech.chinese { "、" } else { ", " };
    Some(
        ReportString::InUse(
            group_name(&live.resource, &live.prefix).to_owned(),
            share,
            objects.join(separator),
        )
        .say(speech),
    )
}

/// Formats the complete report. `file` is the file name to print at the start.
pub fn format_report(file: &str, report: &Report, speech: Speech<'_>) -> String {
    let translate = |word: ReportString| word.say(speech);
    let mut text = format!("{file}: {}\n\n", headline(report, speech));
    text += &format!("{}\n\n", format_metadata(report, speech));
    text += &format_table_with_headings(
        [ReportString::Space].map(translate),
        space_usage_rows(report, speech).into_iter(),
    );
    if !report.advice.is_empty() {
        let heading = match has_nospace_alarm(report) || is_near_default_quota(report) {
            true => ReportString::Advice,
            false => ReportString::Smaller,
        };
        text += &format!(
            "{}\n{}\n",
            translate(heading),
            format_advice(report, speech)
        );
    }
    let headings = [
        ReportString::Groups,
        ReportString::Bytes,
        ReportString::LiveBytes,
        ReportString::Revisions,
        ReportString::Keys,
    ];
    text += &format_table_with_headings(
        headings.map(translate),
        report.groups.iter().take(MAX_TABLE_ROWS).map(group_row),
    );
    let headings = [
        ReportString::Busiest,
        ReportString::Bytes,
        ReportString::Revisions,
        ReportString::Writes,
    ];
    text += &format_table_with_headings(
        headings.map(translate),
        report
            .busiest
            .iter()
            .take(MAX_TABLE_ROWS)
            .map(|row| busiest_key_row(row, speech)),
    );
    let damage = report.damage.iter().map(|damage| vec![damage.say(speech)]);
    text += &format_table_with_headings([ReportString::Damage].map(translate), damage);
    text.truncate(text.trim_end().len());
    text + "\n"
}

/// Formats a table with a heading row, followed by an empty line. Returns an empty string if there
/// are no rows.
fn format_table_with_headings(
    headings: impl IntoIterator<Item = String>,
    rows: impl Iterator<Item = Vec<String>>,
) -> String {
    let mut all_rows = vec![headings.into_iter().collect()];
    all_rows.extend(rows);
    match all_rows.len() {
        1 => String::new(),
        _ => table(&all_rows) + "\n",
    }
}

/// Returns the display name of a key group: its `kubectl` resource name if it has one, otherwise
/// its key prefix.
pub fn group_name<'a>(resource: &'a str, prefix: &'a str) -> &'a str {
    if resource.is_empty() {
        prefix
    } else {
        resource
    }
}

/// Returns the display name of a key: `resource/name -n namespace` for a Kubernetes object,
/// otherwise the key itself.
pub fn key_name(key: &str, named: Option<&ObjectName>) -> String {
    let Some(named) = named else {
        return key.to_owned();
    };
    let ObjectName {
        resource,
        namespace,
        name,
    } = named;
    match namespace.as_str() {
        "" => format!("{resource}/{name}"),
        namespace => format!("{resource}/{name} -n {namespace}"),
    }
}

fn format_metadata(report: &Report, speech: Speech<'_>) -> String {
    let mut facts = Vec::new();
    if !report.release.is_empty() {
        facts.push(ReportString::Release(report.release.clone()));
    }
    facts.push(ReportString::Revision(report.revision));
    if report.compacted > 0 {
        facts.push(ReportString::Compacted(report.compacted));
    }
    facts.push(ReportString::Counts(
        format_count(report.keys),
        format_count(report.revisions),
    ));
    facts.extend(report.saved_at.map(|at| ReportString::Saved(moment(at))));
    facts.extend(match report.digest {
        // A truncated file is reported as such.
        Digest::None if report.is_damaged() => None,
        Digest::None => Some(ReportString::NoChecksum),
        Digest::Unchecked => Some(ReportString::Unchecked),
        Digest::Checking => Some(ReportString::Checking),
        Digest::Right => Some(ReportString::Right),
        Digest::Wrong => Some(ReportString::Wrong),
    });
    let facts: Vec<String> = facts.iter().map(|word| word.say(speech)).collect();
    let mut text = facts.join(", ");
    if !report.exact {
        let share = format_percent(report.pages_read, report.pages);
        text += &format!("\n{}", ReportString::Estimate(share).say(speech));
    }
    text
}

/// Returns the rows of the space usage table: one per kind of data, then the total, which is the
/// file size.
fn space_usage_rows(report: &Report, speech: Speech<'_>) -> Vec<Vec<String>> {
    let space = &report.space;
    let mut parts = vec![
        (ReportString::Live, space.live),
        (ReportString::History, space.history),
        (ReportString::Waste, space.waste),
        (ReportString::Free, space.free),
    ];
    let records = [
        (ReportString::Leases, report.records.leases.bytes),
        (ReportString::Roles, report.records.roles.bytes),
        (ReportString::Users, report.records.users.bytes),
    ];
    parts.extend(records.into_iter().filter(|(_, bytes)| *bytes > 0));
    parts.push((ReportString::Rest, report.other_bytes()));
    parts.push((ReportString::All, report.file_bytes));
    let row = |(word, bytes): (ReportString, u64)| {
        vec![
            word.say(speech),
            format_count(bytes),
            format_percent(bytes, report.file_bytes),
        ]
    };
    parts.into_iter().map(row).collect()
}

/// Describes what an advised command does. For compaction and defragmentation, it includes the
/// resulting database size.
pub fn describe_advice(advice: &Advice, exact: bool, speech: Speech<'_>) -> String {
    let does = advice.step.say(speech);
    match advice.step {
        Step::Compact | Step::Defragment | Step::DefragmentAll => {
            let [left, used] = [advice.leaves_bytes, advice.leaves_in_use_bytes]
                .map(|bytes| format_estimated_size(bytes, exact));
            ReportString::Leaves(does, left, used).say(speech)
        }
        Step::Connect | Step::LogIn | Step::Disarm => does,
    }
}

/// Returns a note on setting up kubeadm's certificates before running the advised commands. Returns
/// `None` unless this is a Kubernetes database and the advised commands don't already set up the
/// connection.
pub fn connection_note(report: &Report, speech: Speech<'_>) -> Option<String> {
    kubeadm_connection_hint(report).map(|line| ReportString::Connection(line).say(speech))
}

/// Returns how to defragment offline, if the advised script refuses some patch releases of the database's
/// etcd release. The file does not record the patch release.
pub fn defragmentation_note(report: &Report, speech: Speech<'_>) -> Option<String> {
    let may_be_refused = report.release == "3.5" && !report.advice.is_empty();
    may_be_refused.then(|| ReportString::OfflineDefrag.say(speech))
}

/// Formats a numbered explanation of each advised command, followed by the commands. They have no
/// comments between them, because a default zsh would run a pasted comment as a command. They are not
/// indented, because a here-document must end at the start of a line.
fn format_advice(report: &Report, speech: Speech<'_>) -> String {
    let notes = [
        defragmentation_note(report, speech),
        connection_note(report, speech),
    ];
    let mut text: String = notes
        .iter()
        .flatten()
        .flat_map(|note| ["  ", note, "\n"])
        .collect();
    let mut commands = String::new();
    for (number, advice) in (1_usize..).zip(&report.advice) {
        let reason = describe_advice(advice, report.exact, speech);
        text += &format!("  {number}. {reason}\n");
        commands += &format!("{}\n", advice.line);
    }
    format!("{text}\n{commands}")
}

fn group_row(group: &Group) -> Vec<String> {
    let numbers = [group.bytes, group.live_bytes, group.revisions, group.keys];
    [group_name(&group.resource, &group.prefix).to_owned()]
        .into_iter()
        .chain(numbers.map(format_count))
        .collect()
}

fn busiest_key_row(row: &KeyRow, speech: Speech<'_>) -> Vec<String> {
    vec![
        key_name(&row.key, row.named.as_ref()),
        format_count(row.bytes),
        format_count(row.revisions),
        format_total_writes(row, speech),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Alarm, SpaceUsage};

    fn full_database_report() -> Report {
        let group = |prefix: &str, live_bytes| Group {
            prefix: prefix.to_owned(),
            bytes: live_bytes,
            live_bytes,
            keys: 10,
            ..Group::default()
        };
        Report {
            file_bytes: 1_000_000,
            exact: true,
            space: SpaceUsage {
                live: 950_000,
                ..SpaceUsage::default()
            },
            alarms: vec![Alarm {
                member: "1".to_owned(),
                alarm: "NOSPACE".to_owned(),
            }],
            groups: vec![group("/registry/reports/", 760_000), group("/a/", 190_000)],
            largest: vec![KeyRow {
                key: "/registry/reports/shop/nightly".to_owned(),
                bytes: 300_000,
                ..KeyRow::default()
            }],
            ..Report::default()
        }
    }

    #[test]
    fn headline_lists_largest_objects_when_live_data_fills_the_database() {
        let text = headline(&full_database_report(), Speech::ENGLISH);
        let named = "`/registry/reports/` accounts for 80 % of the live data. Largest objects: \
                     `/registry/reports/shop/nightly` (300 kB).";
        assert!(text.ends_with(named), "{text}");
        let not_full = Report {
            alarms: Vec::new(),
            ..full_database_report()
        };
        let text = headline(&not_full, Speech::ENGLISH);
        assert!(!text.contains("nightly"), "{text}");
    }

    #[test]
    fn headline_advises_stopping_a_client_only_if_its_key_fills_the_database() {
        let text = |bytes| {
            let busiest = KeyRow {
                key: "/a".to_owned(),
                revisions: 300,
                bytes,
                ..KeyRow::default()
            };
            let report = Report {
                busiest: vec![busiest],
                busiest_writer: Some("operator".to_owned()),
                ..full_database_report()
            };
            headline(&report, Speech::ENGLISH)
        };
        assert!(text(400_000).contains("by `operator`. Stop that client before"));
        assert!(text(20_000).contains("most recently by `operator`."));
        assert!(!text(20_000).contains("Stop that client"));
    }

    #[test]
    fn headline_mentions_a_corrupt_alarm() {
        let mut report = full_database_report();
        report.alarms[0].alarm = "CORRUPT".to_owned();
        let headline = headline(&report, Speech::ENGLISH);
        assert!(headline.contains("CORRUPT alarm"), "{headline}");
        assert!(!headline.contains("No action is needed"), "{headline}");
    }

    #[test]
    fn headline_marks_estimated_sizes_as_estimates() {
        let early = Report {
            exact: false,
            ..full_database_report()
        };
        let text = headline(&early, Speech::ENGLISH);
        assert!(text.ends_with("of the file has been read."), "{text}");
        let advised = Report {
            advice: vec![crate::Advice {
                leaves_bytes: 100_000,
                ..Default::default()
            }],
            ..early
        };
        let text = headline(&advised, Speech::ENGLISH);
        assert!(text.contains("≈ 100 kB"), "{text}");
    }
}
