// Instantiates the app's wasm module synchronously.
//
// Chrome's main thread compiles at most 8 MiB that way, and the complete module is larger. Its static data needs no
// compiling, so this file compiles the module without that data, and then copies the data into the memory.

const HEADER_BYTES = 8;
const DATA_SECTION = 11;
const DATA_COUNT_SECTION = 12;
/** The flags of a data segment that is copied into the first memory on instantiation. */
const ACTIVE_SEGMENT = 0;
const I32_CONST = 0x41;

class Reader {
  #bytes;
  offset = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.#bytes = bytes;
  }

  /** Reads a LEB128 number that is not negative. */
  number() {
    for (let number = 0, shift = 0; ; shift += 7) {
      const byte = this.#bytes[this.offset++];
      number |= (byte & 127) << shift;
      if (!(byte & 128)) return number;
    }
  }

  /** Reads a length, and then that many bytes. */
  vector() {
    const length = this.number();
    return this.#bytes.subarray(this.offset, (this.offset += length));
  }
}

/** @param {Uint8Array} section The contents of the data section. @param {WebAssembly.Memory} memory */
function copyData(section, memory) {
  const reader = new Reader(section);
  for (let remaining = reader.number(); remaining > 0; remaining -= 1) {
    if (reader.number() !== ACTIVE_SEGMENT || reader.number() !== I32_CONST)
      throw new Error("a data segment has no constant address");
    const address = reader.number();
    reader.offset += 1; // The `end` of the address expression.
    new Uint8Array(memory.buffer).set(reader.vector(), address);
  }
}

/**
 * The module must export its memory as `memory`, and must have no start section, which would run before the data is there.
 * @param {Uint8Array} bytes @param {WebAssembly.Imports} imports
 */
export function instantiateSynchronously(bytes, imports) {
  const [reader, code] = [new Reader(bytes), new Uint8Array(bytes.length)];
  code.set(bytes.subarray(0, HEADER_BYTES));
  let length = (reader.offset = HEADER_BYTES);
  let data;
  while (reader.offset < bytes.length) {
    const [start, id, contents] = [reader.offset, reader.number(), reader.vector()];
    if (id === DATA_SECTION) {
      data = contents;
    } else if (id !== DATA_COUNT_SECTION) {
      code.set(bytes.subarray(start, reader.offset), length);
      length += reader.offset - start;
    }
  }
  const instance = new WebAssembly.Instance(new WebAssembly.Module(code.subarray(0, length)), imports);
  if (data) copyData(data, /** @type {WebAssembly.Memory} */ (instance.exports.memory));
  return instance;
}
