//! The commands that etcdscope recommends for real clusters. The snapshot report, the error
//! catalog, hints, lessons and challenges all take them from here, and
//! `scripts/procedures/check.mjs` runs them against real etcd, in bash and zsh.
//!
//! A line of `procedures.txt` is `procedure/step COMMAND`, or `PLACEHOLDER DEFAULT`. A line that
//! starts with `|` continues the previous one. Placeholders are words in capitals. One that has neither a value nor a default stays for the reader to fill
//! in. A default may contain other placeholders. Lesson files refer to steps and placeholders by
//! name and run them in the simulator's shell, so keep the names, and use only what that shell has.
//!
//! A script's comments are for the operator. The other reasons are here, because the file is compiled
//! into the app:
//!
//! * **`bash -eu <<'EOF'`**: an interactive zsh runs a pasted comment as a command, and `exit` would
//!   close the operator's shell. The script also stops at the first error, and changes no variable
//!   outside it.
//! * **`reclaim-space/compact`**: without `--physical`, etcd responds before it has deleted
//!   anything, and the defragmentation that follows frees almost nothing. etcdctl's default timeout
//!   of 5 s is too short for 200 MB.
//! * **`reclaim-space/defragment`**: a member serves no requests while it is defragmented. `defrag
//!   --cluster` takes members in any order, and moves on after a timeout while the previous member
//!   is still busy. The loop takes the leader last, fails at the first error, and does not start
//!   while a member is down. The patterns match the columns IS LEADER and IS LEARNER in every
//!   release. A learner rejects the request, and would raise the alarm again, so the step then fails
//!   and says what is left to do. The endpoint is set through the environment, because etcdctl
//!   rejects `--endpoints` when `ETCDCTL_ENDPOINTS` is exported. It needs no jq, which many nodes
//!   lack.
//! * **Its checks**: on 3.5.0 to 3.5.5, a crash during defragmentation can make the member
//!   inconsistent (etcd pull request 14730). Before 3.4.38, 3.5.23 and 3.6.5, so can a snapshot that
//!   arrives meanwhile. On any release, a lagging member leaves the cluster without a spare. The
//!   committed index is read once, so that a busy cluster can pass. The check also precedes
//!   `compaction 0`, which would wait ten minutes for a member that is cut off.
//! * **Its password**: etcdctl would read it from standard input, which is the script. The script
//!   therefore asks once, at the terminal.
//! * **`ctl`**: the new bash lacks the operator's aliases and functions, so its etcdctl could reach
//!   another cluster than the other steps do.
//! * **`reclaim-space/disarm`**: `alarm disarm` clears every alarm, including a CORRUPT that was
//!   raised after the advice was given. `clear-corrupt` is for when the member has been replaced.
//! * **`REVISION`** sets its output format through the environment, because etcdctl rejects `-w` when
//!   `ETCDCTL_WRITE_OUT` is exported.
//! * **`check-members`** names every member, because `--cluster` and `member list` need a quorum.
//! * **`move-leader`** needs etcdctl 3.4.21, 3.5.5 or later. Earlier ones reject every `ETCDCTL_`
//!   variable in this subcommand.
//! * **`restore/move-data`** first checks for `--bump-revision`, so that an old etcdutl fails while
//!   the data is still in place.
//! * **`compaction 0` in the defragmentation loop** discards nothing. `--physical` waits only for the member that
//!   received the request, and the others may be far behind. A second physical compaction waits for
//!   the member's running one before it fails with "compacted" (`compactBarrier` in `kvstore.go`).
//! * **`restore/restore`**: without the three cluster flags, each member becomes a separate cluster
//!   with the peer URL `http://localhost:2380`. The last two flags make clients discard their
//!   caches instead of keeping objects that the backup lacks.
//! * **The staging directory in that step**: etcdutl rejects a directory that contains anything,
//!   even `lost+found`, and leaves files behind when it fails. `chown` runs only if the data
//!   directory belongs to another user, which is never the case in the simulator.
//! * **`move-data`** renames the data instead of deleting it, so a mistake loses nothing. It
//!   renames `member`, because the data directory may be a mount point. Pasted lines run even after
//!   an earlier one has failed, so the step itself checks that no process has the database open.
//!   `-ef` compares inodes, so it also finds an etcd in a container, and needs no `fuser` or `lsof`.
//! * **`replace-member/start`**: `MEMBER_FLAGS` stands for the member's existing flags, including
//!   its TLS and listen flags. The default fits only a member with plain HTTP and IP addresses, as
//!   in the simulator. Advice for real clusters must override it.
//! * **`compare-hashes`**: without `--rev`, each member hashes its own latest revision, so healthy
//!   members differ while clients write.
//! * **`stop-control-plane`** tries crictl before it stops anything, and the wait fails if crictl
//!   does. The spaces in the pattern exclude containers such as `etcd-backup`. The wait names bash
//!   because a shell without `[[` would end the loop at once and report success. It never
//!   ends if another Pod on the node has a container named exactly `etcd`.

