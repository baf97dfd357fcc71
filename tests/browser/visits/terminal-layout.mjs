// How the terminal wraps, scrolls, enlarges and completes, in the Workbench and the Learn view.

import assert from "node:assert/strict";

import { Learner } from "../learn.mjs";

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {import("../visitor.mjs").Visitor} Visitor */
/** @typedef {(visitor: Visitor, mode: string) => Promise<void>} Check */

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844 };
const LONG_COMMAND =
  "etcdctl --command-timeout=9s get /a-b --prefix --keys-only --sort-by=KEY --order=DESCEND --rev=1 --limit=10";

const QUERIES = { workbench: "&mode=workbench", lesson: "&lesson=core-keys", playground: "&mode=playground" };
/** The playground's console has a divider instead of a button. */
const WITH_TERMINAL = /** @type {const} */ ({ modes: ["workbench", "lesson"] });

/**
 * Makes a test that runs a check in both views.
 * @param {Check} check
 * @param {{viewport?: {width: number, height: number}, modes?: readonly (keyof typeof QUERIES)[]}} options
 */
function inBothViews(check, { viewport = LAPTOP, modes = ["workbench", "playground"] } = {}) {
  return async (/** @type {Browser} */ browser, /** @type {string} */ base) => {
    for (const mode of modes) {
      const visitor = await Learner.open(browser, base, { query: QUERIES[mode], viewport });
      await check(visitor, mode);
      await visitor.leave();
    }
  };
}

/**
 * The words of an element's text that are spread over more than one line.
 * @param {Locator} locator
 */
function brokenWords(locator) {
  return locator.evaluate((element) => {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    /** @type {{text: string, tops: Set<number>}[]} */
    const words = [{ text: "", tops: new Set() }];
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      for (const [index, letter] of (node.textContent ?? "").split("").entries()) {
        if (letter === " ") {
          words.push({ text: "", tops: new Set() });
          continue;
        }
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + 1);
        words[words.length - 1].text += letter;
        words[words.length - 1].tops.add(Math.round(range.getBoundingClientRect().top));
      }
    }
    return words.filter(({ tops }) => tops.size > 1).map(({ text }) => text);
  });
}

/** @type {Check} */
async function commandsWrapBetweenWords(visitor) {
  const { page } = visitor;
  const command = page.locator('.row[data-kind="command"] .text').last();
  await visitor.type(LONG_COMMAND);
  for (let width = 360; width <= 430; width += 14) {
    await page.setViewportSize({ ...PHONE, width });
    assert.deepEqual(await brokenWords(command), [], `at ${width} px`);
  }
  const wide = `--lease=${"1".repeat(100)}`;
  await visitor.type(`echo ${wide}`);
  assert.deepEqual(await brokenWords(command), [wide]);
  assert.ok(await page.locator(".shell").evaluate((shell) => shell.scrollWidth <= shell.clientWidth));
}

/**
 * Waits until an element is scrolled into its shell's view.
 * @param {Visitor} visitor
 * @param {Locator} locator
 * @param {string} name
 */
function waitInView(visitor, locator, name) {
  const isInView = () =>
    locator.evaluate((element) => {
      const [own, view] = [element, element.closest(".shell") ?? element].map((it) => it.getBoundingClientRect());
      return own.top >= view.top - 1 && own.bottom <= view.bottom + 1;
    });
  return visitor.until(isInView, `${name} is out of view`, 10_000);
}

/** @type {Check} */
async function longOutputStartsAtItsTop(visitor) {
  const { page } = visitor;
  const command = page.locator('.row[data-kind="command"]').last();
  const more = visitor.button("More output");
  await visitor.exec("for i in $(seq 40); do etcdctl put k$i v; done");
  for (const line of ["help", "etcdctl get k --prefix", "seq 200"]) {
    await visitor.type(line);
    await visitor.keepDrawing(200);
    await waitInView(visitor, command, line);
    assert.equal(await command.locator(".text").textContent(), `$ ${line}`);
    await more.waitFor();
  }
  await more.click();
  await more.waitFor({ state: "detached" });

  // Output that arrives over time is followed.
  await visitor.type("etcdctl watch k --prefix --rev=1");
  await waitInView(visitor, page.getByRole("log").getByText("k40", { exact: true }).last(), "the end of a watch");
}

/** @type {Check} */
async function enlarges(visitor, mode) {
  const button = visitor.button("Enlarge the console");
  const waitFor = (/** @type {boolean} */ isEnlarged) =>
    visitor.until(
      async () =>
        (await button.getAttribute("aria-pressed", { timeout: 10_000 })) === String(isEnlarged) &&
        (await visitor.page.locator(".terminal[data-enlarged]").count()) === Number(isEnlarged),
      `${mode}: enlarged is not ${isEnlarged}`,
    );
  await waitFor(false);
  await button.click();
  await waitFor(true);
  await button.click();
  await waitFor(false);
}

/** @type {Check} */
async function tabCompletesPathsAndFlags(visitor) {
  await visitor.type("mkdir /opt/pki; touch /opt/pki/ca.crt");
  for (const [typed, tabs, completed] of /** @type {[string, number, string][]} */ ([
    ["etcdctl --cacert=/op", 3, "etcdctl --cacert=/opt/pki/ca.crt "],
    ["sudo vi /opt/pki/c", 1, "sudo vi /opt/pki/ca.crt "],
    ["cd /opt/p", 1, "cd /opt/pki/"],
    ["etcdctl get k >/opt/pki/", 1, "etcdctl get k >/opt/pki/ca.crt "],
    ["curl --cac", 1, "curl --cacert "],
    ["sudo etcdctl get k --prefi", 1, "sudo etcdctl get k --prefix "],
  ])) {
    await visitor.prompt().fill(typed);
    for (let count = 0; count < tabs; count++) await visitor.page.keyboard.press("Tab");
    assert.equal(await visitor.prompt().inputValue(), completed);
  }
}

/** @type {Check} */
async function tabStaysInNonEmptyPrompt(visitor) {
  const { keyboard } = visitor.page;
  const prompt = visitor.prompt();
  const hasFocus = () => prompt.evaluate((field) => field === document.activeElement);
  for (const text of ["etcdctl ", " ", "etcdctl put one two three"]) {
    await prompt.fill(text);
    for (const key of ["Tab", "Escape", "Tab"]) {
      await keyboard.press(key);
      assert.ok(await hasFocus(), `${key} left "${text}"`);
    }
  }
  await visitor.page.locator(".terminal").getByText("Press Shift+Tab or F6 to leave the prompt.").waitFor();
  for (const [text, key] of [
    ["etcdctl ", "Shift+Tab"],
    ["etcdctl ", "F6"],
    ["", "Tab"],
  ]) {
    await prompt.fill(text);
    await keyboard.press(key);
    assert.ok(!(await hasFocus()), `${key} did not leave "${text}"`);
    assert.equal(await prompt.inputValue(), text);
  }
}

export const visits = [
  ["terminal layout: commands wrap only between words", inBothViews(commandsWrapBetweenWords, { viewport: PHONE })],
  [
    "terminal layout: long output is shown from its top",
    inBothViews(longOutputStartsAtItsTop, { modes: ["lesson"] }),
    { full: true },
  ],
  ["terminal layout: a button enlarges the terminal", inBothViews(enlarges, { ...WITH_TERMINAL, modes: ["lesson"] })],
  ["terminal layout: Tab completes paths and flags", inBothViews(tabCompletesPathsAndFlags), { full: true }],
  ["terminal layout: Tab stays in a non-empty prompt", inBothViews(tabStaysInNonEmptyPrompt)],
];
