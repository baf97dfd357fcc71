// What the Share dialog promises, and the files that the app saves.

import { codeEditor } from "./editor.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("share: only a public link is promised to work for anyone", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  const dialog = user.page.locator("#share");
  await user.button("Share").click();
  await expect(dialog).toContainText("This URL only works on this machine.");
  await expect(dialog).not.toContainText("Anyone");
  await user.page.keyboard.press("Escape");
  await user.page.evaluate(() => (document.documentElement.dataset.published = "https://example.com/etcdscope/"));
  await user.button("Share").click();
  await expect(dialog).toContainText("Anyone with the link");
});

test("share: a saved file has a type for which phones keep its name", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&editor" });
  await codeEditor(user.page, "Lesson text").fill("# 你好");
  const pending = user.page.waitForEvent("download");
  await user.page.locator("[download='lesson.story']").click();
  const file = await fetch((await pending).url());
  expect([file.headers.get("content-type"), await file.text()]).toEqual(["application/octet-stream", "# 你好"]);
});
