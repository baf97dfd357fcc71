// The programs that only some tests need. Each is installed or compiled when a test first asks for it.

import { join } from "node:path";

import { TARGET } from "../../scripts/assembler/paths.mjs";
import { runWithSetup } from "../../scripts/assembler/setup.mjs";
import { withoutTimeout } from "./playwright/test-info.mjs";

const prepared = new Set();

/** Runs commands of scripts/setup once in this process, and adopts the variables that they export, such as PATH. */
function prepare(commands) {
  if (prepared.has(commands)) return;
  const script = `{ ${commands}; } >&2; node -p "JSON.stringify(process.env)"`;
  Object.assign(process.env, JSON.parse(withoutTimeout(() => runWithSetup(script))));
  prepared.add(commands);
}

/** Installs a part of scripts/setup, such as "hugo", "trunk" or "generators". */
export const useTool = (name) => prepare(`setup_${name}`);

/** Returns the path of "etcdscope" or "etcdscope-serve". */
export function nativeBinary(name) {
  // With an example among the targets, Cargo selects the features that `cargo test` does, and reuses its output.
  prepare("setup_rust; cargo build -q --locked --workspace --bin etcdscope --bin etcdscope-serve --example scaling");
  return join(TARGET, "debug", name);
}

/** Returns the path of a binary of scripts/Cargo.toml. */
export function buildTool(name) {
  prepare("setup_wasm; make_tools");
  return join(TARGET, "tools/debug", name);
}
