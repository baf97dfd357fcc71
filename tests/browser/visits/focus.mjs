// Where typing goes: after a click to the prompt, in a menu to the menu, by keys to everything that
// a pointer reaches; never to nothing, and never out of the page around a frame.

import assert from "node:assert/strict";

import { api, apiReady } from "../api.mjs";
import { watchedPage } from "../browser.mjs";
import { Visitor } from "../visitor.mjs";

const LINE = "etcdctl put x 'y z'";

/** What has the focus, in words for a complaint. */
const focused = (visitor) => visitor.page.evaluate(() => {
  const it = document.activeElement;
  return it === document.body ? "nothing" : it.getAttribute("aria-label") ?? it.textContent.trim();
});

/** The prompt of the chosen shell. */
const prompt = (visitor) => visitor.page.locator("#command");

const atPrompt = (visitor) =>
  prompt(visitor).evaluate((field) => field === document.activeElement);

async function keyboardIsPrompts(visitor, after) {
  const here = () => atPrompt(visitor);
  await visitor.until(here, () => `after ${after} the keyboard is not the prompt's`, 3_000)
    .catch(async (error) => assert.fail(`${error.message} but that of: ${await focused(visitor)}`));
}

/** Types as somebody does who looks at the page: no click before, every letter must arrive. */
async function typed(visitor, after) {
  await visitor.page.keyboard.type(LINE);
  assert.equal(await prompt(visitor).inputValue(), LINE, `typed after ${after}`);
  await prompt(visitor).fill("");
}

/** A click that acts, then letters: both must come to the prompt, and nothing else may happen. */
async function clicked(visitor, target, after) {
  await target.click();
  await keyboardIsPrompts(visitor, after);
  await typed(visitor, after);
}

async function run(browser, base, lang) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  const { names, page } = visitor;
  await visitor.button(names.run("etcdctl put hello world")).click();
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "OK", "no answer");
  await page.keyboard.type("etcdctl get hello");
  assert.equal(await visitor.prompt().inputValue(), "etcdctl get hello");
  await page.keyboard.press("Enter");
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "hello,world", "no value");
  assert.equal(await visitor.button(names.pause).count(), 1, "time still flows");
  assert.equal(await visitor.commands(), 2, "each line ran once");
  await visitor.leave();
}

async function lesson(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.openLessons();
  await clicked(visitor, visitor.byTestId("continue"), "a lesson began");
  await visitor.mainButton().click();
  await page.locator("#tour-button[data-playing=false]").waitFor();
  await visitor.until(async () => (await visitor.commands()) > 0, "it did not run");
  const before = await visitor.commands();
  await typed(visitor, "a lesson's command");
  assert.equal(await visitor.commands(), before, "it ran again");
  await visitor.leave();
}

async function shells(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.chooseFromMenu("New shell");
  await page.keyboard.type("watch foo");
  await page.keyboard.press("Enter");
  await visitor.until(async () => (await visitor.shellChips().count()) > 1, "no new shell");
  assert.equal(await visitor.shellChips().count(), 2, "one shell was opened");
  assert.equal(await visitor.chosenShell(), "shell 2");
  await visitor.until(async () => (await visitor.lastAnswer()).command?.includes("watch foo"), "lost");
  await page.keyboard.press("Control+c");
  await clicked(visitor, visitor.byTestId("shell-shell 1"), "a chip");
  await visitor.button("Menu").click();
  await clicked(visitor, page.getByRole("menuitem", { name: /^Close / }), "a closed shell");
  await visitor.leave();
}

