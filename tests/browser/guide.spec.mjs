// The guide that the tour, lessons, puzzles and challenges share.

import { LAPTOP, Student } from "./lessons.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("guide: the main button has one place in the tour, a lesson and a challenge", async ({ browser, appUrl }) => {
  const places = [];
  for (const query of ["", "&lesson=core-keys", "&task=full-1"]) {
    const user = await Student.open(browser, appUrl, { query, viewport: LAPTOP });
    const { x, y, height } = await user.page.locator(".guide__main > button").boundingBox();
    places.push([x, y, height].map(Math.round));
    await user.leave();
  }
  expect(places).toEqual([places[0], places[0], places[0]]);
});

test("guide: a lesson's time label shows the time that a task skips", async ({ browser, appUrl }) => {
  const student = await Student.open(browser, appUrl, { query: "&lesson=core-keys&step=4", viewport: LAPTOP });
  await student.atStep(4);
  const label = student.byTestId("time-label");
  await expect(label).toHaveText("Paused 0:02");
  await student.button("Skip 5 s").click();
  await expect(label).toHaveText("Paused 0:07");
  await student.leave();
});

test("guide: a reload while a tour stage plays keeps the user's commands", async ({ browser, appUrl }) => {
  const user = await Student.open(browser, appUrl, { reducedMotion: "no-preference" });
  // Without frames, as on a very slow machine, the stage cannot finish before the reload.
  await user.page.evaluate(async () => {
    const frame = requestAnimationFrame;
    document.getElementById("tour-button").click();
    while (!document.querySelector("[role=log]").textContent.includes("put hello")) await new Promise(frame);
    window.requestAnimationFrame = () => 0;
  });
  for (const line of ["etcdctl put mine 1", "etcdctl put mine 2"]) {
    await user.prompt().fill(line);
    await user.page.keyboard.press("Enter");
  }
  await expect(user.byTestId("tour-button")).toHaveAttribute("data-playing", "true");
  await user.page.reload();
  await user.loaded();
  await expect(user.page.getByRole("log")).toContainText("put hello world");
  await user.atStage(1);
  expect((await user.exec("etcdctl get mine --print-value-only")).stdout).toBe("2\n");
  expect((await user.state()).revision).toBe(4);
  await user.leave();
});

test("guide: a double click on the main button advances one screen", async ({ browser, appUrl }) => {
  const user = await Student.open(browser, appUrl);
  await user.byTestId("tour-button").dblclick();
  await user.atStage(1);
  expect((await user.state()).revision).toBe(2);
  expect(await user.stage()).toBe(1);
  await user.leave();
});

test("guide: Undo keeps the keyboard focus when nothing is left to undo", async ({ browser, appUrl }) => {
  const student = await Student.open(browser, appUrl, { query: "&lesson=core-keys&step=4", viewport: LAPTOP });
  await student.atStep(4);
  await student.enter("etcdctl put note 1", "OK");
  const undo = student.button("Undo");
  await expect(undo).toBeEnabled();
  await undo.press("Enter");
  await expect(undo).toBeDisabled();
  expect(await student.page.evaluate(() => document.activeElement.tagName)).not.toBe("BODY");
  await student.leave();
});

test("guide: one more Enter at the start of a task shows no hint", async ({ browser, appUrl }) => {
  const student = await Student.open(browser, appUrl, { query: "&lesson=core-keys&step=3", viewport: LAPTOP });
  await student.atStep(3);
  await student.finishStep();
  await student.mainButton().press("Enter");
  await student.atStep(4);
  await expect(student.mainButton()).toHaveText("Hint 1/2");
  await expect(student.mainButton()).not.toBeFocused();
  await student.leave();
});

test("guide: on a phone, a task keeps its buttons in place and shows four lines of output", async ({
  browser,
  appUrl,
}) => {
  const viewport = { width: 390, height: 664 };
  const student = await Student.open(browser, appUrl, { query: "&lesson=core-leases&step=4", viewport });
  await student.atStep(4);
  const places = () =>
    student.page
      .locator(".guide__tools button, .guide__main button")
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).map(({ x, y }) => [x, y].map(Math.round)));
  const before = await places();
  for (const line of ["lease grant 3", "put api/addr host2 --lease=$LEASE", "put api/load 7 --lease=$LEASE"]) {
    await student.exec(line);
  }
  await student.page.locator(".task-skip[data-urged]").waitFor();
  expect(await places()).toEqual(before);
  const row = await student.page.locator(".row[data-kind=out]").last().boundingBox();
  expect((await student.page.locator(".terminal > .shell").boundingBox()).height).toBeGreaterThanOrEqual(
    4 * row.height,
  );
  await student.button("Back").click();
  await student.atStep(3);
  await student.leave();
});
