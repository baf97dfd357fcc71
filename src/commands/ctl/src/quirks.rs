//! Behavior that differs between etcdctl releases, with one named flag per difference. Differences
//! in the commands' flags and help text are marked in `table/*.txt` instead.

use units::Release;

/// The version-specific behavior of one etcdctl release.
#[derive(Debug, PartialEq, Eq)]
pub struct Quirks {
    /// Whether tables use box-drawing borders and leave long cells unwrapped.
    pub(crate) unicode_tables: bool,
    /// Whether `endpoint status` prints the storage version, quota and downgrade status.
    pub(crate) prints_storage_status: bool,
    /// Whether `endpoint hashkv` prints the revision that was hashed.
    pub(crate) prints_hash_revision: bool,
    /// Whether `-w fields` output omits a header revision of 0, and prints IDs in hex with `--hex`.
    pub(crate) terse_fields: bool,
    /// Whether Go quotes the DEL character as `\x7f` instead of `\u007f`.
    pub(crate) escapes_del_as_hex: bool,
    /// Whether watch responses in JSON include `CancelReason`, and use `null` for an empty event
    /// list.
    pub(crate) prints_cancel_reason: bool,
    /// Whether every `member` command honors `--hex` in JSON output, with the same field names as
    /// in ordinary JSON output.
    pub(crate) hex_member_json: bool,
    /// Whether `member promote` supports JSON and protobuf output, and `member add` says when it
    /// added a learner.
    pub(crate) reports_learners: bool,
    /// Whether `defrag` prints how long it took.
    pub(crate) prints_defrag_duration: bool,
    /// Whether `etcdutl defrag` reports a missing database as an error instead of panicking.
    pub(crate) checks_database_exists: bool,
    /// Whether `del KEY END` warns and waits two seconds, unless `--range` is given.
    pub warns_of_ranges: bool,
    /// Whether `get` has flags for the minimum and maximum create and mod revisions.
    pub bounds_revisions: bool,
    /// Whether etcdctl has the bug that truncates single-quoted arguments read from stdin. The bug
    /// cuts the text at an index computed from the number of arguments instead of the text's
    /// length.
    pub(crate) truncates_single_quotes: bool,
    /// Whether `ETCDCTL_API` is checked. The simulator accepts only version 3.
    pub(crate) checks_api_version: bool,
    /// Whether `--insecure-skip-tls-verify` alone enables TLS.
    pub(crate) skip_verify_enables_tls: bool,
    /// Whether `endpoint health` configures its clients as other commands do, and
    /// `endpoint status`, `endpoint hashkv` and `defrag` create one client per endpoint.
    pub(crate) uniform_endpoint_clients: bool,
    /// Whether `snapshot status` prints the storage version in the simple, table and fields
    /// formats. This also selects the newer wording of some `snapshot` errors.
    pub(crate) prints_snapshot_version: bool,
    /// Whether protobuf messages printed as text have no trailing space.
    pub(crate) trims_messages: bool,
    /// Whether `alarm disarm -w fields` panics because the response has no header.
    pub(crate) disarm_panics_in_fields: bool,
    /// Whether `role get` labels a permission whose key is empty as a prefix.
    pub(crate) marks_empty_prefix: bool,
    /// Whether `elect --listen` zeroes the `count` and `more` fields when it reports a leader's
    /// later values, instead of copying those fields from its latest range response.
    pub(crate) observer_resets_count: bool,
    /// Whether `snapshot save` includes the gRPC status code in server errors.
    pub(crate) snapshot_errors_have_code: bool,
    /// Whether `move-leader` prompts for a password and reads environment variables only once,
    /// instead of for every endpoint.
    pub(crate) move_leader_logs_in_once: bool,
    /// Whether `snapshot status` checks the page types of the two bbolt meta pages.
    pub(crate) checks_meta_pages: bool,
    /// Whether JSON output is `null` instead of an empty list when no endpoint responded.
    pub(crate) empty_list_is_null: bool,
    /// Whether help text uses tab-aligned columns, and goes to stdout even after an error.
    pub(crate) tabbed_help: bool,
    /// Whether cobra's error message is repeated at the end of the output.
    pub(crate) prints_errors_twice: bool,
    /// Whether the root command already has its `--help` flag while cobra looks up the subcommand.
    pub(crate) registers_help_early: bool,
    /// Whether running a program with an empty name fails with Go's `exec: no command`.
    pub(crate) reports_empty_command: bool,
    /// Whether the `snapshot restore` error about mismatched peer URLs also shows the original URL
    /// from which each address was resolved.
    pub(crate) prints_url_resolution: bool,
}

static V3_5: Quirks = build_quirks(false);
static V3_7: Quirks = build_quirks(true);

const fn build_quirks(is_3_7: bool) -> Quirks {
    Quirks {
        unicode_tables: is_3_7,
        prints_storage_status: is_3_7,
        prints_hash_revision: is_3_7,
        terse_fields: is_3_7,
        escapes_del_as_hex: is_3_7,
        prints_cancel_reason: is_3_7,
        hex_member_json: is_3_7,
        reports_learners: is_3_7,
        prints_defrag_duration: is_3_7,
        checks_database_exists: is_3_7,
        warns_of_ranges: is_3_7,
        bounds_revisions: is_3_7,
        truncates_single_quotes: !is_3_7,
        checks_api_version: !is_3_7,
        skip_verify_enables_tls: is_3_7,
        uniform_endpoint_clients: is_3_7,
        prints_snapshot_version: is_3_7,
        trims_messages: is_3_7,
        disarm_panics_in_fields: !is_3_7,
        marks_empty_prefix: !is_3_7,
        observer_resets_count: is_3_7,
        snapshot_errors_have_code: is_3_7,
        move_leader_logs_in_once: is_3_7,
        checks_meta_pages: is_3_7,
        empty_list_is_null: is_3_7,
        tabbed_help: !is_3_7,
        prints_errors_twice: !is_3_7,
        registers_help_early: is_3_7,
        reports_empty_command: is_3_7,
        prints_url_resolution: !is_3_7,
    }
}

impl Quirks {
    pub const fn for_release(release: Release) -> &'static Self {
        match release {
            Release::V3_5 => &V3_5,
            Release::V3_7 => &V3_7,
        }
    }
}
