// Rebuilds whatever is stale before the first test, however Playwright was started.

import { execFileSync } from "node:child_process";

import { ROOT } from "../../../scripts/assembler/paths.mjs";

export default function prepareBrowserTests() {
  const script = `. scripts/setup && . scripts/test-steps && prepare_playwright >&2 && node -p "JSON.stringify(process.env)"`;
  const output = execFileSync("bash", ["-c", script, "playwright"], {
    cwd: ROOT,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  // The workers inherit the paths of the tools that were found or installed.
  Object.assign(process.env, JSON.parse(output));
}
