// What the terminal shows when it has little room.

import { Learner } from "./learn.mjs";
import { illegibleText } from "./legibility.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("terminal: an edge fades only where it cuts off the output", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground&clock=manual" });
  const shell = user.page.locator(".shell");
  const fades = () =>
    shell.evaluate((box) => ["top", "bottom"].map((edge) => getComputedStyle(box).getPropertyValue(`--fade-${edge}`)));
  await expect(shell).toHaveCSS("mask-image", "none");
  for (let line = 1; line <= 20; line += 1) await user.exec(`echo line ${line}`, { shell: "shell 1" });
  await user.printed(/^line 20$/);
  await expect.poll(fades).toEqual(["1", "0"]);
  await expect(user.prompt()).toBeInViewport({ ratio: 1 });
  expect(await illegibleText(user.page, ".shell")).toEqual([]);
  await shell.evaluate((box) => box.scrollTo(0, 0));
  await expect.poll(fades).toEqual(["0", "1"]);
  await user.leave();
});

test("terminal: a paused watch has no notice in the playground", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.enter("etcdctl watch hello", "watch");
  await user.button("Stop Watching hello").waitFor();
  await user.button("Pause").click();
  await expect(user.byTestId("time-label")).toHaveText(/^Paused/);
  await expect(user.button("Stop Watching hello")).toBeVisible();
  await expect(user.page.locator(".waiting")).toHaveCount(0);
  await user.leave();
});
