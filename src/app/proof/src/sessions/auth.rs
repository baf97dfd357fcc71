//! Users, roles, rights: built up, looked at, and asked for by everyone once they are checked.

use super::{known::Member, text::SessionText};

/// One line about rights, or the few that switch them on.
pub(super) fn step(tale: &mut SessionText) {
    if !tale.known.peopled {
        return people(tale);
    }
    match tale.dice.below(24) {
        0..4 if !tale.known.guarded => enable(tale),
        0..8 => rights(tale),
        8..13 => users(tale),
        13..18 => tale.any(&[
            "user list%j",
            "role list%j",
            "role get r1",
            "role get%j r1",
            "role get %R%f",
            "user get ann",
            "user get%j %u",
            "user get --detail ann",
            "user get %u --detail",
            "auth status%j",
            "auth status",
        ]),
        18 if tale.known.guarded => {
            tale.surely("auth disable");
            tale.known.guarded = false;
            tale.known.token = false;
        }
        18..21 => wrong(tale),
        _ => asked(tale),
    }
}

/// Two users, each with a role of their own.
fn people(tale: &mut SessionText) {
    tale.known.peopled = true;
    tale.known.marked = true;
    tale.surely("user add ann:pw");
    tale.surely("role add r1");
    tale.any(&[
        "role grant-permission r1 readwrite %k",
        "role grant-permission r1 readwrite --prefix %k",
        "role grant-permission r1 read --from-key %k",
        "role grant-permission r1 readwrite a d",
        "role grant-permission r1 write '' --prefix",
    ]);
    tale.surely("user grant-role ann r1");
    if tale.dice.percent(50) {
        tale.surely("user add bob:pw");
        tale.surely("role add r2");
        tale.any(&["user grant-role bob r2", "user grant-role bob r1"]);
    }
}

fn enable(tale: &mut SessionText) {
    if !tale.known.rooted {
        if tale.dice.percent(20) {
            tale.ctl("auth enable");
        }
        tale.surely("user add root:pw");
        if tale.known.root_role {
            tale.surely("user grant-role root root");
        }
        tale.known.rooted = true;
    }
    if tale.known.members[0] == Member::Up {
        tale.run("etcdctl auth enable");
    } else {
        tale.surely("auth enable");
    }
    tale.known.guarded = true;
}

fn rights(tale: &mut SessionText) {
    tale.any(&[
        "role grant-permission%j %R read %k",
        "role grant-permission %R write %k",
        "role grant-permission %R readwrite %k %k",
        "role grant-permission %R read --prefix %k",
        "role grant-permission %R readwrite --from-key %k",
        "role grant-permission --prefix=true r1 write /app/",
        "role revoke-permission %R %k",
        "role revoke-permission%j %R %k %k",
        "role revoke-permission %R --prefix %k",
        "role revoke-permission r1 --from-key %k",
        "user grant-role%j %u %R",
        "user grant-role ann r2",
        "user revoke-role%j %u %R",
        "role add %R",
        "role add%j r3",
        "role delete%j %R",
    ]);
}

fn users(tale: &mut SessionText) {
    let rootless = |pattern: &str| !pattern.contains("root");
    let pattern = tale.dice.one(&[
        "user add eve:pw",
        "user add eve --new-user-password=pw",
        "user add eve --no-password",
        "user add ann:pw",
        "user delete eve",
        "user delete%j eve",
        "user delete bob",
        "user add '':pw",
        "user add eve:",
        "user add%j dan:x:y",
    ]);
    if tale.dice.percent(75) && rootless(pattern) {
        return tale.ctl(pattern);
    }
    let user = tale.dice.one(&["eve", "dan", "nobody"]);
    let verb = tale.dice.one(&["user passwd", "user add"]);
    let line = tale.line(&format!("{verb} {user} --interactive=false"));
    let body = tale.dice.one(&["pw\n", "new word\n", "", "\n"]);
    tale.run_reading(&line, body);
}

/// Everything that rights decide, asked by someone.
fn asked(tale: &mut SessionText) {
    tale.any(&[
        "get %k%j",
        "put %k %v",
        "put %k %v --prev-kv",
        "del %k",
        "del --prefix %k --prev-kv",
        "get --prefix ''",
        "get --from-key %k",
        "get %k %k",
        "watch %k -w yaml",
        "lease list",
        "lease revoke %L",
        "lease timetolive %L --keys",
        "member list",
        "endpoint status",
        "endpoint health",
        "endpoint hashkv",
        "alarm list",
        "alarm disarm",
        "defrag",
        "compaction %r",
        "move-leader %L",
        "snapshot save out.db",
        "get %k --consistency=s",
        "put --lease=%L %k %v",
        "get %k --rev=%r",
        "lock --ttl=60 %k true",
        "version",
    ]);
}

fn wrong(tale: &mut SessionText) {
    tale.any(&[
        "user",
        "role",
        "auth",
        "user add",
        "user add ann bob",
        "user delete",
        "user get",
        "user get ann bob",
        "user list x",
        "user grant-role ann",
        "user revoke-role ann",
        "user grant-role ann r1 r2",
        "role add",
        "role add a b",
        "role get",
        "role delete",
        "role grant-permission r1",
        "role grant-permission r1 read",
        "role list x",
        "role grant-permission r1 rw a",
        "role grant-permission r1 READ a",
        "role grant-permission r1 read a b c",
        "role revoke-permission r1",
        "role grant-permission r1 read a b --prefix",
        "role grant-permission r1 read a --prefix --from-key",
        "role revoke-permission r1 a b --from-key",
        "auth enable x",
        "auth status x",
        "auth enabel",
        "user add eve:pw --no-password",
        "user add eve:pw --new-user-password=x",
        "role grant r1 read a",
    ]);
}
