//! The requests of one command in every form. Plain values; see [`super`].

pub use forms::{NoForm, Piece, Pieces, RequestForms, Row, Said};

use super::{Fate, RequestKey};

/// What one command asked, in its order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Requests {
    /// The command, as typed; empty where nobody typed one.
    pub command: String,
    /// Its requests; 20 at most.
    pub calls: Vec<RequestDetail>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestDetail {
    /// By what its way is asked for.
    pub key: RequestKey,
    pub forms: RequestForms,
    /// The same texts, cut at the fields of the message.
    pub pieces: Pieces,
    /// The `Op` of clientv3 as it begins, then each option with the field that it sets.
    pub op: Vec<(String, String)>,
    /// The pair that a put left in the store.
    pub stored: Vec<Row>,
    /// The answer as its structure; none while there is no answer, or it was refused, or it is no
    /// longer kept.
    pub rows: Vec<Row>,
    /// Why it was refused, in etcd's words.
    pub refused: Option<String>,
    /// What became of it, where no answer told.
    pub fate: Option<Fate>,
}