const PROCEDURES: &str = include_str!("procedures.txt");

/// Returns the commands of a procedure (`reclaim-space`) or of one step (`reclaim-space/compact`),
/// with `values` substituted for their placeholders. Returns an empty list for an unknown name.
pub fn commands(name: &str, values: &[(&str, &str)]) -> Vec<String> {
    let mut commands = Vec::new();
    for (step, command) in procedure_entries() {
        let procedure = step.split_once('/').map(|(procedure, _)| procedure);
        if procedure.is_some_and(|procedure| name == procedure || name == step) {
            commands.push(fill_placeholders(&command, values));
        }
    }
    commands
}

/// Returns the shell command for one step of a procedure, such as `reclaim-space/compact`, with
/// `values` substituted for its placeholders.
pub fn command(step: &str, values: &[(&str, &str)]) -> String {
    let commands = commands(step, values);
    debug_assert_eq!(commands.len(), 1, "{step} is not a single step");
    commands.concat()
}

/// Expands a reference to a procedure, such as `reclaim-space REVISION=4`, into shell commands.
/// Lessons and the error catalog use such references. Each is a procedure or step name followed by
/// `PLACEHOLDER=value` pairs. A value extends to the next pair, so it may contain spaces.
///
/// Returns `None` if the name is unknown, or if a pair names a placeholder that the commands do not
/// use.
pub fn expand_procedure_reference(reference: &str) -> Option<Vec<String>> {
    let (name, mut rest) = reference.split_once(' ').unwrap_or((reference, ""));
    let mut values = Vec::new();
    while !rest.is_empty() {
        let (placeholder, value) = split_assignment(rest.trim_start())?;
        let mut spaces = value.match_indices(' ').map(|(at, _)| at);
        let end = spaces.find(|at| split_assignment(&value[at + 1..]).is_some());
        let (value, after) = value.split_at(end.unwrap_or(value.len()));
        values.push((placeholder, value));
        rest = after;
    }
    let unfilled = commands(name, &[]);
    let is_used = |value: &(&str, &str)| commands(name, &[(value.0, "")]) != unfilled;
    (!unfilled.is_empty() && values.iter().all(is_used)).then(|| commands(name, &values))
}

fn procedure_entries() -> Vec<(&'static str, String)> {
    let mut entries: Vec<(&str, String)> = Vec::new();
    for line in PROCEDURES.lines() {
        match (line.strip_prefix('|'), entries.last_mut()) {
            (Some(rest), Some((_, text))) => {
                text.extend(["\n", rest.strip_prefix(' ').unwrap_or(rest)]);
            }
            _ => entries.extend(
                line.split_once(' ')
                    .map(|(name, text)| (name, text.to_owned())),
            ),
        }
    }
    entries
}

const fn is_placeholder_char(ch: char) -> bool {
    ch.is_ascii_uppercase() || ch == '_'
}

/// Splits text that starts with `PLACEHOLDER=` into the placeholder and the rest.
fn split_assignment(text: &str) -> Option<(&str, &str)> {
    let (name, rest) = text.split_once('=')?;
    (!name.is_empty() && name.chars().all(is_placeholder_char)).then_some((name, rest))
}

