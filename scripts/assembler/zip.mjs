// Writes a zip file with nothing but Node.js. It must not know what is in it.

import { deflateRawSync } from "node:zlib";

const TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let it = byte;
  for (let bit = 0; bit < 8; bit += 1) it = it & 1 ? (it >>> 1) ^ 0xedb88320 : it >>> 1;
  return it;
});

function crc32(bytes) {
  let sum = -1;
  for (const byte of bytes) sum = TABLE[(sum ^ byte) & 255] ^ (sum >>> 8);
  return ~sum >>> 0;
}

/** Fields of 2 and 4 bytes, little end first: `[[2, 20], [4, size]]`. */
function record(fields) {
  const bytes = Buffer.alloc(fields.reduce((sum, [size]) => sum + size, 0));
  let at = 0;
  for (const [size, value] of fields) at = bytes.writeUIntLE(value, at, size);
  return bytes;
}

/** UTF-8 names, deflated. */
const FLAGS = 0x800, DEFLATED = 8, VERSION = 20;

/** Web servers derive ETags from file dates, so each build needs its own. SOURCE_DATE_EPOCH makes it reproducible. */
const NOW = new Date(Math.max(process.env.SOURCE_DATE_EPOCH * 1000 || Date.now(), Date.UTC(1980, 0)));
const DATE = ((NOW.getUTCFullYear() - 1980) << 9) | ((NOW.getUTCMonth() + 1) << 5) | NOW.getUTCDate();
const TIME = (NOW.getUTCHours() << 11) | (NOW.getUTCMinutes() << 5) | (NOW.getUTCSeconds() >> 1);

/** The bytes of a zip file with these files: `[["folder/name", bytes], …]`. */
export function zip(files) {
  const parts = [], index = [];
  let offset = 0;
  for (const [path, bytes] of files) {
    const [name, packed] = [Buffer.from(path), deflateRawSync(bytes, { level: 9 })];
    const about = [[2, VERSION], [2, FLAGS], [2, DEFLATED], [2, TIME], [2, DATE],
      [4, crc32(bytes)], [4, packed.length], [4, bytes.length], [2, name.length], [2, 0]];
    const head = record([[4, 0x04034b50], ...about]);
    // No comment, first disk, no attributes.
    const entry = record([[4, 0x02014b50], [2, VERSION], ...about, [2, 0], [2, 0], [2, 0], [4, 0], [4, offset]]);
    parts.push(head, name, packed);
    index.push(entry, name);
    offset += head.length + name.length + packed.length;
  }
  const size = index.reduce((sum, it) => sum + it.length, 0);
  const count = files.length;
  const end = record([[4, 0x06054b50], [2, 0], [2, 0], [2, count], [2, count], [4, size], [4, offset], [2, 0]]);
  return Buffer.concat([...parts, ...index, end]);
}
