// The playground in front of a class: demonstrations, faults and private notes.

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const open = (browser, appUrl, query) =>
  Learner.open(browser, appUrl, { query, reducedMotion: "reduce", viewport: { width: 1280, height: 720 } });

test("presenting: a demonstration plays one command per click, and keeps what the class typed", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, "&mode=playground");
  const { page } = user;
  const [log, revision] = [page.getByRole("log"), user.byTestId("health-revision")];
  for (const key of ["first", "second"]) await user.exec(`etcdctl put ${key} 1`);
  await user.tab("Lessons").click();
  await user.byTestId("catalog").getByText("Teaching a class").first().click();
  await page.getByRole("link", { name: "New lecture" }).click();
  await user.button("Playground, as it is now").click();
  await page.getByText("Add private notes").first().click();
  await expect(page.getByLabel("Your notes 1")).toBeFocused();
  await page.keyboard.insertText("Ask who has used Redis.");
  await expect(user.byTestId("lecture-notes")).toContainText("Ask who has used Redis.");
  await user.button("Present").click();
  await expect(user.byTestId("slide")).not.toContainText("Redis");

  await page.keyboard.press("PageDown");
  await expect(user.byTestId("demo-position")).toHaveText("0 of 2");
  await page.keyboard.press("PageDown");
  await expect(revision).toHaveText("r2");
  await expect(log).not.toContainText("second");
  await user.exec("etcdctl put class 1");
  await page.keyboard.press("PageDown");
  await expect(user.byTestId("playground-note")).toContainText("kept as another timeline");
  await page.reload();
  await user.loaded();
  await expect(user.byTestId("demo-position")).toHaveText("1 of 2");
  await page.keyboard.press("PageDown");
  await expect(log).toContainText("put second 1");
  await expect(log).not.toContainText("class");
  await user.exec("etcdctl get first");
  await page.locator(".time-bar__switch select").selectOption("fork A");
  await expect(log).toContainText("put class 1");
  await user.leave();
});

test("presenting: a fault waits for the next command or click", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground&present");
  await expect(user.byTestId("time-label")).toHaveText(/^Paused/);
  await user.enter("sim isolate infra1", "infra1 isolated");
  await user.prompt().fill("etcdctl put x lost");
  await user.keepDrawing(300);
  await expect(user.page.locator(".store-foot")).toHaveCount(0);
  await user.page.keyboard.press("Enter");
  await expect(user.page.locator(".learn-below .uncommitted + text")).toContainText("lost");
  await user.button("Repair everything").click();
  await expect(user.byTestId("health-quorum")).toHaveText("3/3");
  await user.button("Kill the leader").click();
  await expect(user.byTestId("health-leader")).toHaveText("none");
  const held = await user.byTestId("time-label").textContent();
  await user.keepDrawing(1200);
  await expect(user.byTestId("time-label")).toHaveText(held);
  await user.page.keyboard.press("PageDown");
  await user.health("leader", /infra/);
  await user.leave();
});
