// Adds an xz copy of the second wasm file, and its decoder. xz is a fifth smaller than the gzip that
// static hosts apply, and browsers cannot decode it themselves. boot.js prefers this copy.

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const DECODER = new URL("../node_modules/xz-decompress/dist/package/xz-decompress.min.js", import.meta.url);

/** Returns whether the files were written. @param {string} dist @param {string} wasm */
export function addCompressedCopy(dist, wasm) {
  // pb=0 suits data that is not aligned, and one thread keeps the output the same on every machine.
  const { status } = spawnSync("xz", ["--keep", "--force", "--threads=1", "--check=crc32", "--lzma2=preset=6e,pb=0", join(dist, wasm)]);
  if (status !== 0) {
    console.warn("xz is missing or failed, so the app's download will be larger");
    return false;
  }
  // The package is a CommonJS module.
  const prefix = "const exports = {}, module = {}, require = () => globalThis;";
  writeFileSync(join(dist, "xz.js"), `${prefix}\n${readFileSync(DECODER, "utf8")}\nexport default module.exports.XzReadableStream;\n`);
  return true;
}
