// Runs each procedure in src/commands/runbook verbatim against real etcd, in each setup, and checks
// the promised result.
//
//   node scripts/procedures/check.mjs BIN [OPTIONS]
//
// BIN holds etcd, etcdctl and etcdutl 3.7. docs/procedures.md describes the options and the setups.
// Every function that a module in checks/ exports is a check.

import * as controlPlane from "./checks/control-plane.mjs";
import * as members from "./checks/members.mjs";
import * as restore from "./checks/restore.mjs";
import * as space from "./checks/space.mjs";
import { unusedUrls } from "./cluster.mjs";
import { Deployment, SETUPS } from "./deployment.mjs";
import { NeedsRootError, enterNamespace } from "./namespace.mjs";
import { options } from "./options.mjs";
import { uncheckedSteps } from "./runbook.mjs";

const MEMBER_COUNT = 3;

const allChecks = Object.values({ ...space, ...members, ...restore, ...controlPlane });
const checks = allChecks.filter(({ name }) => name.includes(options.only ?? ""));
const setups = options.setups ?? Object.keys(SETUPS);
if (!checks.length || !setups.every((name) => Object.hasOwn(SETUPS, name))) {
  console.error(`No such check or setup.\nChecks: ${allChecks.map(({ name }) => name).join(", ")}`);
  console.error(`Setups: ${Object.keys(SETUPS).join(", ")}`);
  process.exit(2);
}

enterNamespace();
let passed = 0;
for (const setup of setups) {
  for (const check of checks) {
    const urls = await unusedUrls(2 * MEMBER_COUNT, options.firstPort);
    const cluster = new Deployment(options.bin, urls, SETUPS[setup], options.quotaBytes);
    try {
      await cluster.deploy();
      await check(cluster);
      await cluster.stopWriter();
      console.log(`ok ${setup} ${check.name}`);
      passed += 1;
    } catch (error) {
      const result = error instanceof NeedsRootError ? "NOT RUN" : "FAILED";
      console.log(`${result} ${setup} ${check.name}: ${error instanceof Error ? error.message : error}`);
      process.exitCode = 1;
    } finally {
      await cluster.remove();
    }
  }
}
console.log(`${passed} of ${setups.length * checks.length} passed`);
if (uncheckedSteps.size && !options.only && !process.exitCode) {
  console.log(`FAILED: not covered by any check: ${[...uncheckedSteps].join(", ")}`);
  process.exitCode = 1;
}
