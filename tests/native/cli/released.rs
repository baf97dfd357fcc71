//! Every command line form of `474a7b4b` still gives the same exit code.

use std::{env, fs, path::Path};

use super::workspace::Workspace;

const FORMS: &str = "tests/data/cli/released-forms.txt";

#[test]
fn released_command_lines_keep_their_exit_codes() {
    let recorded = fs::read_to_string(FORMS).expect("the forms can be read");
    let released = env::var_os("RELEASED_BIN");
    let workspace = Workspace::new();
    let mut actual = String::new();
    for line in recorded.lines() {
        let line = match line.split_once(' ') {
            None | Some(("#", _)) => line.to_owned(),
            Some(("-", command)) => {
                let parsed = etcdscope::cli::command().try_get_matches_from(command.split(' '));
                assert!(parsed.is_ok(), "{command}: {parsed:?}");
                line.to_owned()
            }
            Some((_, command)) => {
                let output = match &released {
                    Some(binaries) => workspace.run_with(Path::new(binaries), command),
                    None => workspace.run(command),
                };
                format!("{} {command}", output.code)
            }
        };
        actual += &(line + "\n");
    }
    if released.is_some() {
        fs::write(FORMS, &actual).expect("the forms can be written");
    }
    let pairs = recorded.lines().zip(actual.lines());
    let changed: Vec<_> = pairs.filter(|(old, new)| old != new).collect();
    assert!(changed.is_empty(), "released and current: {changed:#?}");
}