/** Everything else that one clicks before one types. */
async function clicks(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.types("etcdctl put hello world", "OK");
  const { end } = await api(page).position();
  await api(page).seek(end - 300_000);
  await clicked(visitor, page.getByRole("button", { name: /^Back to now/ }), "the way back to now");
  for (const name of ["Pause", "Step", "Play", "Skip 5 s"]) {
    await clicked(visitor, visitor.button(name), name);
  }
  await clicked(visitor, page.getByRole("tab", { name: "Lease heap" }), "a tab");
  await clicked(visitor, page.getByRole("tab", { name: "Store" }), "another tab");
  // A dot keeps the focus for the arrows; the letters are the prompt's all the same.
  await visitor.byTestId("rev-2-0").click();
  await typed(visitor, "a dot");
  await visitor.showTab("log");
  await page.locator('.log [data-testid="entry-infra1-9"]').click();
  await typed(visitor, "an entry");
  await visitor.showTab("time");
  await visitor.byTestId("playhead").click({ position: { x: 5, y: 5 } });
  await typed(visitor, "the time axis");
  await page.keyboard.press("Escape");
  await page.locator(".header__brand").click({ position: { x: 5, y: 5 } });
  await keyboardIsPrompts(visitor, "a click on nothing");
  // A list that was chosen from by mouse takes no letters either.
  await visitor.byTestId("endpoint").click();
  await page.keyboard.press("Escape");
  await visitor.chooseEndpoint("127.0.0.1:22379");
  await visitor.leave();
}

async function menus(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const member = visitor.byTestId("node-infra2");
  const menu = page.getByRole("menu", { name: "infra2 actions" });
  const within = (dialog) => visitor.until(
    () => dialog.evaluate((it) => it.contains(document.activeElement)),
    "what is open has no focus",
  );
  const has = (target) => visitor.until(
    () => target.evaluate((it) => it === document.activeElement),
    "the focus did not come back",
  );
  // By mouse: it comes back to the prompt, whatever was chosen.
  await visitor.memberMenuButton("infra2").click();
  await within(menu);
  await page.keyboard.press("Escape");
  await menu.waitFor({ state: "detached" });
  await keyboardIsPrompts(visitor, "a menu that was closed");
  await visitor.memberMenuButton("infra2").click();
  await menu.getByRole("menuitem", { name: /^Clock and disk/ }).click();
  const machine = page.getByRole("menu", { name: /infra2/ });
  await within(machine);
  await page.keyboard.press("Escape");
  await keyboardIsPrompts(visitor, "the menu behind it");
  await visitor.memberMenuButton("infra2").click();
  await clicked(visitor, menu.getByRole("menuitem", { name: "Kill" }), "a kill");
  await visitor.health("quorum", /2\/3$/);
  // By keys: it comes back to the member.
  await member.focus();
  await page.keyboard.press("m");
  await within(menu);
  await page.keyboard.press("Escape");
  await has(member);
  await page.keyboard.press("m");
  await within(menu);
  await menu.getByRole("menuitem", { name: "Restart" }).press("Enter");
  await has(member);
  await visitor.health("quorum", /3\/3$/);
  // The dialogs of the bar.
  for (const [button, role, name] of [
    ["Menu", "menu", "Menu"], ["Share", "dialog", "Share this session"],
  ]) {
    const dialog = page.getByRole(role, { name, exact: true });
    await visitor.button(button).click();
    await within(dialog);
    await page.keyboard.press("Escape");
    await keyboardIsPrompts(visitor, name);
    await visitor.button(button).focus();
    await page.keyboard.press("Enter");
    await within(dialog);
    await page.keyboard.press("Escape");
    await has(visitor.button(button));
  }
  await visitor.leave();
}

/** By keys alone: the time bar's buttons vanish under the focus. */
async function vanishing(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.types("etcdctl put hello world", "OK");
  for (const name of [/^Back to now/, /^Continue from here$/]) {
    const { end } = await api(page).position();
    await api(page).seek(end - 300_000);
    await page.getByRole("button", { name }).focus();
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name }).waitFor({ state: "detached" });
    await keyboardIsPrompts(visitor, String(name));
  }
  await visitor.leave();
}

/** Single letters mean something where keys have led, and nowhere else. */
async function letters(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.byTestId("play").focus();
  await page.keyboard.press("x");
  const dialog = page.getByRole("dialog", { name: "Cut links" });
  await dialog.waitFor();
  await page.keyboard.press("x");
  assert.equal(await dialog.count(), 1, "a dialog keeps its keys");
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  // N on a member: a shell that asks it, with the keyboard.
  await visitor.byTestId("node-infra3").focus();
  await page.keyboard.press("n");
  await visitor.until(async () => (await visitor.chosenShell()) === "shell 2", "no shell");
  assert.equal(await visitor.byTestId("endpoint").inputValue(), "127.0.0.1:32379");
  await keyboardIsPrompts(visitor, "N");
  await visitor.leave();
}

