// scripts/test and scripts/lint cannot report success by accident. These tests run them with stand-in steps.
// Set TEST_BASH to run it with another bash, such as macOS's 3.2.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";

import { readProjectFile, sandbox } from "./sandbox.mjs";

const STEPS = `
LINT_STEPS="fmt clippy" TEST_STEPS=unit CI_STEPS="build browser" FULL_STEPS=api EXTRA_STEPS=long
setup_wasm() { fail "wasm is not available"; }
rustc() { echo "rustc $RUST (stand-in)"; }
step_api() { echo "7 passed, 0 failed"; }
step_fmt() { true; }
step_clippy() { true; }
step_unit() { echo "test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out"; }
step_build() { echo "built for the $TEST_TIER tier"; }
step_browser() { echo "2 passed, 0 failed, 0 flaky, 0 skipped"; }
`;

/** Runs a script. `steps` overrides stand-in steps, and `edit` changes the code that runs them. */
function run(context, { script = "test", steps = "", env = {}, edit = (text) => text, ...options } = {}) {
  const { args = script === "test" ? ["unit", "build", "browser"] : [] } = options;
  const root = sandbox(context, {
    "Cargo.toml": 'rust-version = "1.95"\n',
    "scripts/setup": readProjectFile("scripts/setup"),
    [`scripts/${script}`]: readProjectFile(`scripts/${script}`),
    "scripts/step-runner": edit(readProjectFile("scripts/step-runner")),
    "scripts/lint-steps": "",
    "scripts/test-steps": STEPS + steps,
  });
  const { status, stdout, stderr } = spawnSync(
    process.env.TEST_BASH ?? "bash",
    [join(root, "scripts", script), ...args],
    {
      encoding: "utf8",
      env: { PATH: process.env.PATH, HOME: root, RUST: "1.95.0", ...env },
    },
  );
  return { status, stderr, output: stderr + stdout, lastLine: stdout.trimEnd().split("\n").at(-1) };
}

test("a green run adds up the tests of all steps", (context) => {
  const { status, lastLine } = run(context);
  assert.deepEqual([status, lastLine], [0, "5 passed, 0 failed"]);
});

test("without arguments, the run needs no wasm, and ends by naming the browser step", (context) => {
  const { status, output, stderr } = run(context, { args: [] });
  assert.deepEqual([status, output.match(/(?<=: --- )\w+/g)], [0, ["unit"]]);
  assert.match(stderr, /scripts\/test browser\n$/);
});

test("in CI, a lint finding fails and stops the run on any Rust release", (context) => {
  for (const step of ["fmt", "clippy"]) {
    for (const RUST of ["1.95.0", "1.120.0"]) {
      const { status, lastLine } = run(context, {
        script: "lint",
        steps: `step_${step}() { false; }`,
        env: { CI: "true", RUST },
      });
      assert.deepEqual([status, lastLine], [1, "0 passed, 1 failed"], `${step} on ${RUST}`);
    }
  }
});

test("outside CI, a lint finding is only a warning on a Rust release that CI does not use", (context) => {
  const steps = "step_clippy() { false; }";
  assert.equal(run(context, { script: "lint", steps }).status, 1);
  const { status, output } = run(context, { script: "lint", steps, env: { RUST: "1.120.0" } });
  assert.equal(status, 0);
  assert.match(output, /^clippy +warned/m);
});

test("each script runs only its own steps, unless another is named", (context) => {
  const stepsOf = (options) => run(context, options).output.match(/(?<=: --- )\w+/g);
  assert.deepEqual(stepsOf({ args: ["full"] }), ["unit", "build", "browser", "api"]);
  assert.deepEqual(stepsOf({ script: "lint" }), ["fmt", "clippy"]);
  assert.deepEqual(stepsOf({ args: ["clippy", "unit"] }), ["clippy", "unit"]);
});

test("a step that runs no tests fails", (context) => {
  for (const body of ["true", 'echo "test result: ok. 0 passed; 0 failed; 0 ignored; 9 filtered out"']) {
    const { status, output } = run(context, { steps: `step_unit() { ${body}; }` });
    assert.equal(status, 1);
    assert.match(output, /unit failed: it ran no tests/);
  }
});

