//! Tests that render the whole web app to HTML for fixed sessions, without a browser.
//!
//! English accessible names and test IDs are a public interface: browser tests and embedders use
//! them.

use session::{Input, Session};
use ui::views::app::{App, Props};
use ui_base::{
    i18n::Language,
    platform::announce::Verbosity,
    prefs::{Prefs, Theme},
};
use ui_host::host::Host;
use units::Micros;

/// Renders the web app for `session` in `language`, and returns the HTML.
fn render_session(session: Session, language: Language) -> String {
    render_app(host_with_all_options(session), language)
}

fn host_with_all_options(session: Session) -> Host {
    let host = Host::new(session);
    host.choose_options(ui_base::platform::route::PlaygroundOptions::ALL);
    host
}

fn render_app(host: Host, language: Language) -> String {
    let prefs = Prefs {
        language,
        theme: Theme::Dark,
        shortcuts_disabled: false,
        verbosity: Verbosity::default(),
    };
    let props = Props { host, prefs };
    let renderer = yew::LocalServerRenderer::<App>::with_props(props).hydratable(false);
    futures::executor::block_on(renderer.render())
}

/// Returns a new session in which each command line was submitted and given 500 ms to run.
fn session_after_commands(lines: &[&str]) -> Session {
    let mut session = Session::with_ready_cluster(sim::Config::tutorial());
    for line in lines {
        let shell = "shell 1".to_owned();
        let submit = Input::Submit {
            shell,
            line: (*line).to_owned(),
        };
        session.apply_input(submit).expect("shell 1 is open");
        session.advance(Micros::from_ms(500));
    }
    session
}

/// Asserts that the HTML contains every string in `parts`, and prints the HTML if not.
fn assert_contains_all(html: &str, parts: &[&str]) {
    for part in parts {
        assert!(html.contains(part), "{part} is missing in\n{html}");
    }
}

#[test]
fn first_screen_labels_its_regions_and_controls() {
    let html = render_session(session_after_commands(&[]), Language::En);
    assert_contains_all(
        &html,
        &[
            r#"aria-label="Cluster health""#,
            r#"aria-label="Virtual time""#,
            r#"data-testid="clock""#,
            r#"aria-label="Pause""#,
            r#"aria-label="Step""#,
            r#"aria-label="Speed""#,
            r#"aria-label="Menu""#,
            r#"aria-label="Cluster""#,
            r#"aria-label="Console""#,
            r#"aria-label="Endpoint""#,
            r#"aria-label="Commands, output and events""#,
            r#"aria-label="Command""#,
            r#"aria-label="Pictures""#,
            r#"aria-label="Run etcdctl put hello world""#,
        ],
    );
    for id in [
        "health-leader",
        "health-term",
        "health-revision",
        "health-quorum",
        "shell-shell 1",
    ] {
        assert_contains_all(&html, &[&format!(r#"data-testid="{id}""#)]);
    }
}

#[test]
fn chinese_translates_labels_but_not_test_ids() {
    let html = render_session(
        session_after_commands(&["etcdctl put hello world"]),
        Language::Zh,
    );
    assert_contains_all(
        &html,
        &[
            r#"aria-label="集群状态""#,
            r#"aria-label="虚拟时间""#,
            r#"aria-label="命令、输出和事件""#,
            r#"aria-label="命令""#,
            r#"data-testid="health-leader""#,
            r#"data-testid="shell-shell 1""#,
        ],
    );
    assert!(
        !html.contains("Cluster health"),
        "English is left in\n{html}"
    );
}

#[test]
fn errors_are_shown_in_the_ui_language() {
    let host = host_with_all_options(session_after_commands(&[
        "sim kill infra2",
        "sim kill infra2",
    ]));
    host.switch_branch("nowhere");
    let english = render_app(host.clone(), Language::En);
    assert_contains_all(
        &english,
        &["sim: infra2 is down: type", "there is no branch nowhere"],
    );
    let chinese = render_app(host.clone(), Language::Zh);
    assert_contains_all(
        &chinese,
        &["sim：infra2 没有运行：请先输入", "没有分支 nowhere"],
    );
    let printed = host
        .read(|session| session.output("shell 1"))
        .expect("a command has run");
    assert!(printed.stderr.starts_with(b"sim: infra2 is down"));
}

#[test]
fn put_shows_its_command_output_and_revision() {
    let html = render_session(
        session_after_commands(&["etcdctl put hello world", "etcdctl get hello"]),
        Language::En,
    );
    assert_contains_all(
        &html,
        &[
            r#"<span class="program">etcdctl</span>"#,
            r#"<span class="verb">put</span>"#,
            r#"class="text">OK</span>"#,
            r#"title="created revision 2""#,
            r#">rev 2</button>"#,
            r#"class="text">world</span>"#,
        ],
    );
    assert!(
        !html.contains("Run etcdctl put"),
        "the first line is offered once"
    );
}

#[test]
fn user_input_is_html_escaped() {
    let html = render_session(
        session_after_commands(&["put <b>x</b> \"&amp;\""]),
        Language::En,
    );
    assert!(!html.contains("<b>x</b>"));
    assert_contains_all(&html, &["&lt;b&gt;x&lt;/b&gt;"]);
}

#[test]
fn watch_has_a_chip_that_stops_it() {
    let html = render_session(
        session_after_commands(&["etcdctl watch hello"]),
        Language::En,
    );
    assert_contains_all(&html, &[r#"aria-label="Stop Watching hello""#]);
}

#[test]
fn lost_quorum_is_shown_and_a_blocked_put_explains_its_wait() {
    let html = render_session(
        session_after_commands(&["sim kill infra2", "sim kill infra3", "etcdctl put k v"]),
        Language::En,
    );
    assert_contains_all(&html, &["1/3", r#"class="row waiting""#, "majority"]);
}

#[test]
fn learner_does_not_count_toward_the_quorum() {
    // etcd only adds a member once all members have been connected for five seconds.
    let mut lines = ["etcdctl get k"; 12].to_vec();
    lines.push("etcdctl member add infra4 --learner --peer-urls=http://127.0.0.1:42380");
    let html = render_session(session_after_commands(&lines), Language::En);
    assert_contains_all(&html, &["added as learner to cluster", ">3/3<"]);
}

#[test]
fn disabled_raft_rule_shows_a_warning() {
    let lines = ["sim rule check-log-match off"];
    let shown = self::render_session(session_after_commands(&lines), Language::En);
    let warning = "This cluster no longer behaves like etcd. Disabled rules: check-log-match.";
    assert_contains_all(
        &shown,
        &[
            warning,
            r#"popover="auto" role="dialog" aria-labelledby="new-cluster-title""#,
            r#"<h2 id="new-cluster-title" class="text-title">New cluster</h2>"#,
            "Raft rule check-log-match disabled (real etcd always follows it)",
        ],
    );
    let chinese = self::render_session(session_after_commands(&lines), Language::Zh);
    assert_contains_all(
        &chinese,
        &["集群的行为已与 etcd 不同。已禁用的规则：check-log-match。"],
    );
    let all = self::render_session(session_after_commands(&[]), Language::En);
    assert!(!all.contains("This cluster no longer behaves like etcd"));
}
