// The time bar and its label, and the cases in which the clock waits for the user.

import { api } from "./api.mjs";
import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { Student } from "./lessons.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const PHONE = { width: 390, height: 664 };

const openPlayground = (browser, appUrl, options) =>
  Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce", ...options });

/** Returns the simulated microseconds that pass during the next 20 animation frames. */
const elapsedTime = (user) =>
  user.page.evaluate(async () => {
    const app = await window.etcdscopeReady;
    const start = (await app.position()).end;
    for (let frame = 0; frame < 20; frame += 1) await new Promise(requestAnimationFrame);
    return (await app.position()).end - start;
  });

for (const [name, mode, open] of [
  ["Share", "playground", (user) => user.button("Share").click()],
  ["Share", "workbench", (user) => user.button("Share").click()],
  ["Save a picture", "playground", (user) => user.openPictureDialog()],
  ["the snapshot viewer", "playground", (user) => user.page.locator("[data-act=database]").dispatchEvent("click")],
]) {
  test(`time: the clock waits behind ${name} in the ${mode}`, async ({ browser, appUrl }) => {
    const user = await openPlayground(browser, appUrl, { query: `&mode=${mode}` });
    const label = user.byTestId("time-label");
    await user.enter("etcdctl lease grant 600", "granted");
    await open(user);
    await user.page.locator(name === "Share" ? "#share" : "dialog[open]").waitFor();
    await expect(label).toHaveText(/^Paused/);
    expect(await elapsedTime(user)).toBe(0);
    await user.page.keyboard.press("Escape");
    await expect(label).toHaveText(/^Running/);
    await expect.poll(() => elapsedTime(user)).toBeGreaterThan(0);
    await user.leave();
  });
}

test("time: a lesson's command waits behind a dialog, and then finishes", async ({ browser, appUrl }) => {
  const student = await Student.open(browser, appUrl, { query: "&lesson=core-leases&step=3" });
  await student.atStep(3);
  await student.mainButton().click();
  await student.page.locator(".command-card [data-current]").getByText("sleep").waitFor();
  await student.page.locator("#tour-button[data-playing=false]").click();
  await student.button("Share").click();
  // The step would end at 0:31.
  await expect(student.byTestId("time-label")).toHaveText(/^Paused 0:[0-2]\d/);
  expect(await elapsedTime(student)).toBe(0);
  await student.page.keyboard.press("Escape");
  await expect(student.byTestId("time-label")).toHaveText(/^Running/);
  await student.finishStep();
  await student.leave();
});

test("time: only the playground's clock waits while a command is typed", async ({ browser, appUrl }) => {
  const user = await openPlayground(browser, appUrl);
  const label = user.byTestId("time-label");
  await user.enter("lease grant 60", "granted");
  await expect(label).toHaveText(/^Running \d+:\d\d$/);
  await user.prompt().pressSequentially("put a 1 --lease=$LEASE");
  await expect(label).toHaveText("Paused as you type");
  expect(await elapsedTime(user)).toBe(0);

  await user.prompt().blur();
  await expect(label).toHaveText(/^Running/);
  await user.prompt().focus();
  await expect(label).toHaveText("Paused as you type");
  await api(user.page).exec("etcdctl put from-api 1");
  await user.prompt().press("Enter");
  await expect(user.byTestId("health-revision")).toHaveText("r3");
  await expect(label).toHaveText(/^Running/);

  await user.page.goto(`${appUrl}?mode=workbench&lang=en`);
  await user.button("Pause").waitFor();
  await user.page.locator(".learn #command").pressSequentially("put a");
  expect(await elapsedTime(user)).toBeGreaterThan(0);
  await user.leave();
});

test("time: Skip goes to the next expiry, which gets a named mark", async ({ browser, appUrl }) => {
  const user = await openPlayground(browser, appUrl);
  await user.button("Pause").click();
  await api(user.page).exec("etcdctl lease grant 3");
  await api(user.page).exec("etcdctl put a 1 --lease=$LEASE");
  await user.button("Skip until lease A expires").click();
  await expect(user.byTestId("health-revision")).toHaveText("r3");
  await expect(user.button("Skip 5 s")).toBeVisible();
  await expect(user.byTestId("time-label")).toHaveText(/^Paused \d+:\d\d$/);
  await user.page.locator("[data-mark=lease]").hover({ force: true });
  await expect(user.page.locator("[data-mark=lease] .time-bar__name")).toBeVisible();
  expect(await violations(user.page)).toEqual([]);
  await user.leave();
});

