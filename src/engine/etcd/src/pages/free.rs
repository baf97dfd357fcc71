//! Free pages (`freelist.go`): what a batch leaves is free only for the next one.

use units::{Arrange, StateHash};

/// Pages in a row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Span {
    pub(crate) first: u64,
    /// How many.
    pub(crate) pages: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Free {
    /// In order; no two touch.
    spans: Vec<Span>,
    /// Left by the batch under way.
    left: Vec<Span>,
}

impl Free {
    pub(super) const fn new() -> Self {
        let spans = Vec::new();
        let left = Vec::new();
        Self { spans, left }
    }

    /// Pages to take.
    pub(super) fn len(&self) -> u64 {
        self.spans.iter().map(|span| span.pages).sum()
    }

    pub(super) fn leave(&mut self, span: Span) {
        if span.pages > 0 {
            self.left.push(span);
        }
    }

    /// A batch is through: what it left can be taken.
    pub(super) fn release(&mut self) {
        if self.left.is_empty() {
            return;
        }
        self.spans.append(&mut self.left);
        self.spans.arrange();
        let mut joined: Vec<Span> = Vec::with_capacity(self.spans.len());
        for span in &self.spans {
            match joined.last_mut() {
                Some(last) if last.first + last.pages == span.first => last.pages += span.pages,
                _ => joined.push(*span),
            }
        }
        self.spans = joined;
    }

    /// Takes so many in a row, if there are: from the smallest span that has them. etcd takes any
    /// that is larger, by the chance of Go's maps.
    pub(super) fn take(&mut self, pages: u64) -> Option<Span> {
        if pages == 0 {
            return Some(Span::default());
        }
        let fitting = self.spans.iter().enumerate();
        let fitting = fitting.filter(|(_, span)| span.pages >= pages);
        let (place, _) = fitting.min_by_key(|(_, span)| span.pages)?;
        let span = &mut self.spans[place];
        let first = span.first;
        span.first += pages;
        span.pages -= pages;
        if span.pages == 0 {
            self.spans.remove(place);
        }
        Some(Span { first, pages })
    }

    /// What is free, or will be for the next batch.
    pub(super) fn all(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().chain(&self.left)
    }

    /// What is free, and what will be for the next batch.
    pub(super) fn parts(&self) -> (&[Span], &[Span]) {
        (&self.spans, &self.left)
    }

    pub(super) fn fold(&self, hash: &mut StateHash) {
        for span in self.all() {
            hash.u64(span.first).u64(span.pages);
        }
    }
}
