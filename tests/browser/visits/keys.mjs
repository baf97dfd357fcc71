// Keys and what is followed: a key that is gone is found, read and made ready to come back, and a
// command is followed by keyboard alone.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const region = (visitor, name) => visitor.page.getByRole("region", { name, exact: true });
const prepared = (visitor) => visitor.prompt().inputValue();

async function deletedKey(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put /cfg/flag 'on it'", "OK");
  await visitor.types("etcdctl put /cfg/flag off", "OK");
  await visitor.types("etcdctl put other x", "OK");
  await visitor.types("etcdctl del /cfg/flag", "1");
  await visitor.exec("for i in $(seq 20); do etcdctl put /sku/$i x; done");
  await visitor.pause();
  const before = await visitor.commands();

  // Found by a part of its name, with Enter; its history has everything.
  const filter = visitor.page.getByRole("textbox", { name: "Filter keys", exact: true });
  await filter.fill("flag");
  await filter.press("Enter");
  const gone = region(visitor, "/cfg/flag at r5");
  await gone.getByText("Deleted in revision 5.").waitFor();
  await gone.getByRole("button", { name: /^rev 2/ }).click();
  const old = region(visitor, "/cfg/flag at r2");
  await old.locator('[data-field="value"]').getByText("on it").waitFor();

  // Why: a disclosure that the keyboard opens.
  await old.getByText("What these fields mean").press("Enter");
  await old.getByText("rev 2: the revision at which this key was created (generation 1).").waitFor();

  // A restore is written at the prompt and runs nothing.
  await old.getByRole("button", { name: "Restore", exact: true }).press("Enter");
  await visitor.until(async () => (await prepared(visitor)) !== "", "nothing at the prompt");
  assert.match(await prepared(visitor), /^etcdctl txn <<'EOF'\nmod\("\/cfg\/flag"\) = "0"\n\nput \/cfg\/flag "on it"\n/);
  assert.equal(await visitor.commands(), before, "nothing ran");
  assert.match(await visitor.health("revision"), /25$/);
  await visitor.page.keyboard.press("Enter");
  await visitor.page.keyboard.press("Enter");
  await visitor.health("revision", /26$/);
  await visitor.leave();
}

async function readCursor(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  for (const value of ["one", "two", "three"]) await visitor.types(`etcdctl put k ${value}`, "OK");
  await visitor.pause();
  await visitor.byTestId("rev-2-0").click();
  await region(visitor, "k at r2").locator('[data-field="value"]').getByText("one").waitFor();
  await visitor.button("Read at revision 2").waitFor();
  await region(visitor, "k at r2").getByRole("button", { name: /^rev 3/ }).click();
  await region(visitor, "k at r3").waitFor();
  await visitor.leave();
}

async function thread(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const first = await visitor.chosenShell();
  await visitor.newShell();
  await visitor.type("etcdctl watch hello");
  await visitor.chooseShell(first);
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.pause();

  // From the command, by keyboard, to its key and its entry.
  const { page } = visitor;
  await page.locator('button.tag[data-line^="shell 1/"]').last().focus();
  await page.keyboard.press("Enter");
  await region(visitor, "hello at r2").waitFor();
  assert.equal(await page.locator(".row[data-followed]").count(), 1);
  await visitor.showTab("log");
  const followed = () => page.locator('.log-cell[data-followed="true"]').count();
  assert.equal(await followed(), 3, "the entry in every log");
  await page.keyboard.press("Escape");
  await visitor.until(async () => (await followed()) === 0, "still followed");
  await visitor.leave();
}

export const visits = [
  ["a deleted key is found, read and made ready to come back", deletedKey, { full: true }],
  ["a key's card shows any of its revisions", readCursor],
  ["a command leads to its key and its log entry", thread, { full: true }],
];