/** What a pointer reaches, by F6 and arrows alone. What only Tab finds at the top is no part of it. */
async function reach(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.type("etcdctl lease grant 60");
  await visitor.exec("sim cut infra1 infra2", { shell: "shell 1" });
  await visitor.pause();
  const wanted = await page.evaluate(() => {
    const all = document.querySelectorAll(
      "button:not([popover] *, .unseen, .entry__what-if[data-quiet]), summary, select, textarea, a[href]:not([popover] *), [role=slider], " +
      ".scene :is(.learn-member, .learn-link, .message)",
    );
    const shown = [...all].filter(
      (it) => it.getBoundingClientRect().width > 0 && it.checkVisibility({ visibilityProperty: true }),
    );
    shown.forEach((it, nth) => it.setAttribute("data-reach", nth));
    return shown.length;
  });
  assert.ok(wanted > 30, `${wanted} things to reach`);
  const reached = new Set();
  /** Where the focus is: a number of its own for everything it comes to. */
  const here = async () => {
    const [at, nth] = await page.evaluate(() => {
      const it = document.activeElement;
      window.seen ??= new Map([[document.body, 0]]);
      // A log entry gets a new element each time it scrolls into view, and the time bar's buttons with each rewind.
      const key = it.matches(".log-cell") ? it.dataset.testid : it.matches(".time-bar__state button") ? it.textContent : it;
      if (!window.seen.has(key)) window.seen.set(key, window.seen.size);
      return [window.seen.get(key), it.dataset.reach];
    });
    assert.notEqual(at, 0, "the focus is on nothing");
    if (nth !== undefined) reached.add(nth);
    return at;
  };
  /** Arrows of one direction until they lead nowhere new. */
  const walk = async (keys) => {
    const seen = new Set([await here()]);
    for (let tried = 0; tried < keys.length; tried += 1) {
      await page.keyboard.press(keys[tried]);
      const at = await here();
      if (!seen.has(at)) tried = -1;
      seen.add(at);
    }
  };
  await here();
  const entries = new Set();
  // Arrows lead out of the log: F6 comes to it once more, and then goes on.
  for (let known = 0; known < 12;) {
    await page.keyboard.press("F6");
    const entry = await here();
    if (entries.has(entry)) {
      known += 1;
      continue;
    }
    entries.add(entry);
    for (const keys of ["Down Right", "Up Left", "Right Down", "Left Up"]) {
      await walk(keys.split(" ").map((it) => `Arrow${it}`));
    }
  }
  // Undo is disabled once the arrow keys have moved the timeline into the past.
  const missed = await page.evaluate((reached) =>
    [...document.querySelectorAll("[data-reach]:not([data-act=undo]:disabled)")].filter((it) => !reached.includes(it.dataset.reach))
      .map((it) => it.getAttribute("aria-label") ?? it.textContent.trim()), [...reached]);
  assert.deepEqual(missed, []);
  await visitor.leave();
}

/** Each member's menu, by arrows from the first. */
async function members(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.byTestId("node-infra1").focus();
  for (const name of ["infra2", "infra3"]) {
    await page.keyboard.press("ArrowRight");
    assert.match(await focused(visitor), new RegExp(`^${name}`));
    await page.keyboard.press("m");
    await page.getByRole("menu", { name: `${name} actions` }).waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("menu", { name: `${name} actions` }).waitFor({ state: "detached" });
  }
  await visitor.leave();
}

/** A finger raises no keyboard on the screen: no text field gets the focus but the one touched. */
async function touch(browser, base) {
  const options = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...options });
  const writes = () => page.evaluate(() => document.activeElement.matches("textarea, input"));
  const { page } = visitor;
  const tap = async (target, name) => {
    await target.tap();
    await visitor.keepDrawing(100);
    assert.equal(await writes(), false, `${name} raises the keyboard`);
  };
  assert.equal(await writes(), false, "the page opens with the keyboard up");
  await tap(visitor.button("Run etcdctl put hello world"), "Run");
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "OK", "no answer");
  await tap(visitor.button("Menu"), "the menu");
  await tap(page.getByRole("menuitem", { name: "New shell" }), "a new shell");
  await tap(page.locator("#tab-cluster"), "a tab");
  await tap(visitor.byTestId("shell-shell 1"), "a shell");
  await tap(page.getByRole("log"), "the output");
  // A line that was offered is run without one, too.
  await visitor.type("etcdctl ls /");
  await page.evaluate(() => document.activeElement.blur());
  await tap(page.locator('[data-kind="hint"] button').last(), "an offered line");
  assert.match(await visitor.prompt().inputValue(), /^etcdctl get/);
  await tap(visitor.button("Run"), "the way to run it");
  await visitor.until(async () => (await visitor.lastAnswer()).command?.includes("etcdctl get"), "not run");
  await visitor.prompt().tap();
  assert.ok(await atPrompt(visitor), "the prompt itself was touched");
  await visitor.leave();
}

