// Finds Chromium the way scripts/setup does, so that tests also run when started by hand.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const SETUP = fileURLToPath(new URL("../../scripts/setup", import.meta.url));

/** @returns {string} The browser's path. */
export function findChromium() {
  if (process.env.CHROMIUM) return process.env.CHROMIUM;
  const script = '. "$1"; find_browser || fail "Chromium was not found; run scripts/setup browser"';
  return execFileSync("bash", ["-c", script, "tests", SETUP], { encoding: "utf8" }).trim();
}
