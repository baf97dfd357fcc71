//! The ways in which public tutorials write down a terminal session.

use article::Article;
use paste::find_addresses;

use crate::{article_certainty::report, article_conventions::results};

const KEY: &str = "depot/694d81aa00bb0c07";
const NEXT_KEY: &str = "depot/694d81aa00bb0c0b";

#[test]
fn prompted_command_is_found_whatever_the_blocks_label() {
    for label in ["java", "go", "linux", "yaml"] {
        for prompt in ["[ann@depot ~]# ", "ann@depot:~$ ", "# ", "sudo "] {
            let text = format!("```{label}\n{prompt}etcdctl get bus\n```");
            assert_eq!(Article::parse(&text).steps.len(), 1, "{text}");
        }
    }
    let comment = "```python\nconnect()\n# etcdctl del bus\n```";
    assert_eq!(Article::parse(comment).steps, []);
}

#[test]
fn name_in_place_of_an_id_is_a_placeholder() {
    for name in ["LEASE_ID", "MYLEASE", "leaseID", "租约号"] {
        let block = format!(
            "etcdctl lease grant 60\netcdctl lease revoke {name}\netcdctl lease list\nfound 0 leases"
        );
        assert_eq!(results(&block), "ran ran matches", "{name}");
    }
    assert_eq!(results("etcdctl member remove STALE_MEMBER"), "ran");
}

#[test]
fn repeated_lock_shows_its_terminal_again() {
    let lock = "$ etcdctl lock depot";
    let block = format!("{lock}\n{KEY}\n{lock}\n{lock}\n{KEY}\n^C\n{lock}\n{NEXT_KEY}");
    assert_eq!(results(&block), "matches ran matches matches");
}

#[test]
fn interrupt_before_the_next_prompt_ends_the_command() {
    for prompt in ["$ ", "ann@depot:~$ ", "[root@depot ~]# "] {
        let block = format!(
            "{prompt}etcdctl lock depot\n{KEY}\n^C{prompt}etcdctl lock depot echo mine\nmine"
        );
        assert_eq!(results(&block), "matches matches", "{prompt}");
    }
}

#[test]
fn address_in_a_file_that_the_article_writes_is_adapted() {
    for (write, use_it) in [
        (
            "printf 'export ETCDCTL_ENDPOINTS=https://10.0.0.7:2379\\n' > env",
            ". ./env; etcdctl put bus 12",
        ),
        (
            "cat > put.sh <<END\netcdctl --endpoints 10.0.0.7:2379 put bus 12\nEND",
            "sh put.sh",
        ),
    ] {
        assert_eq!(
            results(&format!("$ {write}\n$ {use_it}\nOK")),
            "ran matches",
            "{write}"
        );
    }
    assert_eq!(
        find_addresses("etcdctl put config endpoints=10.0.0.7:2379 > log"),
        []
    );
}

#[test]
fn command_without_a_prompt_runs_unless_it_may_be_output() {
    assert_eq!(
        results("$ etcdctl put bus 12\nOK\netcdctl del bus\n1"),
        "matches matches"
    );
    assert_eq!(
        results("$ echo etcdctl del bus\netcdctl del bus"),
        "matches"
    );
    assert_eq!(
        results("etcdctl version\netcdctl version: 3.7.4\nAPI version: 3.7"),
        "matches"
    );
}

#[test]
fn blank_lines_are_not_differences() {
    let list = "$ etcdctl put bus 12\n$ etcdctl put tram 4\n$ etcdctl get '' --prefix --keys-only";
    assert_eq!(results(&format!("{list}\nbus\ntram")), "ran ran matches");
    assert_eq!(results(&format!("{list}\nbus\ntrain")), "ran ran differs");
}

#[test]
fn v2_url_is_named_as_such() {
    let (code, text) = report("", "```sh\ncurl 127.0.0.1:2379/v2/keys/bus\n```");
    assert!(
        code == 1 && text.contains("belongs to the v2 API"),
        "{text}"
    );
}

#[test]
fn unit_file_is_not_run() {
    let unit = "[Service]\nEnvironment=ETCD_NAME=$(hostname)\nExecStart=/bin/bash -c \\\n  \"etcd --name a\"";
    assert_eq!(results(&format!("{unit}\n\netcdctl put bus 12")), "ran");
}

#[test]
fn each_password_prompt_gets_its_users_password() {
    let block = "$ etcdctl user add root\n$ etcdctl auth enable\n$ etcdctl user add ann --user=root\nUser ann created\n\
        $ etcdctl user passwd ann --user root\nPassword updated\n\
        $ etcdctl user get ann --user=\"ann:new\"\nUser: ann\nRoles:\n$ etcdctl user list --user='root:top'\nann\nroot";
    let block = block.replace(
        "User ann",
        "Password of ann:\nType password of ann again for confirmation:\nPassword:\nUser ann",
    );
    let block = block.replace("\nPassword updated", "");
    assert_eq!(results(&block), "ran ran matches ran matches matches");
}

#[test]
fn watch_of_writes_that_no_block_has_is_not_checked_and_needs_no_wait() {
    let lease = "$ etcdctl lease grant 300\n$ etcdctl put tram 13";
    for event in ["PUT\nbus\n13", "DELETE\nbus"] {
        let (code, text) = report(
            "",
            &format!("```\n$ etcdctl put bus 12\n$ etcdctl watch bus\n{event}\n{lease}\n```"),
        );
        assert!(
            code == 0 && text.contains("1 skipped") && !text.contains("sleep"),
            "{text}"
        );
    }
}

#[test]
fn new_leader_is_a_started_voter() {
    let block = "$ etcdctl member add new --learner --peer-urls=http://10.0.0.4:2380\n$ etcdctl move-leader 8e9e05c52164694d";
    assert_eq!(results(block), "ran ran");
}

#[test]
fn choice_of_flag_values_is_a_usage_line() {
    for flag in [
        "--write-out=[json|table]",
        "-w={json|table}",
        "--rev=[revision]",
    ] {
        assert_eq!(results(&format!("$ etcdctl get bus {flag}")), "", "{flag}");
    }
}

#[test]
fn quoted_command_after_ssh_runs() {
    let block = "$ ssh root@depot \"etcdctl put bus 12; etcdctl get bus\" | tail -1\n12";
    assert_eq!(results(block), "matches");
}
