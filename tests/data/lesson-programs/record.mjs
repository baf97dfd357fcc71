// Compiles the lessons' Go programs, runs them against real etcd, and rewrites the .golden files.
//
//   node tests/data/lesson-programs/record.mjs BIN [NAME...]
//
// BIN holds etcd, etcdctl and etcdutl. NAME is a program, such as "retry". See README.md.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { IN_PRIVATE_NETWORK, RELEASE } from "./testbed.mjs";

const SOURCES = fileURLToPath(new URL("../../../src/go/goprogram/src/samples/lessons", import.meta.url));
const SCENARIOS = fileURLToPath(new URL("scenarios.mjs", import.meta.url));
const FIXED_SUFFIX = "-fixed.go";

const [binArgument, ...requested] = process.argv.slice(2);
if (!binArgument) {
  console.error("usage: node tests/data/lesson-programs/record.mjs BIN [NAME...]");
  process.exit(2);
}
const bin = resolve(binArgument);
const version = execFileSync(join(bin, "etcd"), ["--version"], { encoding: "utf8" });
assert.ok(version.includes(`etcd Version: ${RELEASE}\n`), `${bin} must hold etcd ${RELEASE}`);

const allNames = readdirSync(SOURCES)
  .filter((file) => file.endsWith(FIXED_SUFFIX))
  .map((file) => file.slice(0, -FIXED_SUFFIX.length));
const directory = mkdtempSync(join(tmpdir(), "etcdscope-lesson-programs-"));
/** @param {string[]} args */
const go = (...args) => execFileSync("go", args, { cwd: directory, stdio: "pipe" });
try {
  go("mod", "init", "program");
  go("get", `go.etcd.io/etcd/client/v3@v${RELEASE}`);
  for (const name of requested.length ? requested : allNames) {
    for (const program of [name, `${name}-fixed`]) {
      copyFileSync(join(SOURCES, `${program}.go`), join(directory, "main.go"));
      go("build", "-mod=mod", "-o", program, "main.go");
    }
    const command = [process.execPath, SCENARIOS, bin, directory, name];
    execFileSync("unshare", [...IN_PRIVATE_NETWORK, ...command], { stdio: "inherit" });
    console.log(`recorded ${name}`);
  }
} finally {
  rmSync(directory, { recursive: true });
}
