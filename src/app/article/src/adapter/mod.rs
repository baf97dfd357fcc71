//! Rewrites an article's commands so that the author's IDs, revisions and addresses refer to the
//! simulated cluster.
//!
//! A lease ID is known only once the grant has run, so each command is rewritten just before it
//! starts. The adapter never changes the session. It returns setup commands instead, which the user
//! can see in the terminal.

mod addresses;
mod ids;
mod preview;
mod shells;

use std::collections::{BTreeMap, BTreeSet};

pub(crate) use addresses::assigned_variables;
pub(crate) use ids::NOT_FOUND;
pub use preview::{Preview, Proposal};

use crate::{
    Article, PlannedCommand,
    compare::{AuthorCluster, Comparison},
};
use paste::{ClusterValue, ClusterValueKind};
use session::Session;
use units::Arrange;

/// A value in an article's command that was replaced with its equivalent in the simulated cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Substitution {
    pub from: String,
    pub to: String,
    /// Whether the value is a lease ID.
    pub lease: bool,
}

/// What has been learned from the article commands that ran in one session. Keep it between code
/// blocks, because one block may use a lease that an earlier one granted.
#[derive(Clone, Debug, Default)]
pub struct Adapter {
    pub(crate) author: AuthorCluster,
    /// The simulated leases that the author's unknown IDs may stand for, oldest first.
    granted: Vec<u64>,
    /// The simulated leases that commands have named, and whether one of them was a revocation.
    used: BTreeMap<u64, bool>,
    /// The author's ID of an ended lease, if the latest setup commands grant another in its place.
    pub(crate) replaced_lease: Option<String>,
    keeps_ended_leases: bool,
    grants_no_leases: bool,
    literal_ids: Vec<String>,
    /// The address variables that the adapter has set.
    supplied: BTreeSet<String>,
    pub(crate) shells: shells::Shells,
}

/// A command that is about to run, and its surroundings.
pub(crate) struct Context<'a> {
    pub session: &'a Session,
    pub shell: &'a str,
    pub step: &'a PlannedCommand,
    pub later_steps: &'a [PlannedCommand],
    /// The replacements that the user chose, by the text that they replace.
    pub choices: &'a BTreeMap<String, String>,
    /// The variables whose values are not known yet. Only a preview has any.
    pub pending_variables: &'a BTreeSet<String>,
}

impl Context<'_> {
    fn line(&self) -> &str {
        &self.step.command.line
    }

    /// Whether the article's output for the command contains one of the phrases.
    fn shows(&self, phrases: &[&str]) -> bool {
        let mut rows = self.step.printed.iter();
        rows.any(|(_, row)| phrases.iter().any(|phrase| row.contains(phrase)))
    }
}

impl Adapter {
    /// An article that shows a lease in use after its end normally gets a new one. Set this if the reader
    /// may have caused that end, so that the command fails as it would on a real cluster.
    pub const fn set_keeps_ended_leases(&mut self, keeps: bool) {
        self.keeps_ended_leases = keeps;
    }

    /// An article that uses a lease without granting it normally gets one. Set this if the reader has changed the
    /// grant, so that the command fails as it would on a real cluster.
    pub const fn set_grants_no_leases(&mut self, grants_none: bool) {
        self.grants_no_leases = grants_none;
    }

    /// Sets the IDs that a reader has typed. They are not the author's, so they are never replaced.
    pub fn set_literal_ids(&mut self, ids: Vec<String>) {
        self.literal_ids = ids;
    }

    /// Parses pasted text, or one code block, that is to run in `session`.
    pub fn parse(&self, text: &str, session: &Session) -> Article {
        let mut parser = paste::Parser::new(session.world().config().kubeadm);
        for definition in &self.shells.definitions {
            parser.add_definitions(definition);
        }
        Article::from_paste(text, &parser)
    }

    /// Returns the commands that create the address variables and the lease that a command assumes.
    pub(crate) fn setup_commands(&mut self, context: &Context<'_>) -> Vec<String> {
        let mut commands = self.supply_address_variables(context);
        self.replaced_lease = None;
        for value in self.find_values(context.line()) {
            if !context.choices.contains_key(&value.text) && self.needs_new_lease(&value, context) {
                commands.push(ids::grant_command(&value, context));
                self.replaced_lease = self
                    .is_used_after_its_end(&value, context)
                    .then_some(value.text);
                break;
            }
        }
        commands
    }

