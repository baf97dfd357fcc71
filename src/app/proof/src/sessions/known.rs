//! What a session believes to exist. A wrong belief costs a line its meaning, nothing else.

use super::dice::Dice;

/// The keys of a session; each takes some of them.
const KEYS: [&[u8]; 24] = [
    b"a",
    b"a",
    b"b",
    b"ab",
    b"abc",
    b"b1",
    b"c",
    b"foo",
    b"foo",
    b"foo1",
    b"foo2",
    b"fop",
    b"k",
    b"/",
    b"/app/a",
    b"/app/b",
    b"/app/b/c",
    b"a b",
    b"it's",
    b"say \"x\"",
    "schl\u{fc}ssel".as_bytes(),
    "\u{952e}".as_bytes(),
    b"\xff",
    b"line\nbreak",
];

/// What a member is doing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Member {
    Up,
    Killed,
    Paused,
}

/// A session's small model.
pub(super) struct Known {
    /// The keys that it uses.
    pub(super) keys: Vec<&'static [u8]>,
    /// The key that a pattern named last.
    pub(super) last: &'static [u8],
    /// The store's revision, about.
    pub(super) revision: u64,
    /// The last compaction, about.
    pub(super) compacted: u64,
    /// Whether `$R` holds a revision.
    pub(super) noted: bool,
    /// Leases as a line names them: `$L1`, or a chosen id in hex.
    pub(super) leases: Vec<String>,
    /// How many leases were granted.
    pub(super) granted: usize,
    /// Whether ids of chance stand in keys or pairs.
    pub(super) marked: bool,
    /// How many commands were started in the background.
    pub(super) started: usize,
    /// Those that run, and how each is ended.
    pub(super) jobs: Vec<String>,
    /// Whether someone added a role root: `auth enable` then expects it to be root's.
    pub(super) root_role: bool,
    /// Whether there is a user root.
    pub(super) rooted: bool,
    /// Whether rights are checked.
    pub(super) guarded: bool,
    /// Whether `$T` holds root's token.
    pub(super) token: bool,
    /// Whether there are users and roles.
    pub(super) peopled: bool,
    /// Whether a lease ran out already: that costs real time, once is enough.
    pub(super) expired: bool,
    /// Whether a learner was added: once is enough.
    pub(super) learner: bool,
    /// Whether members have little room, and none was full yet.
    pub(super) tight: bool,
    /// Whether a member failed since the last quiet moment.
    pub(super) shaken: bool,
    /// Whether a new leader gave the leases new ends: of equal lives, none is the first.
    pub(super) led_anew: bool,
    /// The members, from the first.
    pub(super) members: [Member; 3],
}

impl Known {
    /// Nothing exists yet.
    pub(super) fn new(dice: &mut Dice) -> Self {
        Self {
            keys: (0..7).map(|_| dice.one(&KEYS)).collect(),
            last: b"a",
            revision: 1,
            compacted: 0,
            noted: false,
            tight: false,
            leases: Vec::new(),
            granted: 0,
            marked: false,
            started: 0,
            jobs: Vec::new(),
            root_role: false,
            rooted: false,
            guarded: false,
            token: false,
            peopled: false,
            expired: false,
            learner: false,
            shaken: false,
            led_anew: false,
            members: [Member::Up; 3],
        }
    }

    /// The flag that lets a line do everything.
    pub(super) const fn root(&self) -> &'static str {
        if self.guarded { " --user root:pw" } else { "" }
    }

    /// Whether the member answers that is asked when a line names none.
    pub(super) fn first_answers(&self) -> bool {
        self.members[0] == Member::Up
    }

    /// The members that answer, from 1.
    pub(super) fn up(&self) -> Vec<usize> {
        (1..=3)
            .filter(|place| self.members[place - 1] == Member::Up)
            .collect()
    }
}
