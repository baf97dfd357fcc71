//! Tests parsing of code blocks from articles: commands for other machines are reported, and the
//! article's markup is removed.

use super::*;

/// Returns each command in a code block as its command line, the program or host it needs, and the
/// output shown below it.
fn block_commands(text: &str) -> Vec<(String, Option<String>, String)> {
    let mut found: Vec<(String, Option<String>, String)> = Vec::new();
    for piece in parse_code_block(text, false) {
        match piece.part {
            PieceKind::Command(command) => found.push((command.line, command.needs, String::new())),
            PieceKind::Output => {
                found.last_mut().expect("output follows a command").2 += &piece.text;
            }
            PieceKind::Aside => {}
        }
    }
    found
}

#[test]
fn command_for_another_machine_is_reported_with_its_output() {
    for (line, needs) in [
        ("kubectl get pods -A", "kubectl"),
        ("kubectl -n kube-system logs etcd-0 | tail -1", "kubectl"),
        ("sudo systemctl status etcd", "systemctl"),
        ("crictl ps | grep etcd", "crictl"),
        ("docker ps", "docker"),
        ("ssh node1", "ssh"),
        ("wget https://example.org/etcd.tar.gz", "wget"),
        ("curl -LO https://example.org/etcd.tar.gz", "example.org"),
        ("watch \"crictl ps | grep etcd\"", "watch"),
        ("watch -n 1 etcdctl endpoint status", "watch"),
    ] {
        let text = format!("$ etcdctl put a 1\nOK\n$ {line}\nsome output\n$ etcdctl get a\na\n1\n");
        let found = block_commands(&text);
        let actual: Vec<_> = found
            .iter()
            .map(|(line, _, rest)| (line.as_str(), rest.as_str()))
            .collect();
        let expected = [
            ("etcdctl put a 1", "OK"),
            (line, "some output"),
            ("etcdctl get a", "a\n1"),
        ];
        assert_eq!(actual, expected);
        assert_eq!(found[1].1.as_deref(), Some(needs));
        assert_eq!(
            block_commands(&format!("etcdctl put a 1\n{line}\n"))[1]
                .1
                .as_deref(),
            Some(needs)
        );
        // When pasted into a shell, the same line is skipped.
        assert!(
            parse_paste(line)
                .iter()
                .all(|piece| !matches!(piece.part, PieceKind::Command(_))),
            "{line}"
        );
    }
}

#[test]
fn output_of_a_skipped_command_is_not_attached_to_the_previous_one() {
    for line in [
        "cd /opt",
        "exit",
        "docker exec -it etcd sh",
        "",
        "# a remark",
    ] {
        let text = format!("~ $ etcdctl put a 1\nOK\n~ $ {line}\nbye\n~ $ etcdctl get a\n");
        let found = block_commands(&text);
        assert_eq!(found.len(), 2, "{line}: {found:?}");
        assert_eq!(found[0].2, "OK", "{line}");
    }
}

#[test]
fn enter_key_markers_become_empty_lines() {
    let expected = "value(\"a\") = \"b\"\n\ndel a\n\nput a c\n\nEOF";
    for enter_marker in [
        "⏎",
        "↵",
        "<Enter>",
        "[Enter]",
        "(empty line)",
        "<回车>",
        "（空行）",
        "",
    ] {
        for comment_prefix in ["", "# ", "#", "// "] {
            let typed = format!(
                "{comment_prefix}compares:\nvalue(\"a\") = \"b\"\n{enter_marker}\n\
                 {comment_prefix}success requests (get, put, del):\ndel a\n{enter_marker}\n\
                 {comment_prefix}failure requests (get, put, delete):\nput a c\n{enter_marker}\n"
            );
            let interactive = block_commands(&format!("$ etcdctl txn -i\n{typed}SUCCESS\n\n1\n"));
            assert_eq!(interactive.len(), 1);
            assert!(
                interactive[0].0.ends_with(expected),
                "{typed}{}",
                interactive[0].0
            );
            assert!(
                interactive[0].2.starts_with("SUCCESS"),
                "{typed}{}",
                interactive[0].2
            );
            let heredoc = block_commands(&format!("$ etcdctl txn <<EOF\n{typed}EOF\nSUCCESS\n"));
            assert!(heredoc[0].0.ends_with(expected), "{typed}{}", heredoc[0].0);
            assert_eq!(heredoc[0].2, "SUCCESS");
        }
    }
    let bare = "value(\"a\") = \"b\"⏎\n⏎\ndel a\n⏎\nput a c\n⏎\n";
    assert!(
        block_commands(&format!("$ etcdctl txn -i\n{bare}SUCCESS\n"))[0]
            .0
            .ends_with(expected)
    );
    assert_eq!(
        clean_program_input("put a 1\n<Enter>\n").as_deref(),
        Some("put a 1\n\n")
    );
}

#[test]
fn continuation_lines_are_joined_into_one_command() {
    let expected = "etcdctl snapshot save s.db";
    for text in [
        "$ etcdctl snapshot save s.db \\\n>  --cacert=a \\\n>  --cert=b\n",
        "C:\\> etcdctl snapshot save s.db\n",
        "sudo ETCDCTL_API=3 etcdctl snapshot save s.db \\\n  --cacert=a\n",
    ] {
        assert_eq!(block_commands(text)[0].0, expected, "{text}");
    }
    let zsh = "❯ etcdctl put a 'one\nquote> two'\nOK\n❯ cat <<EOF\nheredoc> x\nheredoc> EOF\nx\n";
    let found = block_commands(zsh);
    assert_eq!(found[0].0, "etcdctl put a 'one\ntwo'");
    assert_eq!(
        (found[1].0.as_str(), found[1].2.as_str()),
        ("cat <<EOF\nx\nEOF", "x")
    );
    let json = "$ etcdctl get a -w json | python3 -m json.tool\n";
    assert_eq!(
        block_commands(json)[0].0,
        "etcdctl get a -w json | python3 -m json.tool"
    );
}
