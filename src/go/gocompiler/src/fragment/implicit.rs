//! The Go source of the names that fragments can use without declaring them, such as `cli` and `ctx`.

use super::{Fragment, notes};
use units::golang::quote;

const HELPERS: &str = include_str!("implicit.go");
pub(crate) const TUTORIAL_FUNCTIONS: &str = include_str!("tutorial.go");

/// The name of the variable whose initializer gives a fragment its own command line.
pub(super) const COMMAND_LINE: &str = "commandLine_";

fn string_slice(items: &[String]) -> String {
    let items: Vec<String> = items.iter().map(|item| quote(item.as_bytes())).collect();
    format!("[]string{{{}}}", items.join(", "))
}

/// Returns a package with the client. It is loaded again only if the endpoints change.
pub(super) fn client_package(fragment: &Fragment, client_path: &str) -> String {
    let endpoints = string_slice(&fragment.endpoints);
    format!(
        "package main\nimport (\"context\"; \"fmt\"; \"os\"; \"runtime\"; clientv3 {client_path:?})\n\
         var cli, _ = clientv3.New(clientv3.Config{{Endpoints: {endpoints}, DialTimeout: 5e9}})\n\
         {HELPERS}{TUTORIAL_FUNCTIONS}"
    )
}

/// Returns a package with the shell's last lease for a typed line, and otherwise with a sample key and value.
pub(super) fn values_package(fragment: &Fragment, client_path: &str) -> String {
    if fragment.is_typed() {
        return format!(
            "package main\nimport clientv3 {client_path:?}\ntype granted struct{{ ID clientv3.LeaseID }}\n\
             var leaseResp = granted{{{}}}\n",
            fragment.lease
        );
    }
    let declare = |(name, value): (&str, &str)| {
        let note = format!("{}{name} = {value:?}", notes::SAMPLE_VALUE.0);
        format!("var {name} = func() string {{ println({note:?}); return {value:?} }}()\n")
    };
    format!(
        "package main\n{}",
        [("key", "hello"), ("value", "world")].map(declare).concat()
    )
}

/// Returns a package that resets the arguments and flags, so that a fragment can define a flag again.
pub(super) fn command_line_package(fragment: &Fragment, number: usize) -> String {
    let arguments = string_slice(&fragment.arguments);
    format!(
        "package main\nimport (\"flag\"; \"os\")\n\
         var {COMMAND_LINE} = func(_ *flag.FlagSet, args []string) int {{\n\
         os.Args, flag.CommandLine = args, flag.NewFlagSet(args[0], flag.ExitOnError)\n\
         return {number}\n}}(flag.CommandLine, {arguments})\n"
    )
}
