// The playground's Undo and Redo buttons. tests/native/host/undo.rs checks their rules.

import { api } from "./api.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const revision = (user) => expect.poll(async () => (await api(user.page).state()).revision);

test("undo: takes back one command, says which, and can be redone", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  const [undo, redo] = [user.button("Undo"), user.button("Redo")];
  await expect(undo).toBeDisabled();
  await user.enter(`put cfg '{"pool":10}'`, "OK");
  await user.enter("del cfg", /^1$/);
  await undo.click();
  await revision(user).toBe(2);
  await expect(user.byTestId("playground-note")).toContainText("Undid “del cfg”");
  await expect(user.page.getByRole("log")).not.toContainText("del cfg");

  await user.page.keyboard.press("Tab");
  await undo.press("Enter");
  await expect(redo).toBeFocused();
  await redo.press("Enter");
  await redo.press("Enter");
  await revision(user).toBe(3);
  await expect(redo).toHaveCount(0);

  await undo.click();
  await user.enter("get cfg", /^{"pool":10}$/);
  await expect(redo).toHaveCount(0);
  await user.page.reload();
  await user.printed(/^{"pool":10}$/);
  await revision(user).toBe(2);
  await user.leave();
});
