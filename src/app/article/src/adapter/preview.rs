//! Predicts how the adapter will change a text, so that the user can see and override it.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use super::{Adapter, Context, addresses::assigned_variables, grants_lease};
use crate::{Article, PlannedCommand};
use paste::{ClusterValue, ClusterValueKind};
use session::Session;

/// The adapter's replacement for a value from the author's cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Proposal {
    Value(String),
    /// The value will come from the result of an earlier command in the same text.
    FromEarlierCommand,
    /// A lease will be granted first.
    NewLease,
    /// Only the user can choose a value.
    Nothing,
}

/// The changes that are known before a text runs.
#[derive(Clone, Debug, Default)]
pub struct Preview {
    /// The assignments that supply address variables.
    pub setup: Vec<String>,
    /// For each command, the values that may belong to the author's cluster.
    pub values: Vec<Vec<ClusterValue>>,
    /// For each command, the insertions that send it to the member that its `docker exec` or `ssh` named.
    pub host_edits: Vec<Vec<(Range<usize>, String)>>,
    /// The distinct values that need a replacement.
    pub proposals: Vec<(ClusterValue, Proposal)>,
    /// Whether the commands can be typed ahead, because there is nothing to rewrite or to learn.
    pub is_plain: bool,
}

fn is_plain(step: &PlannedCommand) -> bool {
    let (command, line) = (&step.command, &step.command.line);
    step.printed.is_empty()
        && step.host().is_none()
        && !command.holds
        && command.typed.is_empty()
        && !grants_lease(line)
        && !line.contains("member ")
        && paste::defined_names(line).next().is_none()
        && paste::find_placeholders(line).is_empty()
}

impl Adapter {
    /// Predicts the changes to `article` if it ran now, starting in `shell`.
    pub fn preview(&self, article: &Article, session: &Session, shell: &str) -> Preview {
        let (mut adapter, mut preview) = (self.clone(), Preview::default());
        let (mut pending, mut seen, mut produced) =
            (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let choices = BTreeMap::new();
        for (index, step) in article.steps.iter().enumerate() {
            let (line, later_steps) = (&step.command.line, &article.steps[index + 1..]);
            let context = Context {
                session,
                shell,
                step,
                later_steps,
                choices: &choices,
                pending_variables: &pending,
            };
            let setup = adapter.supply_address_variables(&context);
            pending.extend(
                setup
                    .iter()
                    .chain([line])
                    .flat_map(|line| assigned_variables(line))
                    .map(str::to_owned),
            );
            preview.setup.extend(setup);
            let context = Context {
                session,
                shell,
                step,
                later_steps,
                choices: &choices,
                pending_variables: &pending,
            };
            let values = adapter.find_values(line);
            for value in values
                .iter()
                .filter(|value| seen.insert(value.text.clone()))
            {
                let proposal = adapter.propose(value, &context, produced.contains(&value.of));
                preview
                    .proposals
                    .extend(proposal.map(|proposal| (value.clone(), proposal)));
            }
            preview.values.push(values);
            preview
                .host_edits
                .push(super::addresses::edits_for_host(&context));
            produced.extend(grants_lease(line).then_some(ClusterValueKind::Lease));
            let lists_members =
                line.contains("member add") || context.shows(&["started", "ENDPOINT"]);
            produced.extend(lists_members.then_some(ClusterValueKind::Member));
            produced.extend(
                context
                    .shows(&["evision\""])
                    .then_some(ClusterValueKind::Revision),
            );
        }
        preview.is_plain =
            seen.is_empty() && article.pauses.is_empty() && article.steps.iter().all(is_plain);
        preview
    }

    /// Returns `None` if the value needs no replacement. `is_produced` says whether an earlier
    /// command in the text prints values of this kind.
    fn propose(
        &mut self,
        value: &ClusterValue,
        context: &Context<'_>,
        is_produced: bool,
    ) -> Option<Proposal> {
        let is_id = matches!(value.of, ClusterValueKind::Lease | ClusterValueKind::Member);
        match self.replacement(value, context) {
            Some(same) if same == value.text && (is_id || !is_produced) => None,
            _ if is_produced && (is_id || !value.gap) => Some(Proposal::FromEarlierCommand),
            Some(replacement) => Some(Proposal::Value(replacement)),
            None if self.needs_new_lease(value, context) => Some(Proposal::NewLease),
            None => (is_id || value.gap).then_some(Proposal::Nothing),
        }
    }
}
