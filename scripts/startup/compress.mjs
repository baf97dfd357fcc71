// Adds xz copies of the app's wasm files, and their decoder. xz is a fifth smaller than the gzip that
// static hosts apply, and browsers cannot decode it themselves. boot.js prefers these copies.

import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const DECODER = new URL("../node_modules/xz-decompress/dist/package/xz-decompress.min.js", import.meta.url);

/**
 * Returns `page`, changed to preload the copy of `engine` and the decoder.
 * @param {string} dist @param {string} page @param {string} engine
 */
export function addCompressedCopies(dist, page, engine) {
  const files = [engine, engine.replace("_bg", "_rest")].map((file) => join(dist, file));
  // pb=0 suits data that is not aligned, and one thread keeps the output the same on every machine.
  const { status } = spawnSync("xz", ["--keep", "--force", "--threads=1", "--check=crc32", "--lzma2=preset=6e,pb=0", ...files]);
  if (status !== 0) {
    console.warn("xz is missing or failed, so the app's download will be larger");
    return page;
  }
  const decoder = `xz-${createHash("sha256").update(readFileSync(DECODER)).digest("hex").slice(0, 16)}.js`;
  // The package is a CommonJS module.
  const prefix = "const exports = {}, module = {}, require = () => globalThis;";
  writeFileSync(join(dist, decoder), `${prefix}\n${readFileSync(DECODER, "utf8")}\nexport default module.exports.XzReadableStream;\n`);
  return page.replace(/<link[^>]*id="?engine[^>]*>/, (link) => `<link rel="modulepreload" id="xz" href="./${decoder}">${link.replace(engine, `${engine}.xz`)}`);
}
