//! Reads who leads in which term from the output of `endpoint status`, in any format.

use super::cells::{normalize_label, parse_header, split_cells};

/// A statement that a member is the leader of a term.
pub(crate) struct LeaderClaim {
    /// The index of the row that says so.
    pub row: usize,
    pub term: String,
    /// The member's ID.
    pub leader: String,
}

pub(crate) fn find_leader_claims(rows: &[&str]) -> Vec<LeaderClaim> {
    let (mut claims, mut header) = (Vec::new(), Vec::new());
    // In JSON and `-w fields`, the leader precedes the term, and may be on an earlier row.
    let mut named_leader = None;
    for (row, text) in rows.iter().enumerate() {
        if text.contains("IS LEADER") {
            header = parse_header(text).unwrap_or_default();
        }
        let cells = split_cells(text, &header);
        let value = |label: &str| {
            let cell = cells
                .iter()
                .find(|cell| normalize_label(&cell.label) == label);
            cell.map(|cell| cell.text.clone())
        };
        if value("isleader").as_deref() == Some("true")
            && let (Some(term), Some(leader)) = (value("raftterm"), value("memberid"))
        {
            claims.push(LeaderClaim { row, term, leader });
        }
        for (name, number) in text
            .split([',', '{', '}'])
            .filter_map(|field| field.split_once(':'))
        {
            let number = number.trim_matches([' ', '"']).to_owned();
            match name.trim() {
                "\"leader\"" | "\"Leader\"" => named_leader = Some((row, number)),
                "\"raftTerm\"" | "\"RaftTerm\"" => {
                    let known = named_leader.take().filter(|(_, leader)| leader != "0");
                    claims.extend(known.map(|(row, leader)| LeaderClaim {
                        row,
                        term: number,
                        leader,
                    }));
                }
                _ => {}
            }
        }
    }
    claims
}
