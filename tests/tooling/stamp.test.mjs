// A build counts as current only while its sources and its files are unchanged.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { readProjectFile, sandbox } from "./sandbox.mjs";

const SCRIPTS = ["scripts/assembler/stamp.mjs", "scripts/assembler/paths.mjs"];

for (const [path, kind] of [
  ["src/lib.rs", ""],
  ["style/new.css", ""],
  ["dist/index.html", ""],
  ["tests/a.spec.mjs", "test"],
  ["src/.lib.rs.swp", "test"],
]) {
  test(`writing ${path} ${kind ? "leaves the build current" : "makes the build stale"}`, (context) => {
    const root = sandbox(context, {
      ...Object.fromEntries(SCRIPTS.map((script) => [script, readProjectFile(script)])),
      ...Object.fromEntries(
        ["src/lib.rs", "style/a.css", "dist/index.html", "tests/b", "target/c"].map((file) => [file, "old"]),
      ),
    });
    const stamp = (...args) =>
      execFileSync(process.execPath, [SCRIPTS[0], ...args], { cwd: root, encoding: "utf8", env: {} }).trim();
    assert.equal(stamp("kind"), "");
    stamp("write", "test", stamp("sources"));
    assert.equal(stamp("kind"), "test");
    writeFileSync(join(root, path), "new");
    assert.equal(stamp("kind"), kind);
  });
}
