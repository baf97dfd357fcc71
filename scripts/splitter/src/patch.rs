//! Computes the patch that turns a partial module into a larger one, so that no code is downloaded
//! twice. `src/web/ui/src/loading/patch.js` applies it.
//!
//! A patch first replaces the calls of guards in the source, if its result has none. Then it builds
//! the result in steps. Each step inserts new bytes, skips bytes of the source, and copies bytes of
//! the source. Numbers are unsigned LEB128, and the file has, in this order:
//!
//! 1. the number of guards, and for each its index and the length and bytes of its replacement;
//! 2. the length of the result, the number of steps, and the three lengths of each step;
//! 3. all new bytes.

use std::collections::BTreeMap;

use wasm_encoder::Encode;

use super::partial::TracedModule;

/// Shorter runs compress to less than a step costs.
const MIN_COPY_BYTES: usize = 12;

/// Replaces every byte sequence that looks like a call of a guard with a two-byte index. The steps
/// repair any wrong or missed replacement.
fn replace_guards(source: &TracedModule, guards: &BTreeMap<u32, Vec<u8>>) -> TracedModule {
    let (mut wasm, mut origins, mut at) = (Vec::new(), Vec::new(), 0);
    while at < source.wasm.len() {
        let replacement = match source.wasm[at..] {
            [0x10, low @ 128..=255, high @ 0..128, ..] => {
                guards.get(&(u32::from(low - 128) + 128 * u32::from(high)))
            }
            _ => None,
        };
        wasm.extend(replacement.map_or(&source.wasm[at..=at], Vec::as_slice));
        origins.push(source.origins[at]);
        origins.resize(wasm.len(), None);
        at += if replacement.is_some() { 3 } else { 1 };
    }
    TracedModule { wasm, origins }
}

/// `guards` has the instruction that `target` has in place of each guard, if it has no guards.
pub(super) fn diff(
    source: &TracedModule,
    target: &TracedModule,
    guards: &BTreeMap<u32, Vec<u8>>,
) -> Vec<u8> {
    let source = replace_guards(source, guards);
    let mut offsets = vec![
        None;
        source
            .origins
            .iter()
            .flatten()
            .max()
            .map_or(0, |last| last + 1)
    ];
    for (offset, origin) in source.origins.iter().enumerate() {
        if let Some(origin) = origin {
            offsets[*origin] = Some(offset);
        }
    }
    let (mut steps, mut inserted) = (Vec::new(), Vec::<u8>::new());
    let (mut read, mut written, mut at) = (0, 0, 0);
    while at < target.wasm.len() {
        let from = target.origins[at].and_then(|origin| *offsets.get(origin)?);
        let from = from
            .filter(|from| *from >= read)
            .unwrap_or(source.wasm.len());
        let pairs = source.wasm[from..].iter().zip(&target.wasm[at..]);
        let length = pairs.take_while(|(left, right)| left == right).count();
        if length >= MIN_COPY_BYTES {
            steps.push([at - written, from - read, length]);
            inserted.extend(&target.wasm[written..at]);
            (read, written) = (from + length, at + length);
        }
        at += length.max(1);
    }
    steps.push([at - written, 0, 0]);
    inserted.extend(&target.wasm[written..]);

    let mut patch = Vec::new();
    guards.len().encode(&mut patch);
    for (guard, instruction) in guards {
        guard.encode(&mut patch);
        instruction.encode(&mut patch);
    }
    for number in [at, steps.len()].iter().chain(steps.as_flattened()) {
        number.encode(&mut patch);
    }
    patch.extend(inserted);
    patch
}
