//! Tests for the UI text of the Raft rules that can be disabled, of the invariants and of the
//! cluster settings.

use proof::checkers::Invariant;
use raft::Rules;
use session::script;
use ui_cluster::{
    checks::SETTINGS,
    i18n::{ClusterStrings as _, invariants::invariant_statement, rules::rule_source},
};

use super::{chinese_strings, english_strings};

#[test]
fn every_raft_rule_has_translations_and_an_etcd_source_file() {
    for (name, _) in Rules::ALL {
        let [en, zh] = [english_strings(), chinese_strings()]
            .map(|strings| (strings.rules().rule_description)(name));
        assert!(en.len() > 40 && zh.len() > 40 && en != zh, "{name}");
        assert!(rule_source(name).contains(".go"), "{name}");
    }
    assert_eq!((english_strings().rules().rule_description)("gravity"), "");
}

#[test]
fn every_invariant_is_described_in_both_languages() {
    for invariant in Invariant::ALL {
        let (en, zh) =
            invariant_statement(invariant.name()).expect("the invariant has a description");
        assert!(!en.is_empty() && !zh.is_empty(), "{invariant}");
        assert_eq!(
            (chinese_strings().rules().invariant_statement)(invariant.name()),
            zh
        );
        assert!(!zh.is_ascii(), "{invariant} is said in Chinese");
    }
    assert_eq!(invariant_statement("gravity"), None);
}

#[test]
fn every_setting_has_a_label_and_its_values_round_trip() {
    for (name, values, _) in SETTINGS {
        for strings in [english_strings(), chinese_strings()] {
            assert!(!(strings.rules().setting_label)(name).is_empty(), "{name}");
        }
        for (index, value) in values.iter().enumerate() {
            let setting = format!("{name}={value}");
            let config = script::parse_config(&setting).expect("the setting parses");
            let formatted = script::format_config(&config, false);
            // The first value is the default, which scripts omit. They always name the release.
            let expected = match index {
                _ if *name == "release" => setting,
                0 => "release=3.7".to_owned(),
                _ => format!("release=3.7 {setting}"),
            };
            assert_eq!(formatted, expected);
        }
    }
}