fn fill_placeholders(command: &str, values: &[(&str, &str)]) -> String {
    let (mut filled, entries) = (String::new(), procedure_entries());
    for part in command.split_inclusive(|ch| !is_placeholder_char(ch)) {
        let word = part.trim_end_matches(|ch| !is_placeholder_char(ch));
        let given = values.iter().find(|(name, _)| *name == word).copied();
        if let Some((_, value)) = given {
            filled += value;
        } else if let Some((_, default)) = entries.iter().find(|(name, _)| *name == word) {
            filled += &fill_placeholders(default, values);
        } else {
            filled += word;
        }
        filled += &part[word.len()..];
    }
    filled
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholder_uses_given_value_then_default_then_stays_unfilled() {
        let compact = |values| command("reclaim-space/compact", values);
        assert!(compact(&[("REVISION", "4")]).starts_with("etcdctl compaction 4 --"));
        assert!(compact(&[]).starts_with("etcdctl compaction $(ETCDCTL_WRITE_OUT=fields etcdctl"));
        assert_eq!(
            command("restore-single-node/restore", &[("DATA_DIR", "d")]),
            "etcdutl snapshot restore SNAPSHOT --data-dir=NEW_DATA_DIR"
        );
    }

    #[test]
    fn placeholder_value_in_a_procedure_reference_may_contain_spaces() {
        let expanded = expand_procedure_reference(
            "move-leader MEMBER_ID=$(cut -d, -f1 a=b) LEADER_URL=host:1",
        );
        let expected = "ETCDCTL_ENDPOINTS=host:1 etcdctl move-leader $(cut -d, -f1 a=b)";
        assert_eq!(expanded, Some(vec![expected.to_owned()]));
        assert_eq!(
            expand_procedure_reference("reclaim-space").map(|all| all.len()),
            Some(3)
        );
    }

    #[test]
    fn placeholders_are_filled_in_defaults_but_not_in_given_values() {
        let start = |values| command("replace-member/start", values);
        assert!(start(&[("NAME", "a")]).starts_with("etcd --name=a "));
        assert!(start(&[("NAME", "a"), ("MEMBER_FLAGS", "NAME")]).starts_with("etcd NAME "));
    }

    #[test]
    fn references_in_existing_lesson_files_stay_valid() {
        for reference in [
            "reclaim-space/compact REVISION=1",
            "reclaim-space/defragment",
            "reclaim-space/disarm",
            "log-in/root PASSWORD=a",
            "replace-member/remove MEMBER_ID=a",
            "replace-member/move-data DATA_DIR=a",
            "replace-member/add NAME=a PEER_URL=b",
            "replace-member/start NAME=a DATA_DIR=b INITIAL_CLUSTER=c PEER_URL=d CLIENT_URL=e",
            "restore/move-data DATA_DIR=a",
            "restore/restore SNAPSHOT=a DATA_DIR=b NAME=c INITIAL_CLUSTER=d PEER_URL=e",
            "restore-single-node/restore SNAPSHOT=a NEW_DATA_DIR=b",
            "move-leader/move LEADER_URL=a MEMBER_ID=b",
            "stop-control-plane/stop",
            "stop-control-plane/wait",
            "start-control-plane/start",
        ] {
            let commands = expand_procedure_reference(reference);
            assert_eq!(commands.map(|all| all.len()), Some(1), "{reference}");
        }
    }

    #[test]
    fn long_step_is_a_commented_bash_script() {
        for (step, _) in procedure_entries()
            .iter()
            .filter(|(name, _)| name.contains('/'))
        {
            let text = command(step, &[]);
            if text.contains('\n') {
                assert!(
                    text.contains("bash -eu <<'EOF'\n") && text.ends_with("\nEOF"),
                    "{text}"
                );
                assert!(text.contains("\n# "), "{text}");
                assert!(text.lines().all(|line| line.len() <= 110), "{text}");
            } else {
                assert!(text.len() < 300, "{step} is too long for one line");
            }
        }
    }

    #[test]
    fn misspelled_procedure_or_placeholder_name_is_rejected() {
        for reference in [
            "",
            "reclaim",
            "REVISION",
            "reclaim-space/shrink",
            "reclaim-space 4",
            "reclaim-space REVISON=4",
        ] {
            assert_eq!(expand_procedure_reference(reference), None, "{reference}");
        }
    }
}
