//! Infers facts about the author's cluster from the article: which simulated ID each of its IDs
//! corresponds to, and how far its revisions are ahead of the simulation's.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    ClusterValueKind, Comparison, Difference,
    cells::{ValuePair, parse_id, parse_minor_version},
};
use units::Arrange;

/// The facts inferred so far about the cluster on which an article's author ran the commands.
#[derive(Clone, Debug, Default)]
pub(crate) struct AuthorCluster {
    /// Maps each ID in the author's cluster to the corresponding simulated ID.
    id_map: BTreeMap<u64, u64>,
    /// The simulated IDs that already correspond to one of the author's IDs.
    mapped_ids: BTreeSet<u64>,
    /// For each era, the number of times that each revision offset was observed. A new era starts
    /// when the article restarts its revision numbering.
    eras: Vec<BTreeMap<i64, usize>>,
    /// The small revision offsets that may just be the author's miscounting, each paired with the
    /// index of its entry in `eras`, as `(era, offset)`.
    suspect_offsets: BTreeSet<(usize, i64)>,
    /// The author's member addresses, in order of first appearance.
    hosts: Vec<String>,
}

impl AuthorCluster {
    /// Records the ID mappings and revision offsets seen in `comparison`. Adds a difference to
    /// `comparison` for each inconsistent ID or API version.
    pub(crate) fn record_id_mappings_and_revision_offsets(
        &mut self,
        comparison: &mut Comparison,
        is_lease_grant: bool,
    ) {
        if self.eras.is_empty() {
            self.eras.push(BTreeMap::new());
        }
        comparison.era = self.eras.len() - 1;
        comparison
            .differences
            .extend(find_api_version_mismatch(&comparison.value_pairs));
        for (row, pair) in &comparison.value_pairs {
            match pair.kind {
                ClusterValueKind::Id | ClusterValueKind::Member => {
                    let (Some(expected), Some(actual)) =
                        (parse_id(&pair.expected), parse_id(&pair.actual))
                    else {
                        continue;
                    };
                    if is_lease_grant && pair.kind == ClusterValueKind::Id {
                        // Articles often reuse one lease ID for different grants.
                        self.remap_id(expected, actual);
                    }
                    self.map_id(expected, actual);
                    if pair.kind == ClusterValueKind::Id
                        && self.simulated_id(expected) != Some(actual)
                    {
                        let (expected, actual) =
                            (pair.expected.clone(), self.value_in_author_cluster(pair, 0));
                        comparison
                            .differences
                            .push(Difference::Other(*row, expected, actual));
                    }
                }
                ClusterValueKind::Revision => {
                    let offset_counts = self.eras.last_mut().expect("an era was pushed above");
                    *offset_counts.entry(revision_difference(pair)).or_default() += 1;
                }
                _ => {}
            }
        }
    }

    /// Marks the revision offsets in a comparison as possible miscounts if they are nonzero and
    /// their magnitude is below `limit`.
    pub(crate) fn flag_suspect_offset(&mut self, comparison: &Comparison, limit: i64) {
        let era = self.eras.len().saturating_sub(1);
        let offsets = comparison
            .value_pairs
            .iter()
            .map(|(_, pair)| revision_difference(pair));
        let suspect = offsets.filter(|offset| *offset != 0 && offset.abs() < limit);
        self.suspect_offsets
            .extend(suspect.map(|suspect| (era, suspect)));
    }

    /// Maps one of the author's IDs to a simulated ID, unless either is already mapped.
    pub(crate) fn map_id(&mut self, author_id: u64, simulated_id: u64) {
        if !self.id_map.contains_key(&author_id) && self.mapped_ids.insert(simulated_id) {
            self.id_map.insert(author_id, simulated_id);
        }
    }

    /// Maps one of the author's IDs to a simulated ID, replacing any earlier mapping.
    pub(crate) fn remap_id(&mut self, author_id: u64, simulated_id: u64) {
        self.mapped_ids.insert(simulated_id);
        self.id_map.insert(author_id, simulated_id);
    }

    /// Whether the article has used this address before.
    pub(crate) fn knows_host(&self, name: &str) -> bool {
        self.hosts.iter().any(|host| host == name)
    }

    /// Returns the simulated ID that corresponds to one of the author's IDs, if known.
    pub(crate) fn simulated_id(&self, author_id: u64) -> Option<u64> {
        self.id_map.get(&author_id).copied()
    }

    /// Returns each of the author's IDs with the simulated ID that it corresponds to.
    pub(crate) fn id_pairs(&self) -> impl Iterator<Item = (u64, u64)> {
        self.id_map.iter().map(|(theirs, ours)| (*theirs, *ours))
    }

    /// Returns the index of an address in order of first appearance, registering the address if it
    /// is new.
    pub(crate) fn host_index(&mut self, name: &str) -> usize {
        let known = self.hosts.iter().position(|host| host == name);
        known.unwrap_or_else(|| {
            self.hosts.push(name.to_owned());
            self.hosts.len() - 1
        })
    }

