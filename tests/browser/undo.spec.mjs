// Undo, Redo and the marks of the playground's time bar.

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const revision = (user) => expect.poll(() => user.page.evaluate(() => window.etcdscope.state().revision));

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

test("undo: a loop is one mark and one step", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground&clock=manual" });
  for (const line of ["put a 1", "put a 2", "for i in {1..45}; do put /orders/$i x; done"])
    await user.page.evaluate(
      (line) => window.etcdscope.exec(line, { shell: "shell 1" }).then(() => window.etcdscope.advance(300)),
      line,
    );
  await expect(user.page.locator(".time-bar__marks [data-mark=write]")).toHaveCount(3);
  const slider = user.byTestId("scrubber");
  for (const label of [/revisions 4–48$/, /revision 3$/, /revision 2$/]) {
    await slider.press("ArrowLeft");
    await expect(slider).toHaveAttribute("aria-valuetext", label);
  }
  await expect(user.button("Undo")).toBeDisabled();
  await user.button("Back to now").click();
  await user.button("Undo").click();
  await revision(user).toBe(3);
  await user.leave();
});

test("undo: the only command stays undone after a reload", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.enter("put password secret", "OK");
  await user.page.evaluate(() => document.dispatchEvent(new Event("etcdscope-save")));
  await user.button("Undo").click();
  await revision(user).toBe(1);
  await user.page.reload();
  await user.loaded();
  await user.enter("get password; echo done", /^done$/);
  await expect(user.page.getByRole("log")).not.toContainText("secret");
  await user.leave();
});

test("undo: says what it undid beside the warning about a dead endpoint", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.enter("sim kill infra1", "infra1 killed");
  await user.enter("echo mistake", /^mistake$/);
  await user.button("Undo").click();
  await expect(user.byTestId("playground-note")).toContainText(/Undid “echo mistake”.*infra1/);
  await user.leave();
});

test("undo: reloading and sharing work after 1,000 rounds @full", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground&clock=manual" });
  const link = await user.page.evaluate(async () => {
    const { etcdscope } = window;
    await etcdscope.exec("put kept 1", { shell: "shell 1" });
    for (let round = 0; round < 1000; round += 1) {
      await etcdscope.exec(`put undone ${round}`, { shell: "shell 1" });
      document.querySelector("[data-act=undo]").click();
    }
    return etcdscope.link();
  });
  for (const open of [() => user.page.reload(), () => user.page.goto("about:blank").then(() => user.page.goto(link))]) {
    await open();
    await user.loaded();
    await revision(user).toBe(2);
    await expect(user.page.getByRole("log")).not.toContainText("undone");
  }
  await user.leave();
});
