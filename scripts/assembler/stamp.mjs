// Records which sources dist/ was built from, so that no browser test runs against a stale build.
//
//   node scripts/assembler/stamp.mjs sources              prints the hash of the sources
//   node scripts/assembler/stamp.mjs write KIND SOURCES   records that dist/ is a KIND build of that hash
//   node scripts/assembler/stamp.mjs kind                 prints the kind of dist/, or nothing if it is stale

import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { ROOT, TARGET } from "./paths.mjs";

const SOURCES = [
  ".cargo",
  "Cargo.lock",
  "Cargo.toml",
  "LICENSE",
  "NOTICE",
  "docs",
  "index.html",
  "package-lock.json",
  "scripts",
  "src",
  "style",
  // Its checksum is the engine's edition.
  "tests/scripts/editions.txt",
];
/** These change with every build, so they reveal a dist/ that another command has replaced. */
const OUTPUTS = ["dist/index.html", "dist/sw.js"];
const STAMP = join(TARGET, "dist-stamp.json");

/** Hashes the names and contents of files and directories. @param {string[]} paths */
function hashPaths(paths) {
  const hash = createHash("sha256");
  /** @param {string} path */
  const add = (path) => {
    const stats = statSync(join(ROOT, path), { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${path} ${stats.size}\n`).update(readFileSync(join(ROOT, path)));
    if (!stats?.isDirectory()) return;
    // Editors and file managers leave hidden files.
    const names = readdirSync(join(ROOT, path)).filter((name) => !/^(\.|(target|node_modules)$)/.test(name));
    for (const name of names.sort()) add(`${path}/${name}`);
  };
  paths.forEach(add);
  return hash.digest("hex");
}

/** Returns the kind of the build in dist/, or nothing if it is missing or stale. @returns {string | undefined} */
export function currentBuildKind() {
  if (!existsSync(STAMP)) return undefined;
  const { kind, sources, outputs } = JSON.parse(readFileSync(STAMP, "utf8"));
  return outputs === hashPaths(OUTPUTS) && sources === hashPaths(SOURCES) ? kind : undefined;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [command, kind, sources] = process.argv.slice(2);
  if (command === "write") writeFileSync(STAMP, JSON.stringify({ kind, sources, outputs: hashPaths(OUTPUTS) }));
  else console.log(command === "sources" ? hashPaths(SOURCES) : (currentBuildKind() ?? ""));
}
