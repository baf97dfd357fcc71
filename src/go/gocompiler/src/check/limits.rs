//! Limits the checker's recursion and the size of types. The parser limits each declaration, but one
//! declaration can build on another.

use super::Checker;
use crate::{MISSING, token::Pos, types::Id};

/// The maximum number of expressions, types and statements that are being checked at once.
const MAX_DEPTH: usize = 300;

/// The share of `MAX_DEPTH` that each declaration takes while it waits for another one.
const DECLARATION_DEPTH: usize = 2;

pub(super) const MAX_TYPE_DEPTH: u32 = 200;

/// The maximum number of types that one type's name may mention.
const MAX_TYPE_PARTS: u32 = 50_000;

impl Checker {
    pub(super) fn is_in_user_code(&self) -> bool {
        self.packages[self.current_file.package].path == "main"
    }

    /// Runs `check` one level deeper. Reports an error and returns `None` if that is too deep.
    pub(super) fn with_depth_limit<T>(
        &mut self,
        pos: Pos,
        check: impl FnOnce(&mut Self) -> T,
    ) -> Option<T> {
        if self.depth + DECLARATION_DEPTH * self.resolving.len() >= MAX_DEPTH
            && self.is_in_user_code()
        {
            self.report_error(
                pos,
                format!("a chain of declarations of this length is {MISSING}"),
            );
            return None;
        }
        self.depth += 1;
        let result = check(self);
        self.depth -= 1;
        Some(result)
    }

    /// Reports an error and returns `false` if a type is too large to walk recursively.
    pub(super) fn check_type_extent(&mut self, pos: Pos, ty: Id) -> bool {
        let extent = self.types.extent(ty);
        let is_too_large = (extent.depth > MAX_TYPE_DEPTH || extent.parts > MAX_TYPE_PARTS)
            && self.is_in_user_code();
        if is_too_large {
            self.report_error(
                pos,
                format!("a type that is nested this deeply is {MISSING}"),
            );
        }
        !is_too_large
    }
}
