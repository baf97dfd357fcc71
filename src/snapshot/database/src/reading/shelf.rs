//! A list that grows without being copied: a large one would stand in memory twice meanwhile.

/// Entries of a full piece.
const FULL: usize = 1 << 14;

/// A list that grows at its end.
pub(super) struct Shelf<T> {
    pieces: Vec<Vec<T>>,
}

impl<T> Default for Shelf<T> {
    fn default() -> Self {
        Self { pieces: Vec::new() }
    }
}

impl<T> Shelf<T> {
    pub(super) fn len(&self) -> usize {
        let full = self.pieces.len().saturating_sub(1) * FULL;
        full + self.pieces.last().map_or(0, Vec::len)
    }

    /// Appends an entry and gives its place.
    pub(super) fn push(&mut self, entry: T) -> u32 {
        let place = self.len();
        match self.pieces.last_mut() {
            Some(piece) if piece.len() < FULL => piece.push(entry),
            _ => {
                // The first one stays small in a small database.
                let room = if place == 0 { 0 } else { FULL };
                let mut piece = Vec::with_capacity(room);
                piece.push(entry);
                self.pieces.push(piece);
            }
        }
        place as u32
    }

    pub(super) fn get(&self, place: u32) -> Option<&T> {
        let place = place as usize;
        self.pieces.get(place / FULL)?.get(place % FULL)
    }

    pub(super) fn get_mut(&mut self, place: u32) -> Option<&mut T> {
        let place = place as usize;
        self.pieces.get_mut(place / FULL)?.get_mut(place % FULL)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.pieces.iter().flatten()
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.pieces.iter_mut().flatten()
    }
}

/// Texts, each in one piece.
#[derive(Default)]
pub(super) struct Names {
    pieces: Vec<Vec<u8>>,
}

/// Where a text stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Name {
    piece: u32,
    from: u32,
    bytes: u32,
}

impl Names {
    const FULL: usize = 1 << 18;

    pub(super) fn push(&mut self, name: &[u8]) -> Name {
        let fits = |piece: &Vec<u8>| piece.len() + name.len() <= Self::FULL;
        if !self.pieces.last().is_some_and(fits) {
            let room = if self.pieces.is_empty() {
                0
            } else {
                Self::FULL
            };
            self.pieces.push(Vec::with_capacity(room.max(name.len())));
        }
        let piece = self.pieces.len() - 1;
        let text = &mut self.pieces[piece];
        let from = text.len() as u32;
        text.extend_from_slice(name);
        Name {
            piece: piece as u32,
            from,
            bytes: name.len() as u32,
        }
    }

    pub(super) fn get(&self, name: Name) -> &[u8] {
        let piece = self.pieces.get(name.piece as usize);
        let (from, bytes) = (name.from as usize, name.bytes as usize);
        let text = piece.and_then(|piece| piece.get(from..from + bytes));
        text.unwrap_or_default()
    }
}
