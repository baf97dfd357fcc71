//! A cluster setting that cannot take effect is reported, and does not take the others with it.

use proof::validator::find_ineffective_settings;
use session::script::{Playback, parse_config, usable_settings};

#[test]
fn unusable_setting_is_reported_and_the_others_stay() {
    for (text, usable, problem) in [
        (
            "members=5 seed=x redis=true",
            "members=5 redis=true",
            "seed=x is not a valid cluster setting",
        ),
        (
            "members=3 kubeadm=true",
            "kubeadm=true",
            "members=3 cannot be combined with kubeadm=true",
        ),
        (
            "members=9",
            "members=9",
            "members=9 is out of range: a cluster has 1 to 7 members",
        ),
        (
            "logs=1/1 seed=2",
            "seed=2",
            "logs= requires raft=paper and at most one log per member",
        ),
    ] {
        let (settings, problems) = usable_settings(text);
        assert_eq!(
            (
                &*settings,
                problems.iter().map(ToString::to_string).collect()
            ),
            (usable, vec![problem.to_owned()])
        );
        assert!(parse_config(&settings).is_ok(), "{settings}");
    }
}

#[test]
fn member_count_out_of_range_is_clamped_only_in_scripts_that_allowed_it() {
    let is_accepted =
        |version| Playback::new(&format!("etcdscope {version} release=3.7 members=9\n")).is_ok();
    assert_eq!([5, 6].map(is_accepted), [true, false]);
}

#[test]
fn lesson_gets_a_warning_for_each_setting_without_effect() {
    let text = "format 5\ntitle T\nworld token=t election=9 members=8 seed=1\nstep\npuzzle\nmoves wait\nexpect quorum\n$ wait\n";
    let warnings = find_ineffective_settings(&lesson::parse("a", text).expect("it parses"));
    let starts = warnings
        .iter()
        .map(|warning| warning.to_string()[..17].to_owned());
    assert_eq!(
        starts.collect::<Vec<_>>(),
        [
            "Line 3: members=8",
            "Line 3: a duratio",
            "Line 3: `token` h",
            "Line 3: `election"
        ]
    );
}

#[test]
fn a_duration_without_a_unit_is_rejected_with_an_example() {
    for (setting, meant) in [
        ("election=1500", "election=1500ms"),
        ("heartbeat=100", "heartbeat=100ms"),
        ("auth-token-ttl=300", "auth-token-ttl=300s"),
        ("link=50+10", "link=50ms+10ms"),
        ("sync=2ms+1", "sync=2ms+1ms"),
    ] {
        let (usable, warnings) = usable_settings(&format!("members=5 {setting}"));
        assert_eq!(usable, "members=5");
        assert!(parse_config(setting).is_err_and(|error| error.ends_with(meant)));
        assert!(
            matches!(&warnings[..], [only] if only.to_string().ends_with(meant)),
            "{warnings:?}"
        );
    }
    let written = "release=3.7 unix=5 heartbeat=100us election=1500ms auth-token-ttl=2m link=4ms+500us sync=0+0";
    let config = parse_config(written).expect("every duration has a unit");
    assert_eq!(session::script::format_config(&config, false), written);
}
