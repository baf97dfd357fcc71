// Applies the patches that scripts/splitter/src/patch.rs writes and describes.

/** @param {Uint8Array} source @param {Map<number, Uint8Array>} guards */
function replaceGuards(source, guards) {
  // A call has three bytes, and a load at most seven.
  const result = new Uint8Array(Math.ceil((source.length * 7) / 3));
  for (let read = 0, written = 0; read < source.length;) {
    const isCall = source[read] === 0x10 && source[read + 1] >= 128 && source[read + 2] < 128;
    const replacement = isCall && guards.get(source[read + 1] - 128 + 128 * source[read + 2]);
    if (replacement) {
      result.set(replacement, written);
      written += replacement.length;
      read += 3;
    } else result[written++] = source[read++];
  }
  return result;
}

/** @param {Uint8Array} source @param {Uint8Array} patch */
export function applyPatch(source, patch) {
  let at = 0;
  const readNumber = () => {
    for (let number = 0, shift = 0; ; shift += 7) {
      number |= (patch[at] & 127) << shift;
      if (!(patch[at++] & 128)) return number;
    }
  };
  const guards = new Map(
    Array.from({ length: readNumber() }, () => {
      const [guard, length] = [readNumber(), readNumber()];
      return [guard, patch.subarray(at, (at += length))];
    }),
  );
  if (guards.size) source = replaceGuards(source, guards);
  const result = new Uint8Array(readNumber());
  const lengths = new Uint32Array(3 * readNumber()).map(readNumber);
  let [read, written] = [0, 0];
  for (let step = 0; step < lengths.length; step += 3) {
    result.set(patch.subarray(at, (at += lengths[step])), written);
    written += lengths[step];
    read += lengths[step + 1];
    result.set(source.subarray(read, (read += lengths[step + 2])), written);
    written += lengths[step + 2];
  }
  if (written !== result.length || at !== patch.length) throw new Error("the patch is damaged");
  return result;
}
