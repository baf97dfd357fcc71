// Creates a throwaway directory tree for a test.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Reads a file of this repository. */
export const readProjectFile = (path) => readFileSync(join(ROOT, path), "utf8");

/** Writes `files` (path → content) into a directory that is removed after the test. */
export function sandbox(context, files) {
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-tooling-"));
  context.after(() => rmSync(directory, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), content, { mode: 0o755 });
  }
  return directory;
}
