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

test("share: the dialog previews a picture, and keeps its height", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&scene=discovery" });
  const dialog = user.page.locator("#share");
  await user.share();
  await expect.poll(() => dialog.locator("img").evaluate((image) => image.naturalWidth)).toBeGreaterThan(0);
  const { height } = await dialog.boundingBox();
  await dialog.getByText("Read everything that is shared").click();
  expect((await dialog.boundingBox()).height).toBe(height);

  const task = await user.byTestId("scene-task").textContent();
  const link = await dialog.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  const recipient = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await recipient.page.goto(link);
  await expect(recipient.byTestId("scene-task")).toHaveText(task);
  await recipient.enter("put hello phone", /^OK$/);
});

test("share: a saved file has a type for which phones keep its name", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&editor" });
  await codeEditor(user.page, "Lesson text").fill("# 你好");
  const pending = user.page.waitForEvent("download");
  await user.page.locator("[download='lesson.story']").click();
  const file = await fetch((await pending).url());
  expect([file.headers.get("content-type"), await file.text()]).toEqual(["application/octet-stream", "# 你好"]);
});

test("share: a puzzle is assigned from the dialog", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&puzzle=one-more-revision" });
  await user.page.locator(".puzzle h1").waitFor();
  await expect(user.button("Assign as homework")).toHaveCount(0);
  await user.share();
  await user.button("Assign as homework").click();
  await expect(user.page.getByLabel("Assignment link")).toHaveValue(/puzzle=one-more-revision.*assigned=/);
});
