// Challenges: their help, their timer and their picture.

import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const conditions = (user) => user.page.locator(".member-condition text");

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
  await expect(label).toHaveText("Starts with your first command");
  await user.enter("echo begun", /^begun$/);
  await expect(label).toHaveText(/^Running 0:\d\d$/);
  await user.button("Submit").click();
  await user.button("Try again").click();
  await expect(label).toHaveText("Starts with your first command");
  await expect(user.page.getByRole("log")).not.toContainText("begun");
  await user.leave();
});

test("challenge: the picture shows a lost disk, and each database against its quota", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&task=replace-17" });
  await expect(conditions(user)).toHaveText(["no data"]);

  await user.page.goto(`${appUrl}?lang=en&task=full-1`);
  await expect(user.byTestId("cluster-summary")).toHaveText("NOSPACE, no puts");
  const status = await user.page.evaluate(() => window.etcdscope.exec("etcdctl endpoint status -w json"));
  const { dbSize, dbSizeQuota } = JSON.parse(status.stdout)[0].Status;
  await expect(conditions(user).first()).toHaveText(`${Math.floor(dbSize / 1000)} / ${dbSizeQuota / 1000} kB`);
  await expect(user.page.locator(".member-condition--bad")).toHaveCount(3);
  await user.leave();
});
