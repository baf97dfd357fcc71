// Adds the starters and the patches to a build (docs/architecture.md), and describes them in modules.json,
// which scripts/assembler/publish.mjs moves into index.html.
//
//   node scripts/startup/split.mjs DIST SPLITTER LINK_MAP WORK_DIR
//
// WORK_DIR/NAME.txt then lists the functions of each partial module by size.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { applyPatch } from "../../src/web/ui/src/loading/patch.js";
import { exposeInternals } from "./glue.mjs";
import { recordScenarios } from "./record.mjs";
import { BUDGETS, LESSONS, PUZZLES } from "./scenarios.mjs";

const DECODER = new URL("../../node_modules/xz-decompress/dist/package/xz-decompress.min.js", import.meta.url);
/** Chrome compiles no larger module synchronously, as a synchronous API call during loading must. */
const MAX_MODULE_BYTES = 8 * 1024 * 1024;

const [dist, tool, linkMap, work] = process.argv.slice(2);
const oldName = readdirSync(dist)
  .map((file) => /^(etcdscope-\w+)_bg\.wasm$/.exec(file)?.[1])
  .find(Boolean);
if (!oldName) throw new Error(`${dist} has no etcdscope-HASH_bg.wasm`);

/** @param {string[]} args */
const runTool = (...args) => execFileSync(tool, args, { cwd: work, stdio: ["ignore", "pipe", "inherit"] });
/** @param {string} file */
const read = (file) => readFileSync(join(work, file));
/** @param {Buffer[]} contents */
const hash = (...contents) => createHash("sha256").update(Buffer.concat(contents)).digest("hex").slice(0, 16);
/** xz is a fifth smaller than gzip. pb=0 suits unaligned data, and one thread is reproducible. @param {Buffer} input */
const compress = (input) =>
  execFileSync("xz", ["--threads=1", "--check=crc32", "--lzma2=preset=6e,pb=0"], { input, maxBuffer: Infinity });

mkdirSync(work, { recursive: true });
const [oldModule, oldGlue, page] = [`${oldName}_bg.wasm`, `${oldName}.js`, "index.html"].map((file) =>
  join(dist, file),
);
const glue = Buffer.from(exposeInternals(readFileSync(oldGlue, "utf8")));
copyFileSync(oldModule, join(work, "original.wasm"));
runTool("instrument", "original.wasm", oldModule);
for (const [part, coverage] of Object.entries(await recordScenarios(dist)))
  writeFileSync(join(work, `${part}.coverage`), coverage);
const parts = ["common", ...Object.keys(BUDGETS)];
const mutableStart = Number(runTool("apply", "original.wasm", linkMap, "complete.wasm", ...parts));

const complete = read("complete.wasm");
console.log(
  `the app's wasm module has ${complete.length} bytes, which is ${Math.round((100 * complete.length) / MAX_MODULE_BYTES)}% of its limit`,
);
if (complete.length > MAX_MODULE_BYTES)
  throw new Error(`the app's wasm module has ${complete.length} bytes, and the limit is ${MAX_MODULE_BYTES}`);
/** The downloads, by the end of their names. */
const downloads = new Map([["_bg.wasm.xz", compress(complete)]]);
for (const part of parts) {
  const [module, patch] = [read(`${part}.wasm`), read(`${part}.patch`)];
  if (!(part === "common" ? complete : read("common.wasm")).equals(applyPatch(module, patch)))
    throw new Error(`the patch of ${part} is wrong`);
  if (part !== "common") downloads.set(`_${part}_bg.wasm.xz`, compress(module));
  downloads.set(`_${part}_rest.wasm-patch.xz`, compress(patch));
}

// One hash for all files keeps a cache from combining those of different builds.
const name = `etcdscope-${hash(glue, ...downloads.values())}`;
for (const path of [oldModule, oldGlue]) rmSync(path);
for (const [suffix, contents] of new Map([...downloads, [".js", glue], ["_bg.wasm", complete]]))
  writeFileSync(join(dist, name + suffix), contents);
writeFileSync(page, readFileSync(page, "utf8").replaceAll(oldName, name));

const decoder = `xz-${hash(readFileSync(DECODER))}.js`;
// The package is a CommonJS module.
const prefix = "const exports = {}, module = {}, require = () => globalThis;";
writeFileSync(
  join(dist, decoder),
  `${prefix}\n${readFileSync(DECODER, "utf8")}\nexport default module.exports.XzReadableStream;\n`,
);
const sizes = Object.fromEntries([...downloads].map(([suffix, contents]) => [suffix, contents.length]));
writeFileSync(
  join(dist, "modules.json"),
  JSON.stringify({ name, decoder, mutableStart, sizes, lessons: LESSONS, puzzles: PUZZLES }),
);
