// Challenges: their help and their timer.

import { api } from "./api.mjs";
import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("challenge: stays in the Puzzles tab, with a hint and a related lesson", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl);
  await user.tab("Puzzles").click();
  await user.page.getByRole("link", { name: "No space left" }).click();
  await user.button("Hint").click();
  await expect(user.byTestId("task")).toContainText("What else does etcd keep?");
  await expect(user.tab("Puzzles")).toHaveAttribute("aria-current", "page");
  expect(await violations(user.page)).toEqual([]);

  await user.page.getByRole("link", { name: "Lesson: Why is the database full?" }).click();
  await expect(user.page).toHaveURL(/lesson=space/);
  await expect(user.tab("Lessons")).toHaveAttribute("aria-current", "page");
  await user.page.goBack();
  await user.button("All puzzles").click();
  await user.tab("Lessons").click();
  await expect(user.byTestId("catalog")).toBeVisible();
  await user.tab("Puzzles").click();
  await user.page.getByRole("link", { name: "Quorum lost" }).click();
  await user.button("Leave the challenge").click();
  await expect(user.byTestId("puzzle-map")).toBeVisible();
  await user.leave();
});

test("challenge: the timer starts with the first command, also on another try", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&task=replace-17" });
  const label = user.byTestId("time-label");
  await expect(label).toHaveText("Paused until your first command");
  await user.enter("echo begun", /^begun$/);
  await expect(label).toHaveText(/^Running 0:\d\d$/);
  await user.button("Submit").click();
  await user.button("Try again").click();
  await expect(label).toHaveText("Paused until your first command");
  await expect(user.page.getByRole("log")).not.toContainText("begun");
  await user.leave();
});

test("challenge: the verdict and Give up survive a reload and Back", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&task=slow-3" });
  const { page } = user;
  const verdict = user.byTestId("verdict");
  await user.button("Submit").click();
  await user.button("Give up and show a solution").click();
  const solution = await verdict.locator("pre").innerText();
  await page.reload();
  await expect(verdict).toContainText("Not solved yet");
  await api(page).run(solution);
  await user.button("Submit").click();
  await expect(verdict).toHaveAttribute("data-solved", "true");
  const solved = await verdict.innerText();
  expect(solved).toContain("solution");
  await page.reload();
  await expect(verdict).toHaveText(solved, { useInnerText: true });
  await expect(page.getByRole("timer")).toHaveCount(0);
  await user.button("Try a new variant").click();
  await expect(verdict).toHaveCount(0);
  await page.goBack();
  await expect(verdict).toHaveText(solved, { useInnerText: true });
  expect(await page.evaluate(() => Object.values(localStorage).join())).not.toContain("task-slow=1");
  await user.leave();
});
