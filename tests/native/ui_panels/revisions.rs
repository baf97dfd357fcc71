//! Tests for the inspector of a key.

use bytes::Bytes;
use session::{Input, Session};
use sim::Config;
use ui_store::store::inspector::{Context, key};
use units::Micros;

use super::{chinese_strings, count_matches, english_strings, render_html};

#[test]
fn key_inspector_shows_what_changed_and_explains_each_field() {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    let line = r#"put cfg '{"host":"a","port":8080}'; lease grant 200; put cfg '{"host":"a","port":9090}' --lease=$LEASE; del cfg"#;
    session
        .apply_input(Input::Submit {
            shell: "shell 1".to_owned(),
            line: line.to_owned(),
        })
        .expect("the shell exists");
    session.advance(Micros::from_secs(1));
    let render = |words, revision| {
        let context = Context {
            session: &session,
            member: 0,
            words,
            on_select: &yew::Callback::noop(),
            links_revisions: true,
        };
        render_html(key::details(&context, &Bytes::from("cfg"), revision).body)
    };
    let html = render(english_strings(), Some(3));
    for text in [
        "An old value, from revision 3.",
        "<ins>9090</ins>",
        "Revision 2 had <del>\"port\":8080</del>",
        "Lease A",
        "rev 2: the revision at which this key was created (generation 1).",
        "infra1 reports 199 s left",
        "log entry 11, term 2 · shell 1 at",
    ] {
        assert!(html.contains(text), "{text}: {html}");
    }
    assert_eq!(
        count_matches(&html, "subject__row"),
        3,
        "two puts and the deletion"
    );
    assert!(render(chinese_strings(), None).contains("在 revision 4 中被删除。"));
}
