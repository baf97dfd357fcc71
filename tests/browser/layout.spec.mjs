// Where the panels stand. Every test's page reports a place that moves (steadiness.mjs).

import { Learner } from "./learn.mjs";
import { illegibleText } from "./legibility.mjs";
import { expectError } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { dice } from "./random.mjs";

const TOUCH = { hasTouch: true, isMobile: true };
const PHONE = { viewport: { width: 390, height: 664 }, ...TOUCH };

const open = (browser, appUrl, query, options) =>
  Learner.open(browser, appUrl, { query, reducedMotion: "reduce", ...options });

test("layout: a key's value and history open above the newest output, which stays in place", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, "&scene=config");
  const details = user.byTestId("selection");
  await expect(user.byTestId("rev-6-0")).toBeVisible();
  const tops = () =>
    Promise.all([user.byTestId("scene-task"), user.prompt()].map(async (it) => Math.round((await it.boundingBox()).y)));
  const before = await tops();
  await user.byTestId("rev-5-0").click();
  for (const part of [details.locator("[data-field=value]"), details.getByRole("button", { name: /^rev 2/ })])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect.poll(tops).toEqual(before);
  await user.leave();
});

test("layout: the check reports a place that moves without a reason", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=config");
  expectError(/the place "[\w-]+" moved/);
  const reported = user.page.waitForEvent("console");
  await user.keepDrawing(400);
  await user.page.locator(".header").evaluate((header) => header.style.setProperty("height", "90px"));
  expect((await reported).text()).toContain("moved from");
  await user.leave();
});

test("layout: a phone's inspector is a sheet, which a tap pushes down and a drag pulls up", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, "&scene=config", PHONE);
  await user.byTestId("rev-5-0").tap();
  await expect(user.byTestId("selection").getByRole("button", { name: /^rev 5/ })).toBeInViewport({ ratio: 1 });
  await user.button("Shrink").tap();
  await expect(user.byTestId("store")).toBeVisible();
  const { x, y } = await user.button("Enlarge").boundingBox();
  await user.page.mouse.move(x + 30, y + 8);
  await user.page.mouse.down();
  await user.page.mouse.move(x + 30, y - 80, { steps: 3 });
  await user.page.mouse.up();
  await expect(user.byTestId("store")).toBeHidden();
  await expect(user.prompt()).toBeInViewport({ ratio: 1 });
  await user.leave();
});

test("layout: after one put, the playground has at most 24 controls and 25 menu items", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground", { viewport: { width: 1366, height: 650 } });
  await user.enter("etcdctl put hello world", "OK");
  await expect(user.page.locator(".entry__why")).toBeVisible();
  // The row of tabs and the row of chips are one choice each.
  const rows = "[role=tablist], .composer__choices";
  const controls = user.page.locator(`:is(a, button, input, select, textarea):not(.unseen, :is(${rows}) *), ${rows}`);
  expect(await controls.filter({ visible: true }).count()).toBeLessThanOrEqual(24);
  expect(await user.page.locator("[role^=menuitem]").count()).toBeLessThanOrEqual(25);
  await user.leave();
});

const WALK_STEPS = 30;
const COMMANDS = [
  (below) => `etcdctl put /config/app '{"db":"pg-${below(3)}","pool":${below(90)},"flags":{"beta":true}}'`,
  (below) => `for i in $(seq ${1 + below(40)}); do etcdctl put /orders/$i x; done`,
  () => "etcdctl del /orders/ --prefix",
  (below) => `etcdctl lease grant ${5 + below(60)}; etcdctl put /services/api/${below(9)} up --lease=$LEASE`,
  (below) => `sim ${["kill", "isolate", "freeze"][below(3)]} infra${1 + below(3)}`,
  () => "sim heal",
  (below) => `sim restart infra${1 + below(3)}`,
];
/** What the walk presses. Each of these changes what a place shows, or opens or closes one. */
const TARGETS = [
  "[role=tab]",
  "[role=tab]",
  "[data-testid^=rev-], [data-testid^=node-], .store-bar",
  "[data-act=go-editor], [data-act=messages], [data-act=undo]:enabled",
  ".entry__why, .place__handle",
  ":is(.subject__head, .why > .panel__head, .learn-editor) > .icon-button",
];

/** Runs in the page. Returns the middle of one of the matching elements that a pointer can reach. */
function pickTarget([selector, choice]) {
  const points = [...document.querySelectorAll(`.place:not([inert]) :is(${selector})`)].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const point = [x + width / 2, y + height / 2];
    return element.contains(document.elementFromPoint(...point)) ? [point] : [];
  });
  return points[Math.floor(choice * points.length)];
}

const WINDOWS = [
  ["a laptop", "", { viewport: { width: 1366, height: 650 } }],
  ["a projector", "&present=1", { viewport: { width: 1280, height: 720 } }],
  ["a phone", "", PHONE],
  ["a phone on its side", "", { viewport: { width: 844, height: 390 }, ...TOUCH }],
];
for (const [index, [name, query, options]] of WINDOWS.entries()) {
  for (const lang of ["en", "zh"]) {
    const tag = index === 0 && lang === "en" ? [] : ["@full"];
    test(
      `layout: a random walk on ${name} moves no place and hides no text, ${lang}`,
      { tag },
      async ({ browser, appUrl }) => {
        const user = await open(browser, appUrl, `&scene=discovery&clock=manual${query}`, { ...options, lang });
        const { roll, below, one } = dice(2 * index + Number(lang === "zh") + 1);
        const steps = [];
        while (steps.length < WALK_STEPS) {
          if (below(3) === 0) {
            steps.push(one(COMMANDS)(below));
            await user.exec(steps.at(-1));
            await user.advance(below(4_000));
          } else {
            const selector = one(TARGETS);
            const point = await user.page.evaluate(pickTarget, [selector, roll()]);
            if (!point) continue;
            steps.push(`press ${selector} at ${point}`);
            await (options.hasTouch ? user.page.touchscreen.tap(...point) : user.page.mouse.click(...point));
            // A member's menu would take the next press.
            if (await user.page.getByRole("menu").count()) await user.page.keyboard.press("Escape");
          }
          await user.keepDrawing(50);
          expect.soft(await illegibleText(user.page), steps.join("\n")).toEqual([]);
        }
        await user.leave();
      },
    );
  }
}
