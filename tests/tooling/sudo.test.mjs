// The scripts run sudo only with the user's consent. Stand-ins replace sudo and apt-get.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { readProjectFile, sandbox } from "./sandbox.mjs";

/** Runs a script that needs a missing font. With `answer`, it has a terminal, at which the user types that. */
function install(context, script, { answer, env } = {}) {
  const root = sandbox(context, {
    "Cargo.toml": 'rust-version = "1.95"\n',
    "scripts/setup": readProjectFile("scripts/setup"),
    "scripts/build": '. "$(dirname "$0")/setup"; setup_fonts',
    "bin/id": "#!/bin/sh\necho 1000",
    "bin/uname": "#!/bin/sh\necho Linux",
    "bin/fc-list": "#!/bin/sh",
    "bin/apt-get": "#!/bin/sh",
    "bin/rustc": "#!/bin/sh",
    "bin/sudo": '#!/bin/sh\ntouch "$HOME/used-sudo"',
  });
  const command = `bash scripts/${script}`;
  const [program, ...args] = answer === undefined ? ["bash", "-c", command] : ["script", "-qec", command, "/dev/null"];
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: root,
    // A new session has no terminal.
    detached: true,
    input: answer,
    encoding: "utf8",
    env: { PATH: `${root}/bin:${process.env.PATH}`, HOME: root, ...env },
  });
  return { status, output: stdout + stderr, usedSudo: existsSync(join(root, "used-sudo")) };
}

test("without a terminal, a script prints the sudo command and stops", (context) => {
  const { status, output, usedSudo } = install(context, "build");
  assert.deepEqual([status, usedSudo], [1, false]);
  assert.match(output, /sudo apt-get install .*fontconfig/);
});

test("scripts/setup and CI run sudo without asking", (context) => {
  for (const { status, usedSudo } of [
    install(context, "setup fonts"),
    install(context, "build", { env: { CI: "true" } }),
  ])
    assert.deepEqual([status, usedSudo], [0, true]);
});

// The test needs util-linux's `script`.
if (process.platform === "linux") {
  test("at a terminal, a script runs sudo only if the user agrees", (context) => {
    for (const [answer, expected] of [
      ["y\n", [0, true]],
      ["\n", [1, false]],
    ]) {
      const { status, usedSudo } = install(context, "build", { answer });
      assert.deepEqual([status, usedSudo], expected);
    }
  });
}
