//! Where the releases of etcdctl print or do otherwise, a named rule each; what differs in the
//! commands' own words stands beside them in `table/*.txt`.

use units::Release;

/// The rules of one release.
#[derive(Debug, PartialEq, Eq)]
pub struct Manner {
    /// Tables have drawn borders, and cells are as wide as what they hold.
    pub(crate) drawn_tables: bool,
    /// `endpoint status` tells storage version, quota and a downgrade.
    pub(crate) tells_storage: bool,
    /// `endpoint hashkv` tells at which revision.
    pub(crate) tells_hash_revision: bool,
    /// The fields format leaves out a revision of 0, and writes ids in hex for `--hex`.
    pub(crate) terse_fields: bool,
    /// Go writes the delete character as `\x7f`, not as `\u007f`.
    pub(crate) short_delete: bool,
    /// Watch answers in JSON have a reason, and null where nothing happened.
    pub(crate) tells_cancel_reason: bool,
    /// All answers about members know `--hex` in JSON, by the names that they have without it.
    pub(crate) hex_members: bool,
    /// A promotion is told in JSON and protobuf too, and an addition says that it is a learner.
    pub(crate) tells_learners: bool,
    /// `defrag` tells how long it took.
    pub(crate) times_defrag: bool,
    /// `etcdutl defrag` looks whether there is a database.
    pub(crate) misses_database: bool,
    /// `del KEY END` gives two seconds to think, unless told `--range`.
    pub warns_of_ranges: bool,
    /// `get` has flags for the lowest and highest revisions.
    pub bounds_revisions: bool,
    /// In lines of input, `'…'` is cut by the number of words instead of its own length.
    pub(crate) cuts_single_quotes: bool,
    /// `ETCDCTL_API` chooses the version of the API, and only 3 is one.
    pub(crate) asks_api_version: bool,
    /// `--insecure-skip-tls-verify` alone is a wish for TLS.
    pub(crate) skipping_means_tls: bool,
    /// `endpoint health` builds a client as other commands do.
    pub(crate) plain_health: bool,
    /// `snapshot save` tells the server's version.
    pub(crate) tells_saved_version: bool,
    /// A message told as text has no blank at its end.
    pub(crate) trims_messages: bool,
    /// `alarm disarm` in fields breaks over an answer without a header.
    pub(crate) needs_header: bool,
    /// All keys are told as those with an empty prefix.
    pub(crate) marks_empty_prefix: bool,
    /// Observers of an election tell each leader without what the first look counted.
    pub(crate) observes_anew: bool,
    /// `snapshot save` tells a refusal with its gRPC code.
    pub(crate) quotes_snapshot_refusals: bool,
    /// `move-leader` asks for a password once, and reads variables once.
    pub(crate) one_login: bool,
    /// `snapshot status` looks at the types of the first two pages.
    pub(crate) checks_meta_pages: bool,
    /// Where no endpoint answered, JSON has null instead of an empty list.
    pub(crate) nulls_empty_rows: bool,
    /// Help stands in columns of tabs, on standard output even beside an error.
    pub(crate) help_in_columns: bool,
    /// What cobra complains of is said once more at the end.
    pub(crate) errors_twice: bool,
    /// The root has its `--help` while cobra still looks for the command.
    pub(crate) helps_early: bool,
    /// Go has words of its own for a program without a name.
    pub(crate) names_no_command: bool,
    /// A restore tells what each address that differs was resolved from.
    pub(crate) quotes_resolved_urls: bool,
}

static V3_5: Manner = rules(false);
static V3_7: Manner = rules(true);

const fn rules(newer: bool) -> Manner {
    Manner {
        drawn_tables: newer,
        tells_storage: newer,
        tells_hash_revision: newer,
        terse_fields: newer,
        short_delete: newer,
        tells_cancel_reason: newer,
        hex_members: newer,
        tells_learners: newer,
        times_defrag: newer,
        misses_database: newer,
        warns_of_ranges: newer,
        bounds_revisions: newer,
        cuts_single_quotes: !newer,
        asks_api_version: !newer,
        skipping_means_tls: newer,
        plain_health: newer,
        tells_saved_version: newer,
        trims_messages: newer,
        needs_header: !newer,
        marks_empty_prefix: !newer,
        observes_anew: newer,
        quotes_snapshot_refusals: newer,
        one_login: newer,
        checks_meta_pages: newer,
        nulls_empty_rows: newer,
        help_in_columns: !newer,
        errors_twice: !newer,
        helps_early: newer,
        names_no_command: newer,
        quotes_resolved_urls: !newer,
    }
}

impl Manner {
    pub const fn of(release: Release) -> &'static Self {
        match release {
            Release::V3_5 | Release::Unnamed => &V3_5,
            Release::V3_7 => &V3_7,
        }
    }
}
