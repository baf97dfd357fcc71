// Compiles the puzzles' Go programs, and runs replay.mjs in a private network. See README.md.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { IN_PRIVATE_NETWORK, RELEASE } from "../lesson-programs/testbed.mjs";

const [bin, casesPath] = process.argv.slice(2).map((path) => resolve(path));
const directory = mkdtempSync(join(tmpdir(), "etcdscope-puzzle-programs-"));
const go = (...args) => execFileSync("go", args, { cwd: directory, stdio: "inherit" });
try {
  go("mod", "init", "program");
  go("get", `go.etcd.io/etcd/client/v3@v${RELEASE}`);
  for (const [title, source] of new Map(
    JSON.parse(readFileSync(casesPath, "utf8")).map((it) => [it.title, it.source]),
  )) {
    writeFileSync(join(directory, "main.go"), source);
    go("build", "-mod=mod", "-ldflags=-s -w", "-o", title, "main.go");
    go("vet", "main.go");
  }
  const replay = fileURLToPath(new URL("replay.mjs", import.meta.url));
  execFileSync("unshare", [...IN_PRIVATE_NETWORK, process.execPath, replay, bin, directory, casesPath], {
    stdio: "inherit",
  });
} finally {
  rmSync(directory, { recursive: true });
}
