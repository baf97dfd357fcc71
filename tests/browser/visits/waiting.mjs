// While a command waits: the way to type beside it leads to a shell that is free, and what comes and
// goes moves nothing that one is about to press.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

async function beside(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.type("etcdctl watch a");
  const second = await visitor.newShell();
  await visitor.type("etcdctl watch b");
  await visitor.chooseShell("shell 1");
  await visitor.button("Open another shell").click();
  await visitor.until(async () => (await visitor.chosenShell()) !== "shell 1", "nothing to type in");
  assert.notEqual(await visitor.chosenShell(), second, "it is busy, too");
  await visitor.page.keyboard.type("etcdctl put a 1\n");
  await visitor.health("revision", /2$/);
  await visitor.leave();
}

async function still(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { out } = await visitor.type("etcdctl lease grant 300");
  await visitor.type(`etcdctl put a 1 --lease=${/[0-9a-f]{16}/.exec(out[0])[0]}`);
  await visitor.type("etcdctl watch b");
  const [jump, type] = ["Jump to the next lease expiry", "Open another shell"].map((it) => visitor.button(it));
  await jump.waitFor();
  const before = await type.boundingBox();
  await visitor.advance(310_000);
  await jump.waitFor({ state: "detached" });
  assert.deepEqual(await type.boundingBox(), before);
  await visitor.leave();
}

export const visits = [
  ["waiting: one types beside a command in a shell that is free", beside],
  ["waiting: what goes moves nothing that is about to be pressed", still, { full: true }],
];
