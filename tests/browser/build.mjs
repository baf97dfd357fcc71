// Finds the build that a test runs against, and brings it up to date first.

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT, TARGET } from "../../scripts/assembler/paths.mjs";

/** Makes a kind of build the one under test, for this process and its children. It leaves dist/ alone. */
export function useBuild(kind) {
  const { BASE_URL } = process.env;
  const args = [`--${kind}`, "--no-copy", ...(BASE_URL && kind === "published" ? ["--base-url", BASE_URL] : [])];
  const options = { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] };
  process.env.TEST_DIST = execFileSync(join(ROOT, "scripts/build"), args, options).trim();
}

function kindInDist() {
  const file = join(TARGET, "dist-kind");
  return existsSync(file) ? readFileSync(file, "utf8").trim() : undefined;
}

/**
 * Returns a path in the build under test. Playwright's setup projects choose that build, so a spec must not call this
 * while it is being imported. Any other script gets TEST_BUILD, or else the kind that scripts/build last put in dist/.
 */
export function distPath(...path) {
  if (!process.env.TEST_DIST) useBuild(process.env.TEST_BUILD ?? kindInDist() ?? "plain");
  return join(process.env.TEST_DIST, ...path);
}