/** Whoever writes while the terminal is out of sight sees it again, and every letter. */
async function unseen(browser, base) {
  for (const view of ["cluster", "storage"]) {
    const visitor = await Visitor.open(browser, base, { mode: "workbench", query: `&view=${view}` });
    await prompt(visitor).waitFor({ state: "hidden" });
    await typed(visitor, `view=${view} hid the terminal`);
    await prompt(visitor).waitFor({ state: "visible" });
    await keyboardIsPrompts(visitor, view);
    await visitor.leave();
  }
}

/** In a frame the page leaves the focus where it is, until somebody clicks into it. */
async function frame(browser, base) {
  const watched = await watchedPage(browser, base, { mode: "workbench" });
  const { page } = watched;
  await page.route("**/post", (route) => route.fulfill({
    contentType: "text/html",
    body: `<link rel="icon" href="data:,"><input id="own" autofocus>
      <iframe src="${base}?lang=en" width="1300" height="800"></iframe>`,
  }));
  await page.goto(`${base}post`);
  const own = () => page.evaluate(() => document.activeElement.id);
  const inside = page.frames().find((it) => it.parentFrame());
  await apiReady(inside);
  const run = page.frameLocator("iframe").getByRole("button", { name: "Run etcdctl put hello world" });
  await run.waitFor();
  assert.equal(await own(), "own");
  // Whoever embeds it drives it: shells come and go, and the focus stays.
  await api(inside).exec("etcdctl put hello world");
  await api(inside).seek("back");
  await api(inside).seek();
  assert.equal(await own(), "own");
  await page.keyboard.type("mine");
  assert.equal(await page.inputValue("#own"), "mine");
  await page.frameLocator("iframe").getByRole("button", { name: "Menu", exact: true }).click();
  await page.frameLocator("iframe").getByRole("menuitem", { name: "New shell" }).click();
  await page.keyboard.type("get hello");
  const prompt = page.frameLocator("iframe").getByRole("textbox", { name: "Command" });
  assert.equal(await prompt.inputValue(), "get hello");
  assert.deepEqual(watched.troubles, []);
  await watched.context.close();
}

/** An empty instrument offers a line as a button: it runs. */
async function offered(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.showTab("heap");
  await page.locator(".instrument").getByText("etcdctl lease grant 60").click();
  await visitor.until(async () => (await visitor.lastAnswer()).command?.includes("lease grant 60"),
    "the line did not run", 5_000);
  await visitor.byTestId("lease-heap").waitFor();
  await keyboardIsPrompts(visitor, "the line that is offered");
  await visitor.leave();
}

export const visits = [
  ["typing after Run comes to the prompt, in English", (...it) => run(...it, "en")],
  ["typing after a lesson's command comes to the prompt", lesson, { full: true }],
  ["typing after a new shell comes to that shell", shells, { full: true }],
  ["typing after any click comes to the prompt", clicks, { full: true }],
  ["a menu has the keyboard while it is open and gives it back", menus, { full: true }],
  ["the keyboard is the prompt's after a button that vanishes", vanishing, { full: true }],
  ["single letters act in a panel that has the keyboard", letters, { full: true }],
  ["F6 and arrows reach everything that a pointer reaches", reach, { full: true }],
  ["every member's menu opens by keys", members, { full: true }],
  ["a finger raises no keyboard by itself", touch, { full: true }],
  ["typing while the terminal is out of sight brings it back", unseen, { full: true }],
  ["a frame leaves the keyboard to the page around it", frame, { full: true }],
  ["the line that an empty instrument offers runs", offered, { full: true }],
];
