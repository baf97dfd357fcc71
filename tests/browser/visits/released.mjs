// What commit 2c95a05 released, named: programs written against the page as it was then still find
// all of it. The tool's part is in tests/native/cli/released.rs.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const METHODS = [
  "exec", "type", "output", "interrupt", "input", "fetch", "advance", "state", "position", "seek",
  "fork", "switchTo", "branches", "hash", "link", "open",
];

const AT_FIRST = [
  "stage", "terminal", "endpoint", "shell-shell 1",
  "clock", "speed", "health-leader", "health-term", "health-revision", "health-quorum",
  "node-infra1", "node-infra2", "node-infra3",
];

async function found(visitor, ...ids) {
  for (const id of ids) {
    await visitor.until(async () => (await visitor.byTestId(id).count()) === 1, `there is no ${id}`);
  }
}

async function named(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh", query: "&theme=light" });
  const kinds = (names) => window.etcdscopeReady.then((app) => names.filter((it) => typeof app[it] !== "function"));
  assert.deepEqual(await visitor.page.evaluate(kinds, METHODS), []);
  const root = await visitor.page.locator("html").evaluate((it) => [it.lang, it.dataset.theme]);
  assert.deepEqual(root, ["zh-CN", "light"]);
  await found(visitor, ...AT_FIRST);

  visitor.speaks("zh");
  await visitor.pause();
  await visitor.exec("etcdctl put k v", { shell: "shell 1" });
  await visitor.advance(1_000);
  await found(visitor, "entry-infra1-9", "entry-infra3-9", "rev-2-0");
  const { stdout } = await visitor.exec("etcdctl lease grant 60");
  await found(visitor, `lease-${/^lease ([0-9a-f]+)/.exec(stdout)[1]}`);
  await visitor.showTab("time");
  await found(visitor, "timeline", "playhead");
  // A heartbeat is never far.
  for (let ms = 0; ms < 200 && !(await visitor.page.locator('[data-testid^="msg-"]').count()); ms += 1) {
    await visitor.advance(1);
  }
  assert.ok(await visitor.page.locator('[data-testid^="msg-"]').count(), "there is no msg-…");
  await visitor.leave();
}

export const visits = [["everything that was released has its name still", named]];
