// A change to an input runs the stages that read it, and no earlier one. These tests use the project's stages, on a
// copy of its sources, with stand-ins for the tasks.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";

import { StageCache } from "../../scripts/assembler/cache.mjs";
import { takeBinary } from "../../scripts/assembler/compile.mjs";
import { hashFiles, listFiles } from "../../scripts/assembler/sources.mjs";
import { planBuild } from "../../scripts/assembler/stages.mjs";
import { ROOT, sandbox } from "./sandbox.mjs";

const REQUEST = { kind: "published", hasFigures: true, compiler: "rustc 1", origin: {} };

const root = mkdtempSync(join(tmpdir(), "etcdscope-stages-"));
after(() => rmSync(root, { recursive: true }));
for (const path of ["scripts", "style", "src/web/ui/src", "src/engine/units", "index.html"])
  for (const file of listFiles(ROOT, path)) cpSync(join(ROOT, file), join(root, file));

/** Writes files that depend on the job's inputs as the real task's do. */
function runStandIn(name, { output, inputs, options, sources }) {
  const write = (file, ...contents) => {
    mkdirSync(dirname(join(output, file)), { recursive: true });
    writeFileSync(join(output, file), JSON.stringify([options, contents]));
  };
  const hashOf = (pattern) =>
    hashFiles(
      root,
      sources.filter((file) => pattern.test(file)),
    );
  if (name === "compile") {
    for (const file of ["etcdscope.wasm", "etcdscope.map"]) write(file, hashOf(/^(?!src\/cli\/)/));
    for (const bundle of ["judge", "gorun", "viewer"]) write(`${bundle}.wasm`, hashOf(/^src\/engine\//));
  } else if (name === "tools") {
    for (const tool of ["bindgen", "splitter"]) write(tool, hashOf(new RegExp(`/${tool}/`)));
    write("site-generator", hashOf(/^src\/|\/generator\//));
  } else if (name === "site") {
    write("manual/en.html", hashOf(/^docs\//));
    write("lessons/en.html", readFileSync(join(inputs.tools, "site-generator"), "utf8"));
  } else {
    write("result", hashOf(/./), inputs);
  }
}

/** Builds, and returns the stages that ran, without the kind of build in their names. */
async function build(request = {}, whileRunning = () => {}) {
  const ran = [];
  const run = async (stage, job) => {
    const name = stage.name.replace(/-(page|plain|published|minified)$/, "");
    ran.push(name);
    runStandIn(name, job);
    whileRunning(name);
  };
  await new StageCache(root, join(root, "target"), run).result(planBuild({ ...REQUEST, ...request }));
  return ran.sort();
}

function edit(file) {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  appendFileSync(join(root, file), "\n// edited\n");
}

const PLAYED = ["split", "illustrate", "package"];
const APP = ["bindgen-etcdscope", "prerender", ...PLAYED];
const OTHER_BUNDLES = ["bindgen-judge", "bindgen-gorun", "bindgen-viewer"];

for (const [file, stages] of [
  ["src/engine/raft/src/lib.rs", ["compile", ...OTHER_BUNDLES, ...APP]],
  ["src/web/ui-store/src/i18n/store.rs", ["compile", ...APP]],
  ["Cargo.lock", ["compile", ...APP]],
  ["src/cli/mod.rs", ["compile"]],
  ["src/app/lesson/src/course/core-keys.story", ["compile", "tools", "site", ...APP]],
  ["src/web/ui/src/boot.js", ["scripts", ...PLAYED]],
  ["style/log.css", ["styles", ...PLAYED]],
  ["style/tokens.css", ["scripts", "styles", ...PLAYED]],
  ["docs/faq.md", ["site", "package"]],
  ["index.html", PLAYED],
  ["NOTICE", ["package"]],
  ["scripts/splitter/src/main.rs", ["tools", "split", "package"]],
  ["scripts/startup/record.mjs", ["split", "package"]],
  ["scripts/site/figures.mjs", ["illustrate", "package"]],
  ["scripts/assembler/first.mjs", ["prerender", "illustrate", "package"]],
  ["scripts/assembler/zip.mjs", ["package"]],
  ["scripts/test-steps", []],
  ["tests/browser/a.spec.mjs", []],
  ["src/.lib.rs.swp", []],
]) {
  test(`a change to ${file} runs ${stages.join(", ") || "no stage"}`, async () => {
    await build();
    edit(file);
    assert.deepEqual(await build(), [...stages].sort());
    assert.deepEqual(await build(), []);
  });
}

test("the plain build only bundles and packages a changed style sheet", async () => {
  await build({ kind: "plain" });
  edit("style/log.css");
  assert.deepEqual(await build({ kind: "plain" }), ["package", "styles"]);
});

test("another compiler compiles again, and another URL only packages again", async () => {
  await build();
  assert.deepEqual(await build({ origin: { baseUrl: "https://example.com/" } }), ["package"]);
  assert.ok((await build({ compiler: "rustc 2" })).includes("compile"));
});

test("a stage runs again if its source changes while it runs", async () => {
  await build();
  edit("docs/faq.md");
  let edits = 1;
  const ran = await build({}, (name) => name === "site" && edits-- > 0 && edit("docs/faq.md"));
  assert.deepEqual(ran, ["package", "site", "site"]);
});

test("stages run again if a cache restored their directories without the files", async () => {
  await build();
  const removeFiles = (isRemoved) => {
    for (const file of listFiles(root, "target").filter(isRemoved)) rmSync(join(root, file));
  };
  removeFiles(() => true);
  assert.ok((await build()).includes("compile"));
  assert.deepEqual(await build(), []);
  removeFiles((file) => file.endsWith("manual/en.html"));
  assert.deepEqual(await build(), ["site"]);
});

test("a stage that fails leaves no result", async () => {
  await build();
  edit("docs/faq.md");
  await assert.rejects(build({}, () => assert.fail("broken")));
  assert.deepEqual(await build(), ["package", "site"]);
});

test("compiling fails if Cargo read a file that the stage does not list", (context) => {
  const directory = sandbox(context, {
    "app.wasm": "",
    "app.d": `app.wasm: ${ROOT}src/lib.rs ${ROOT}src/../docs/faq.md /registry/lib.rs\n`,
  });
  const job = { output: sandbox(context, {}), sources: ["src/lib.rs"] };
  assert.throws(() => takeBinary(directory, "app.wasm", job), /app\.wasm includes docs\/faq\.md\. /);
  takeBinary(directory, "app.wasm", { ...job, sources: [...job.sources, "docs/faq.md"] });
  assert.deepEqual(listFiles(job.output, ""), ["app.wasm"]);
});