    /// Whether a simulated ID already corresponds to one of the author's IDs.
    pub(crate) fn is_mapped(&self, simulated_id: u64) -> bool {
        self.mapped_ids.contains(&simulated_id)
    }

    /// Records that the article restarts its revision numbering. From here on, the author's
    /// revisions are `offset` higher than the simulation's.
    pub(crate) fn restart_revision_numbering(&mut self, offset: i64) {
        // An offset that the article states outweighs any that is observed later.
        self.eras.push(BTreeMap::from([(offset, 1_000)]));
    }

    /// Uses `offset` until the article's output shows a revision.
    pub(crate) fn assume_revision_offset(&mut self, offset: i64) {
        self.eras.pop();
        self.eras.push(BTreeMap::from([(offset, 0)]));
    }

    /// Whether the article has shown or stated a revision since its numbering last restarted.
    pub(crate) fn has_observed_revision(&self) -> bool {
        self.eras
            .last()
            .is_some_and(|era| era.values().any(|count| *count > 0))
    }

    /// Returns the author's revision minus the simulated revision, at the current point in the
    /// article.
    pub(crate) fn revision_offset(&self) -> i64 {
        self.revision_offset_in(self.eras.len().saturating_sub(1))
    }

    /// Returns the most frequently observed offset between the author's and the simulated revisions
    /// in `era`, a stretch of the article with continuous revision numbers. Returns 0 if no offset
    /// is trusted.
    fn revision_offset_in(&self, era: usize) -> i64 {
        // A suspect offset is trusted once a second revision confirms it.
        let is_trusted = |(offset, count): &(&i64, &usize)| {
            **count > 1 || !self.suspect_offsets.contains(&(era, **offset))
        };
        let best = self.eras.get(era).into_iter().flatten().filter(is_trusted);
        let best =
            best.max_by_key(|(offset, count)| (**count, std::cmp::Reverse(offset.unsigned_abs())));
        best.map_or(0, |(offset, _)| *offset)
    }

    /// Checks a compared output against what is known about the author's cluster. Returns `Ok` with
    /// the kinds of cluster-specific value that differ, or `Err` with the real differences. A
    /// revision that doesn't fit the inferred revision offset is a real difference.
    pub(crate) fn check_consistency(
        &self,
        comparison: &Comparison,
    ) -> Result<BTreeSet<ClusterValueKind>, Vec<Difference>> {
        let mut differences = comparison.differences.clone();
        for (row, pair) in &comparison.value_pairs {
            if pair.kind == ClusterValueKind::Revision
                && revision_difference(pair) != self.revision_offset_in(comparison.era)
            {
                let with_label = |text: &str| format!("{} {text}", pair.label).trim().to_owned();
                differences.push(Difference::Other(
                    *row,
                    with_label(&pair.expected),
                    with_label(&self.value_in_author_cluster(pair, comparison.era)),
                ));
            }
        }
        if differences.is_empty() {
            let differing = comparison
                .value_pairs
                .iter()
                .filter(|(_, pair)| pair.expected != pair.actual);
            return Ok(differing.map(|(_, pair)| pair.kind).collect());
        }
        differences.arrange_by_key(Difference::row);
        Err(differences)
    }

    /// Converts a revision or ID that the simulation printed to the value that the author's cluster
    /// would have printed.
    fn value_in_author_cluster(&self, pair: &ValuePair, era: usize) -> String {
        let actual = pair.actual.clone();
        if pair.kind == ClusterValueKind::Revision {
            let number = actual.parse::<i64>().unwrap_or_default();
            return number
                .saturating_add(self.revision_offset_in(era))
                .to_string();
        }
        let simulated_id = parse_id(&actual);
        let known = self
            .id_map
            .iter()
            .find(|(_, number)| Some(**number) == simulated_id);
        known.map_or(actual, |(author_id, _)| format!("{author_id:x}"))
    }
}

/// Returns a difference if the article shows an API version that doesn't match the major and minor
/// version of the program.
fn find_api_version_mismatch(pairs: &[(usize, ValuePair)]) -> Option<Difference> {
    let minor_version = |pair: &ValuePair, short: bool| {
        parse_minor_version(&pair.expected)
            .filter(|(_, is_short)| *is_short == short)
            .map(|(number, _)| number.to_owned())
    };
    let program_version = pairs
        .iter()
        .find_map(|(_, pair)| minor_version(pair, false))?;
    pairs.iter().find_map(|(row, pair)| {
        let api_version =
            minor_version(pair, true).filter(|version| *version != program_version)?;
        Some(Difference::Other(
            *row,
            api_version,
            program_version.clone(),
        ))
    })
}

fn revision_difference(pair: &ValuePair) -> i64 {
    let number = |text: &str| text.parse::<i64>().unwrap_or_default();
    number(&pair.expected).saturating_sub(number(&pair.actual))
}