test("time: in a scene, a fault plays out and the bar stays still", async ({ browser, appUrl }) => {
  const user = await openPlayground(browser, appUrl, { query: "&scene=discovery" });
  const label = user.byTestId("time-label");
  const boxes = () =>
    Promise.all([user.byTestId("scrubber"), user.page.locator("[data-act=skip-time]")].map((it) => it.boundingBox()));
  await expect(label).toHaveText(/^Paused/);
  const before = await boxes();
  await user.button("Kill the leader").click();
  await user.health("leader", /infra[23]/);
  await expect(label).toHaveText(/^Paused/);
  await user.button("Step").click();
  await expect(label).toHaveText(/^Stepping/);
  await user.byTestId("scrubber").press("ArrowLeft");
  await user.button("Back to now").waitFor();
  expect(await boxes()).toEqual(before);
  await user.leave();
});

test("time: a restored session can be rewound, and has a way back from the past", async ({ browser, appUrl }) => {
  const user = await openPlayground(browser, appUrl);
  await user.enter("put a 1", "OK");
  await user.page.reload();
  await user.printed("OK");
  await user.byTestId("scrubber").press("ArrowLeft");
  await user.button("Back to now").click({ timeout: 10_000 });
  await expect(user.byTestId("status")).toHaveAttribute("data-past", "false");
  await user.leave();
});

test("time: a phone shows one picture above the prompt, which only the user changes", async ({ browser, appUrl }) => {
  const user = await openPlayground(browser, appUrl, { viewport: PHONE });
  const [store, cluster] = [user.byTestId("store"), user.byTestId("stage")];
  await expect(user.prompt()).toBeInViewport({ ratio: 1 });
  await user.enter("sim kill infra1", "infra1 killed");
  await user.health("leader", /infra[23]/);
  await expect(store).toBeInViewport({ ratio: 1 });
  await expect(cluster).toBeHidden();
  await user.showTab("cluster");
  await user.exec("etcdctl put hello world --endpoints=127.0.0.1:22379");
  await expect(cluster).toBeVisible();
  await expect(store).toBeHidden();
  await expect(user.byTestId("health-quorum")).toBeVisible();
  expect(await violations(user.page)).toEqual([]);
  await user.goButton().click();
  await expect(user.page.locator(".learn-editor")).toBeInViewport({ ratio: 0.9 });
  expect((await user.page.locator(".learn-editor").boundingBox()).width).toBeGreaterThan(PHONE.width - 40);
  await user.leave();
});

test("time bar: the speed menu sets the speed, which does not follow the user into a lesson", async ({
  browser,
  appUrl,
}) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.page.locator("[data-act=speed]").click();
  await user.page.getByRole("menuitemcheckbox", { name: "1/100×" }).click();
  await expect(user.page.getByRole("menu", { name: "Speed" })).toBeHidden();
  await expect(user.byTestId("speed")).toHaveText("1/100×");
  await user.tab("Lessons").click();
  await user.byTestId("catalog").waitFor();
  await user.tab("Playground").click();
  await expect(user.byTestId("speed")).toHaveText("1×");
  await user.leave();
});

test("time bar: mode=workbench undoes a command, and its tabs lead to the other screens", async ({
  browser,
  appUrl,
}) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=workbench" });
  await user.exec("etcdctl put a 1");
  await user.exec("compact 2");
  expect((await user.exec("etcdctl get a --rev=1")).stderr).toContain("has been compacted");
  await user.exec("etcdctl put a 2");
  await user.button("Undo").click();
  await expect(user.byTestId("health-revision")).toHaveText("r2");
  await expect(user.byTestId("playground-note")).toContainText("etcdctl put a 2");
  await user.tab("Puzzles").click();
  await expect(user.page.locator(".puzzle-map")).toBeVisible();
  await user.leave();
});
