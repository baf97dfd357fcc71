// Calls the shell functions of scripts/setup.

import { execFileSync } from "node:child_process";

import { ROOT } from "./paths.mjs";

/** Runs bash commands in the repository's root, and returns what they print. @param {string} commands @param {string[]} args */
export const runWithSetup = (commands, ...args) =>
  execFileSync("bash", ["-c", `. scripts/setup; ${commands}`, "setup", ...args], {
    cwd: ROOT,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
