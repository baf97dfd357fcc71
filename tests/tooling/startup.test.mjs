// The checks with which the published build protects the app's loading.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { exposeInternals } from "../../scripts/startup/glue.mjs";
import { addManifest } from "../../scripts/startup/manifest.mjs";

test("an entry over its download budget fails the build", (context) => {
  const dist = mkdtempSync(join(tmpdir(), "etcdscope-budget-"));
  context.after(() => rmSync(dist, { recursive: true }));
  writeFileSync(join(dist, "xz.js"), "");
  writeFileSync(
    join(dist, "modules.json"),
    JSON.stringify({ decoder: "xz.js", sizes: { "_lesson_bg.wasm.xz": 500_000 } }),
  );
  assert.throws(
    () => addManifest(dist, "<html>", [], { lesson: 500 }),
    /"lesson" downloads 501 kB, and its budget is 500 kB/,
  );
  assert.match(addManifest(dist, "<html>", [], { lesson: 501 }), /^<html data-modules='\{"decoder"/);
});

test("glue that reads the wasm memory without a check fails the build", () => {
  const glue = "function getArrayF32FromWasm0(ptr) {\n    return getFloat32ArrayMemory0()[ptr];\n}\n";
  assert.throws(() => exposeInternals(glue), /see getFloat32ArrayMemory0/);
});
