// Presentation mode: a clicker steps through a lesson in both directions, and the text matches the picture.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { violations } from "../axe.mjs";
import { Presenter } from "../presenter.mjs";
import { Visitor } from "../visitor.mjs";

const SMALL = { width: 1024, height: 768 };
const LARGE = { width: 1920, height: 1080 };

/** A member's label can include a message that happens to be passing, so only the logs are compared. */
const summary = ({ title, text, commandsRun, log }) => ({ title, text, commandsRun, log });

const reversible = (lesson) => async (browser, base) => {
  const presenter = await Presenter.open(browser, base, { lesson, viewport: SMALL });
  const screens = await presenter.presentAll();
  assert.deepEqual(summary(await presenter.press("PageDown")), summary(screens.at(-1)), "a press too many");
  for (const screen of screens.slice(0, -1).reverse()) {
    assert.deepEqual(summary(await presenter.press("PageUp")), summary(screen));
  }
  assert.deepEqual(summary(await presenter.press("ArrowLeft")), summary(screens[0]), "a press too many");
  for (const screen of screens.slice(1)) {
    assert.deepEqual(summary(await presenter.press("ArrowRight")), summary(screen));
  }
  await presenter.leave();
};

async function storyAndReload(browser, base) {
  const presenter = await Presenter.open(browser, base, { viewport: SMALL });
  assert.deepEqual(await violations(presenter.page), []);
  await presenter.byTestId("room-partition").click();
  const start = await presenter.screen();
  assert.match(start.text, /^Cut off the leader[^]*network partition[^]*What does the write return\?/);
  assert.equal(await presenter.page.locator(".learn-cut").count(), 0, "the demo starts before the fault");
  assert.doesNotMatch(start.log.join(), /price 11/);

  const answered = await presenter.press("PageDown");
  assert.match(answered.text, /An error, after a few seconds[^]*only when a majority/);
  assert.deepEqual(
    answered.log.map((row) => row.includes("price 11")),
    [true, false, false],
  );
  assert.equal(await presenter.inView(".log-picture [data-spot]"), 1);
  assert.deepEqual(await violations(presenter.page), []);
  await presenter.page.reload();
  assert.deepEqual(summary(await presenter.screen()), summary(answered));

  for (let presses = 0; presses < 3; presses += 1) await presenter.press("PageDown");
  const midStep = await presenter.press("PageDown");
  assert.deepEqual([midStep.title, midStep.commandsRun], ["Read from the minority", 1]);
  await presenter.page.reload();
  assert.deepEqual(summary(await presenter.screen()), summary(midStep));

  await presenter.page.goto(`${base}?lang=en&lesson=partition&present`);
  await presenter.atStep(1);
  assert.deepEqual(summary(await presenter.screen()), summary(start), "a link starts over after a rehearsal");
  await presenter.leave();
}

async function fromWorkbench(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", viewport: LARGE });
  await visitor.types("etcdctl put price 11", "OK");
  await visitor.button("Menu").click();
  await visitor.page.getByRole("menuitem", { name: /^Present/ }).click();
  const name = visitor.page.locator(".learn .learn-name", { hasText: "infra1" });
  assert.ok((await name.boundingBox()).height >= 24);
  assert.doesNotMatch(await api(visitor.page).link(), /present/);
  await visitor.memberMenuButton("infra2").click();
  const action = await visitor.page.getByRole("menuitem", { name: /^Kill/ }).first().boundingBox();
  assert.ok(action.y + action.height <= LARGE.height, "the member's actions are off the screen");
  await visitor.page.keyboard.press("Escape");
  await visitor.button("Exit presentation").click();
  await visitor.types("etcdctl get price", "price", "11");
  await visitor.button("Menu").waitFor();
  await visitor.leave();
}

async function alternativeEnding(browser, base) {
  const presenter = await Presenter.open(browser, base, { lesson: "paper-commit", query: "&goto=5", viewport: SMALL });
  await presenter.screen();
  const { title } = await presenter.press("PageDown");
  await presenter.button("Exit presentation").click();
  await presenter.page.reload();
  assert.equal((await presenter.screen()).title, title);
  await presenter.leave();
}

async function tour(browser, base) {
  const presenter = await Presenter.open(browser, base, { viewport: SMALL });
  await presenter.tab("Tour").click();
  await presenter.atStage(0);
  await presenter.page.keyboard.press("PageDown");
  await presenter.atStage(1);
  await presenter.page.keyboard.press("PageUp");
  await presenter.atStage(0);
  await presenter.leave();
}

export const visits = [
  ["presentation: a question comes with its story, and the screen survives a reload", storyAndReload],
  ["presentation: stepping back shows the same screens in reverse", reversible("paper-election")],
  ["presentation: Figure 8 steps back across its alternative ending", reversible("paper-commit"), { full: true }],
  ["presentation: the Workbench's menu and stored setting open it", fromWorkbench, { full: true }],
  [
    "presentation: the alternative ending of Figure 8 is restored in the normal view",
    alternativeEnding,
    { full: true },
  ],
  ["presentation: the clicker moves through the tour", tour, { full: true }],
];
