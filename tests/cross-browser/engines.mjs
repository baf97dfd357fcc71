// One tiny way to open a page in Chromium, Firefox and WebKit, and to act in it as a visitor does.
//
//   const page = await open("webkit", { width: 390 });
//   await page.go(url);
//   await page.click("button", "Run");          the middle of what is there, by mouse
//   await page.type("etcdctl get a\n");         the keys of a keyboard
//   await page.until(() => document.title);     a function in the page, until it is true
//   await page.run(async (line) => (await window.etcdscopeReady).exec(line), "etcdctl get a");
//   await page.picture("a.png");
//   await page.close();
//
// `scripts/setup engines` installs them; `found()` names those that are here.

import { existsSync } from "node:fs";

import { findChromium } from "../browser/chromium.mjs";
import { startPlaywright } from "./playwright.mjs";
import { startWebKit } from "./webkit.mjs";

const PATIENCE = 40_000;

const pause = () => new Promise((done) => setTimeout(done, 30));

const PROGRAMS = {
  chromium: findChromium(),
  firefox: process.env.FIREFOX || "/usr/bin/firefox-esr",
  webkit: process.env.WEBKIT || "/usr/bin/WebKitWebDriver",
};

export const ENGINES = Object.keys(PROGRAMS);
export const found = () => ENGINES.filter((it) => existsSync(PROGRAMS[it]));

/** Where the middle of the first visible thing lies that matches, or null while there is none, or
    something covers it. */
function middle(selector, text) {
  const name = (it) => (it.getAttribute("aria-label") ?? it.textContent).trim();
  const wanted = (it) => name(it).startsWith(text);
  const shown = [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility());
  const it = shown.find(wanted);
  if (!it) return null;
  it.scrollIntoView({ block: "nearest", inline: "nearest", behavior: "instant" });
  const { x, y, width, height } = it.getBoundingClientRect();
  const place = [Math.round(x + width / 2), Math.round(y + height / 2)];
  return it.contains(document.elementFromPoint(...place)) ? place : null;
}

class Page {
  constructor(engine, hands) {
    Object.assign(this, { engine, hands });
  }

  go(url) {
    return this.hands.go(url);
  }

  /** Runs a function in the page, which may be async, and returns what it resolves to, as JSON. */
  run(work, ...args) {
    return this.hands.run(String(work), args);
  }

  /** Looks again and again until the function's answer in the page is truthy, and returns that. */
  async until(look, ...args) {
    const end = Date.now() + PATIENCE;
    for (;;) {
      const answer = await this.run(look, ...args);
      if (answer) return answer;
      if (Date.now() > end) throw new Error(`${this.engine}: never came true: ${look} ${args}`);
      await pause();
    }
  }

  /** Clicks the first thing that the selector finds and whose name begins so. */
  async click(selector, text = "") {
    // What still moves is not clicked: a hand would miss it.
    let [before, place] = [null, await this.until(middle, selector, text)];
    while (String(before) !== String(place)) {
      await pause();
      [before, place] = [place, await this.until(middle, selector, text)];
    }
    await this.hands.click(...place);
  }

  /** Types as a keyboard does; a line break is Enter. */
  type(text) {
    return this.hands.type(text);
  }

  /** Puts text in at once, as a telephone's keyboard does with a word; where the driver can't, it
      is typed. */
  insert(text) {
    return (this.hands.insert ?? this.hands.type)(text);
  }

  /** Presses keys by their names: Enter, Escape, ArrowUp, Control+v. */
  press(keys) {
    return this.hands.press(keys);
  }

  picture(path) {
    return this.hands.picture(path);
  }

  /** What the console complained about. */
  get troubles() {
    return this.hands.troubles;
  }

  close() {
    return this.hands.close();
  }
}

/** Starts an engine: `open` gives an empty page of a fresh visitor, one at a time; one that keeps
    nothing fetches no files for when there is no network. */
export async function launch(engine) {
  const start = engine === "webkit" ? startWebKit : startPlaywright;
  const browser = await start(PROGRAMS[engine], engine);
  const open = async ({ width = 1440, height = 900, keeps = true } = {}) =>
    new Page(engine, await browser.open({ width, height, keeps }));
  return { open, close: browser.close };
}

/** The one page of an engine that is started for it and ends with it. */
export async function open(engine, size) {
  const browser = await launch(engine);
  const page = await browser.open(size);
  page.close = browser.close;
  return page;
}
