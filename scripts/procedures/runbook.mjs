// Expands the procedures as src/commands/runbook does, and tracks which steps the checks have used.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { options } from "./options.mjs";

const rows = readFileSync(new URL("../../src/commands/runbook/src/procedures.txt", import.meta.url), "utf8")
  .trim()
  .split(/\n(?!\|)/)
  .map((entry) => entry.replace(/\n\| ?/g, "\n"))
  .map((line) => ({ name: line.slice(0, line.indexOf(" ")), text: line.slice(line.indexOf(" ") + 1) }));
const defaults = Object.fromEntries(rows.filter(({ name }) => !name.includes("/")).map((row) => [row.name, row.text]));

export const uncheckedSteps = new Set(rows.map(({ name }) => name).filter((name) => name.includes("/")));

/** @param {string} script */
export const withoutFlag = (script) => (options.without ? script.replaceAll(` ${options.without}`, "") : script);

/**
 * @param {string} text
 * @param {Record<string, string>} values
 * @returns {string}
 */
const fill = (text, values) =>
  text.replace(/[A-Z_]+/g, (word) => values[word] ?? (word in defaults ? fill(defaults[word], values) : word));

/**
 * The commands of a procedure or of one step, with their placeholders filled in.
 * @param {string} wanted
 * @param {Record<string, string>} [values]
 */
export function procedure(wanted, values = {}) {
  const steps = rows.filter(({ name }) => name === wanted || name.startsWith(`${wanted}/`));
  assert.ok(steps.length, `procedure not found: ${wanted}`);
  for (const { name } of steps) uncheckedSteps.delete(name);
  return fill(withoutFlag(steps.map(({ text }) => text).join("\n")), values);
}

/**
 * The values that a member's administrator would fill in.
 * @param {import("./deployment.mjs").Deployment} cluster
 * @param {import("./cluster.mjs").Member} member
 * @returns {Record<string, string>}
 */
export const placeholders = (cluster, member) => ({
  NAME: member.name,
  DATA_DIR: member.dataDir,
  PEER_URL: member.peerUrl,
  CLIENT_URL: member.clientUrl,
  INITIAL_CLUSTER: cluster.initialCluster,
  SNAPSHOT: "backup.db",
  // The other setups check the default, which lessons use.
  ...(cluster.setup.tls || cluster.setup.hostNames ? { MEMBER_FLAGS: cluster.flagsOf(member) } : {}),
});
