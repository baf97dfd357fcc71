// Brings a build up to date, and prints the directory of its last stage. scripts/build installs the tools and
// runs this.
//
//   node scripts/assembler/build.mjs KIND [--no-figures] [--base-url URL]

import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { StageCache } from "./cache.mjs";
import { currentCommit, parseRepositoryUrl } from "./origin.mjs";
import { ROOT, TARGET } from "./paths.mjs";
import { planBuild } from "./stages.mjs";

/** @param {import("./cache.mjs").Stage} stage @param {import("./cache.mjs").Job} job */
async function runStage({ name, module }, job) {
  const [start, jobFile] = [performance.now(), join(job.output, "../job.json")];
  writeFileSync(jobFile, JSON.stringify(job));
  // Standard output is reserved for the result.
  const task = spawn(process.execPath, ["scripts/assembler/run-task.mjs", module, jobFile], {
    cwd: ROOT,
    stdio: ["ignore", process.stderr, process.stderr],
  });
  const [status] = await once(task, "exit");
  if (status !== 0) throw new Error(`the stage ${name} failed`);
  rmSync(jobFile);
  console.error(`build: ${name} took ${((performance.now() - start) / 1000).toFixed(1)} s`);
}

/** The zip files' dates are the commit's, so that two builds are identical. */
const commitDate = () =>
  spawnSync("git", ["log", "-1", "--format=%ct"], { cwd: ROOT, encoding: "utf8" }).stdout?.trim();

const { values, positionals } = parseArgs({
  options: { "no-figures": { type: "boolean" }, "base-url": { type: "string" } },
  allowPositionals: true,
});
const { REPOSITORY_URL, SOURCE_DATE_EPOCH } = process.env;
const cargoSettings = Object.entries(process.env).filter(([name]) =>
  /RUSTFLAGS$|^CARGO_PROFILE_(PLAIN|LOCAL|PAGE|RELEASE)_/.test(name),
);
try {
  const lastStage = planBuild({
    kind: positionals[0],
    hasFigures: !values["no-figures"],
    compiler: [execFileSync("rustc", ["-V"], { cwd: ROOT }), ...cargoSettings.sort()].join(),
    origin: {
      baseUrl: values["base-url"],
      // A malformed URL should fail now, not after compiling.
      repositoryUrl: REPOSITORY_URL && parseRepositoryUrl(REPOSITORY_URL),
      commit: currentCommit(),
      date: SOURCE_DATE_EPOCH ?? commitDate(),
    },
  });
  const { directory } = await new StageCache(ROOT, join(TARGET, "stages"), runStage).result(lastStage);
  console.log(directory);
} catch (error) {
  console.error(`build: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}
