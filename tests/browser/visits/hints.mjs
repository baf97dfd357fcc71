// A line of an old recipe: why it fails stands under it, and the line to type instead is taken over
// by keyboard.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: { why: /`?ls`? is an etcd v2 command/, take: "Insert command: " },
  zh: { why: /ls 是 etcd v2 的命令/, take: "填入命令：" },
};

async function takenOver(browser, base, lang) {
  const { why, take } = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  await visitor.type("etcdctl put /app/name etcd");
  await visitor.type("etcdctl ls /app");
  const right = "etcdctl get /app/ --prefix --keys-only";
  const button = visitor.button(take + right);
  await button.waitFor();
  const row = visitor.page.locator('[data-kind="hint"]').last();
  assert.match(await row.innerText(), why);

  const prompt = visitor.prompt();
  await prompt.focus();
  await visitor.page.keyboard.press("Shift+Tab");
  assert.ok(await button.evaluate((it) => it === document.activeElement), "one step before it");
  await visitor.page.keyboard.press("Enter");
  assert.equal(await prompt.inputValue(), right);
  assert.ok(await prompt.evaluate((it) => it === document.activeElement), "it can be changed");
  await visitor.page.keyboard.press("Enter");
  await visitor.until(async () => {
    const lines = await visitor.transcript();
    return lines.some(([kind, text]) => kind === "out" && text === "/app/name");
  }, "the line finds the key");
  assert.equal(await visitor.page.locator('[data-kind="hint"]').count(), 1, "and needs no hint");

  // What is copied is what etcd said.
  const copied = await visitor.page.evaluate(() => {
    const log = document.querySelector('[role="log"]');
    getSelection().selectAllChildren(log);
    return getSelection().toString();
  });
  assert.match(copied, /unknown command "ls"/);
  assert.doesNotMatch(copied, why);
  await visitor.leave();
}

export const visits = [
  ["hints: a line of an old recipe is taken over by keyboard", (b, u) => takenOver(b, u, "en")],
];
