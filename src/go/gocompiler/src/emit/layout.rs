//! The sizes of types in real Go on a 64-bit machine, which decide the capacity of a growing slice.

use gomachine::Layout;

use crate::types::{Basic, Id, Type, Types};

/// Returns a type's layout and its alignment.
pub(super) fn layout_of(types: &Types, ty: Id) -> (Layout, u64) {
    let scalar = |bytes: u64, has_pointers| {
        (
            Layout {
                bytes,
                has_pointers,
                is_exact: true,
            },
            bytes.min(8),
        )
    };
    match types.underlying(ty) {
        Type::Basic(Basic::Bool) => scalar(1, false),
        Type::Basic(Basic::Float32) => scalar(4, false),
        Type::Basic(Basic::Text) | Type::Interface(_) => scalar(16, true),
        Type::Basic(basic) => scalar(
            basic
                .width_and_signedness()
                .map_or(8, |(bits, _)| u64::from(bits / 8)),
            false,
        ),
        Type::Slice(_) => scalar(24, true),
        Type::Array(length, element) => {
            let (mut layout, alignment) = layout_of(types, *element);
            layout.bytes = layout.bytes.saturating_mul(*length);
            layout.has_pointers &= *length > 0;
            (layout, alignment)
        }
        Type::Struct(fields) => {
            let is_exact = match types.get(ty) {
                Type::Named(index) => types.packages[types.named[*index].package] == "main",
                _ => true,
            };
            let mut layout = Layout {
                bytes: 0,
                has_pointers: false,
                is_exact,
            };
            let (mut alignment, mut last_bytes) = (1, 0);
            for field in fields {
                let (field, field_alignment) = layout_of(types, field.ty);
                layout.bytes = layout.bytes.next_multiple_of(field_alignment) + field.bytes;
                layout.has_pointers |= field.has_pointers;
                layout.is_exact &= field.is_exact;
                (alignment, last_bytes) = (field_alignment.max(alignment), field.bytes);
            }
            // Go pads an empty last field, so that its address is inside the struct.
            layout.bytes += u64::from(last_bytes == 0 && layout.bytes > 0);
            layout.bytes = layout.bytes.next_multiple_of(alignment);
            (layout, alignment)
        }
        _ => scalar(8, true),
    }
}
