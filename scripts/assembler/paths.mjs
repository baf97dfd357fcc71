// The directories that the build reads and writes.

import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const TARGET = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target");
/** The binaries of scripts/Cargo.toml. */
export const TOOLS = join(TARGET, "tools/debug");
