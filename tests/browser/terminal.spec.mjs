// What the terminal shows when it has little room.

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

/** Runs in the page: returns the text of each line whose letters the shell's top edge cuts through. */
function halfLines() {
  const edge = document.querySelector(".shell").getBoundingClientRect().top;
  return [...document.querySelectorAll(".shell .row")].flatMap((row) => {
    const { left, top, bottom, height } = row.getBoundingClientRect();
    const isCut = top + height / 5 < edge && bottom - height / 5 > edge;
    return isCut && row.contains(document.elementFromPoint(left + 30, edge + 1)) ? [row.textContent] : [];
  });
}

test("terminal: the top line is whole at every height, and scrolling up shows all lines", async ({
  browser,
  appUrl,
}) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground&clock=manual" });
  await user.page.evaluate(async () => {
    for (let line = 1; line <= 9; line += 1) await window.etcdscope.exec(`echo line ${line}`, { shell: "shell 1" });
  });
  await user.printed(/^line 9$/);
  for (const height of [650, 675, 700]) {
    await user.page.setViewportSize({ width: 1366, height });
    await expect(user.prompt()).toBeInViewport({ ratio: 1 });
    await expect.poll(() => user.page.evaluate(halfLines), { timeout: 10_000 }).toEqual([]);
  }
  await user.page.locator(".shell").evaluate((shell) => shell.scrollTo(0, 0));
  await expect(user.page.locator(".shell .row[style*=clip-path]")).toHaveCount(0);
  await user.leave();
});

test("terminal: a paused watch has no notice in the Learn view", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.button("Watch a key").click();
  await user.page.getByPlaceholder("Runs in a second shell").waitFor();
  await user.button("Pause time").click();
  await expect(user.byTestId("time-label")).toHaveText(/^Paused at/);
  await expect(user.page.locator(".way-out")).toBeVisible();
  await expect(user.button("One step")).toHaveCount(0);
  await user.leave();
});
