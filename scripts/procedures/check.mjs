// Runs each procedure in src/commands/runbook verbatim against real etcd, in each setup and shell,
// and checks the promised result.
//
//   node scripts/procedures/check.mjs BIN [OPTIONS]
//
// BIN holds etcd, etcdctl and etcdutl 3.7. The script needs Linux, openssl and zsh. scripts/test does
// not run it, because it needs real etcd.
//
//   --setup=NAME,...  Run only these setups.
//   --shell=NAME,...  Run the commands in these shells. The default is bash,zsh.
//   --only=TEXT       Run only the checks whose name contains the text.
//   --without=FLAG    Remove a flag from every command. With --without=--physical, checks must fail.
//   --quota-mb=N      Set the quota that the checks of reclaim-space fill. The default is 210.
//   --etcdscope=PATH  Use this binary instead of `cargo run`.
//   --first-port=N    Use six consecutive ports instead of random ones.
//
// Every function that a module in checks/ exports is a check. Each check runs on three new members
// on localhost, once per shell and setup:
//
//   plain         The members use plain HTTP and IP addresses.
//   tls           Clients and peers need certificates.
//   writes        A client keeps writing, and no acknowledged write may be lost.
//   host-names    The members advertise a host name.
//   service-user  etcd runs as `nobody`, who needs access to BIN. The procedures run as root.
//   mount-point   Each data directory is a mount point that contains lost+found.
//   combined      All of the above apply.
//
// The last four setups need root. So do the control plane checks, which use a stub for crictl and
// no kubelet. As root, the script runs in a private mount namespace, so its mounts and its changes
// to /etc don't affect the machine. Otherwise, it reports those checks as NOT RUN and exits with 1.
// It also fails if a procedure has a step that no check runs.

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
const variants = options.shells.flatMap((shell) => setups.map((setup) => ({ shell, setup })));
for (const { shell, setup } of variants) {
  for (const check of checks) {
    const urls = await unusedUrls(2 * MEMBER_COUNT, options.firstPort);
    const cluster = new Deployment(options.bin, urls, SETUPS[setup], options.quotaBytes);
    cluster.shell = shell;
    try {
      await cluster.deploy();
      await check(cluster);
      await cluster.stopWriter();
      console.log(`ok ${shell} ${setup} ${check.name}`);
      passed += 1;
    } catch (error) {
      const result = error instanceof NeedsRootError ? "NOT RUN" : "FAILED";
      console.log(`${result} ${shell} ${setup} ${check.name}: ${error instanceof Error ? error.message : error}`);
      process.exitCode = 1;
    } finally {
      await cluster.remove();
    }
  }
}
console.log(`${passed} of ${variants.length * checks.length} passed`);
if (uncheckedSteps.size && !options.only && !process.exitCode) {
  console.log(`FAILED: not covered by any check: ${[...uncheckedSteps].join(", ")}`);
  process.exitCode = 1;
}