    /// Returns the rewritten command, and the distinct substitutions in it.
    pub(crate) fn rewrite(&mut self, context: &Context<'_>) -> (String, Vec<Substitution>) {
        let (mut edits, mut substitutions) = (Vec::new(), Vec::new());
        for value in self.find_values(context.line()) {
            let chosen = context.choices.get(&value.text).cloned();
            let chosen = chosen.map(|choice| self.adopt_choice(&value, choice));
            let replacement = chosen.or_else(|| self.replacement(&value, context));
            let Some(to) = replacement.filter(|to| *to != value.text) else {
                continue;
            };
            edits.push((value.range, to.clone()));
            let lease = value.of == ClusterValueKind::Lease;
            let substitution = Substitution {
                from: value.text,
                to,
                lease,
            };
            if !substitutions.contains(&substitution) {
                substitutions.push(substitution);
            }
        }
        edits.extend(addresses::edits_for_host(context));
        let edits: Vec<_> = edits
            .iter()
            .map(|(range, text)| (range.clone(), text.as_str()))
            .collect();
        (paste::replace_ranges(context.line(), &edits), substitutions)
    }

    /// Whether one of the article's commands has granted or named this simulated lease.
    pub(crate) fn knows_lease(&self, id: u64) -> bool {
        self.granted.contains(&id) || self.used.contains_key(&id)
    }

    /// Learns IDs and revisions from the comparison of a command's output with the article's.
    pub(crate) fn learn(&mut self, line: &str, comparison: &mut Comparison) {
        self.author
            .record_id_mappings_and_revision_offsets(comparison, grants_lease(line));
    }

    /// Lets a new lease stand for the one in a command's sample output, even if the reader has changed its TTL.
    pub(crate) fn learn_grant(&mut self, step: &crate::PlannedCommand, output: &[String]) {
        let granted_id = |row: &String| {
            let (id, rest) = row
                .trim()
                .strip_prefix("lease ")?
                .split_once(" granted with TTL")?;
            u64::from_str_radix(id, 16)
                .ok()
                .filter(|_| !rest.contains("remaining"))
        };
        let shown = step.printed.iter().filter_map(|(_, row)| granted_id(row));
        for (theirs, ours) in shown.zip(output.iter().filter_map(granted_id)) {
            self.author.remap_id(theirs, ours);
        }
    }

    /// Returns the values that may belong to the author's cluster, in order and without overlaps.
    fn find_values(&self, line: &str) -> Vec<ClusterValue> {
        let mut values = paste::find_cluster_values(line);
        // `HOST=db.example.com` may be data, so a host is replaced only where it addresses a member.
        values.retain(|value| value.of != ClusterValueKind::Address || value.gap);
        let addresses = paste::find_addresses(line).into_iter();
        let addresses = addresses.map(|range| (range, ClusterValueKind::Address));
        let ids = self
            .find_known_ids(line)
            .map(|range| (range, ClusterValueKind::Lease));
        values.extend(addresses.chain(ids).map(|(range, of)| ClusterValue {
            text: line[range.clone()].to_owned(),
            range,
            of,
            gap: false,
        }));
        values.retain(|value| !self.literal_ids.contains(&value.text));
        values.arrange_by_key(|value| value.range.start);
        values.dedup_by(|later, earlier| later.range.start < earlier.range.end);
        values
    }

    fn replacement(&mut self, value: &ClusterValue, context: &Context<'_>) -> Option<String> {
        match value.of {
            ClusterValueKind::Lease => self.map_lease(value, context),
            ClusterValueKind::Member => self.map_member(value, context),
            ClusterValueKind::Address => self.map_addresses(value, context),
            ClusterValueKind::Revision => {
                let revision = value.text.parse::<i64>().ok()?;
                let simulated = revision.saturating_sub(self.author.revision_offset());
                (simulated > 0).then(|| simulated.to_string())
            }
            ClusterValueKind::Key => None,
        }
    }
}

/// Whether a command grants a lease, with etcdctl or through the JSON gateway.
pub(crate) fn grants_lease(line: &str) -> bool {
    line.split_once("lease")
        .is_some_and(|(_, rest)| rest.contains(" grant") || rest.contains("/grant"))
}
