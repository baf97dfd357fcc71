// What somebody meets who is woken at night: a watch in sight, a line pasted in haste, a member replaced.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

/** The third step of "Kubernetes on etcd" is about what a watch hears: it stays in sight. */
async function watches(browser, base) {
  const visitor = await Visitor.open(browser, base, {
    mode: "workbench",
    query: "&lesson=kubernetes",
    viewport: { width: 1440, height: 900 },
  });
  for (const step of [1, 2, 3]) {
    await visitor.atStep(step);
    await visitor.finishStep();
    if (step < 3) await visitor.mainButton().click();
  }
  const events = visitor.page.locator('.entry:has([data-name="controller a"])', { hasText: "PUT" });
  await events.first().waitFor();
}

/** After `member add` the new process is offered; etcd's own line starts it too. */
async function replaces(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", viewport: { width: 1440, height: 900 } });
  await visitor.type("sim kill infra3");
  const { out } = await visitor.type("etcdctl member list | grep infra3 | cut -d, -f1");
  await visitor.type(`etcdctl member remove ${out[0]}`);
  const links = visitor.page.locator('[data-link*="2"]');
  await visitor.until(async () => (await links.count()) === 0, "who is gone keeps its links");
  // etcd wants to have heard of the others for five seconds.
  await visitor.type("sleep 6");
  const added = await visitor.type("etcdctl member add infra4 --peer-urls=http://127.0.0.1:42380");
  assert.match(added.all.at(-1)[1], /you still need to start it/);
  const start = "etcd --name infra4 --data-dir infra4.etcd --initial-cluster-state existing";
  assert.match((await visitor.type(start)).err.join(), /member count is unequal/);
  const cluster = added.out.find((line) => line.startsWith("ETCD_INITIAL_CLUSTER=")).split('"')[1];
  const flags = `--initial-cluster ${cluster} --initial-advertise-peer-urls http://127.0.0.1:42380`;
  assert.deepEqual((await visitor.type(`${start} ${flags}`)).err, []);
  await visitor.health("quorum", /3\/3/);
}

/** A line with certificates gets its card also while another command waits. */
async function pastes(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.prompt().focus();
  await visitor.page.keyboard.type("etcdctl put a 1\n");
  await visitor.until(async () => (await visitor.shellState()) === "running", "nothing waits");
  await visitor.paste("ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 \
--cacert=/etc/kubernetes/pki/etcd/ca.crt snapshot save /tmp/e.db");
  const run = visitor.page.getByRole("button", { name: /^Run 1 line/ });
  await visitor.until(async () => (await run.count()) === 1, "no card says what it changed");
}

export const visits = [
  ["on call: a line is pasted while another waits", pastes],
  ["on call: a lesson's watch stays in sight", watches, { full: true }],
  ["on call: a dead member is replaced by etcd's own line", replaces, { full: true }],
];
