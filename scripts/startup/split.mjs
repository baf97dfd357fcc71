// Splits the app's wasm module into the part that startup executes and the rest (scripts/page/src/parts).
//
//   node scripts/startup/split.mjs DIST SPLIT_TOOL LINK_MAP WORK_DIR
//
// WORK_DIR/functions.txt then lists the functions of the first part by size.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { recordStartup } from "./record.mjs";

const [dist, tool, linkMap, work] = process.argv.slice(2);
const name = readdirSync(dist).map((file) => /^(etcdscope-\w+)_bg\.wasm$/.exec(file)?.[1]).find(Boolean);
if (!name) throw new Error(`${dist} has no etcdscope-HASH_bg.wasm`);
const [first, rest] = ["_bg.wasm", "_rest.wasm"].map((suffix) => join(dist, name + suffix));
const [instrumented, coverage] = ["instrumented.wasm", "coverage.bin"].map((file) => join(work, file));
/** @param {string[]} args */
const runTool = (...args) => execFileSync(tool, args, { stdio: ["ignore", "pipe", "inherit"], maxBuffer: Infinity });

mkdirSync(work, { recursive: true });
runTool("instrument", first, instrumented);
writeFileSync(coverage, await recordStartup(dist, readFileSync(instrumented)));
writeFileSync(join(work, "functions.txt"), runTool("apply", first, coverage, linkMap, first, rest));

// Timing can change the recording, so two builds of one commit can be split differently. Naming the
// files after the result keeps a cache from combining their parts.
const parts = [first, rest].map((path) => readFileSync(path));
const newName = `etcdscope-${createHash("sha256").update(Buffer.concat(parts)).digest("hex").slice(0, 16)}`;
for (const suffix of [".js", "_bg.wasm", "_rest.wasm"]) renameSync(join(dist, name + suffix), join(dist, newName + suffix));
// The loader needs the sizes to show progress, because Content-Length counts compressed bytes.
const sizes = `data-wasm-bytes="${parts.map((part) => part.length).join(" ")}"`;
const page = join(dist, "index.html");
writeFileSync(page, readFileSync(page, "utf8").replaceAll(name, newName).replace("<html", `<html ${sizes}`));