test("a failed test fails the run even if its runner exits with 0", (context) => {
  const { status, output, lastLine } = run(context, {
    steps: 'step_browser() { echo "failed: a test"; echo "1 passed, 1 failed"; }',
  });
  assert.deepEqual([status, lastLine], [1, "4 passed, 1 failed"]);
  assert.match(output, /To repeat: npx playwright test -g a\\ test/);
});

test("a skipped test fails the run in CI, whichever runner reports it", (context) => {
  for (const report of [
    "1 passed, 0 failed, 0 flaky, 1 skipped",
    "test result: ok. 1 passed; 0 failed; 1 ignored",
    "# pass 1\n# skipped 1",
  ]) {
    const steps = `step_browser() { echo "${report}"; }`;
    assert.equal(run(context, { steps }).status, 0);
    const { status, output } = run(context, { steps, env: { CI: "true" } });
    assert.equal(status, 1);
    assert.match(output, /browser failed: it skipped tests/);
  }
});

test("the full tier adds its own steps", (context) => {
  assert.equal(run(context, { args: ["full"] }).lastLine, "12 passed, 0 failed");
});

test("flaky tests are named and counted in the summary", (context) => {
  const { status, output } = run(context, {
    steps: 'step_browser() { echo "flaky: a test"; echo "1 passed, 0 failed, 1 flaky, 0 skipped"; }',
  });
  assert.equal(status, 0);
  assert.match(output, /^flaky: a test\ntest, default tier: .*, 1 flaky\n4 passed, 0 failed\n$/m);
});

test("a syntax error in the script fails the run", (context) => {
  const edit = (script) => script.replace("\n    setup_rust\n", "\nesac\n");
  assert.notEqual(run(context, { edit }).status, 0);
});

test("the build sees the tier, and the run stops if it fails", (context) => {
  const green = run(context, { args: ["full"] });
  assert.equal(green.status, 0);
  assert.match(green.output, /built for the full tier/);
  const red = run(context, { steps: "step_build() { false; }" });
  assert.deepEqual([red.status, red.lastLine], [1, "3 passed, 1 failed"]);
});

test("an unknown step is rejected before anything runs", (context) => {
  const { status, output } = run(context, { args: ["unit", "nativ"] });
  assert.equal(status, 1);
  assert.match(output, /^test: unknown step 'nativ'[^\n]*\n$/);
});

test("the GitHub workflow runs the lints and every step of both tiers", () => {
  const commands = readProjectFile(".github/workflows/test.yml")
    .match(/run: scripts\/.*/g)
    .join("\n");
  const lists = readProjectFile("scripts/test-steps").matchAll(/(?:TEST|CI|FULL)_STEPS="(.*?)"/g);
  const steps = [...lists].flatMap(([, list]) => list.split(" "));
  assert.ok(steps.includes("browser"));
  for (const step of ["lint", "matrices", ...steps]) assert.match(commands, new RegExp(`\\b${step}\\b`));
});

test("CI runs the lints, the README's command, and then the other steps of the default tier", () => {
  const commands = readProjectFile(".ci/run").match(/(?<=^bash scripts\/).*/gm);
  const [, added] = /CI_STEPS="(.*?)"/.exec(readProjectFile("scripts/test-steps"));
  assert.deepEqual(commands.slice(0, 2), ["lint", "test"]);
  assert.equal(commands.slice(2).join(" ").replaceAll("test ", ""), added);
});

test("the GitHub workflows pin the Rust release that Cargo.toml names", () => {
  const [, required] = readProjectFile("Cargo.toml").match(/^rust-version = "(.*)"/m);
  for (const workflow of ["test", "release"]) {
    const [, pinned] = readProjectFile(`.github/workflows/${workflow}.yml`).match(
      /RUSTUP_TOOLCHAIN: (\d+\.\d+)\.\d+$/m,
    );
    assert.equal(pinned, required, workflow);
  }
});
