// What somebody hears who can't see the page: name, role and state of what gets the focus, as the
// accessibility tree has them, and what live regions say, in order. A script of tests/browser/ear
// names the keys and these words; the README there describes the format.
//
//   node tests/browser/ear.mjs TASK [en|zh]     prints a script with what is heard

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { launch, serveDist } from "./browser.mjs";
import { Visitor } from "./visitor.mjs";

const FOLDER = new URL("ear/", import.meta.url);
/** Silence of this length ends what follows a key; so long a missing word is waited for. */
const [SILENCE_MS, PATIENCE_MS] = [500, 15_000];

/** Runs in the page before all else and looks once a frame. A status that comes with its text is silent,
    as in browsers, an alert isn't; other live regions tell each row that is new, or what is new in it. */
function listen() {
  const [known, wholes] = [new WeakMap(), new WeakMap()];
  // What the page says stands in roots that only readers meet.
  const [rooms, attach] = [[document], Element.prototype.attachShadow];
  Element.prototype.attachShadow = function kept(how) {
    const room = attach.call(this, how);
    rooms.push(room);
    return room;
  };
  const all = (selector) => rooms.flatMap((room) => [...room.querySelectorAll(selector)]);
  /** Whether this text is another than it was. */
  const renews = (it, text, of = known) => of.get(it) !== text && of.set(it, text);
  const words = (node, fresh) => {
    if (node.nodeType === Node.TEXT_NODE) return !fresh || renews(node, node.data) ? node.data : "";
    if (!(node instanceof Element) || node.ariaHidden === "true") return "";
    if (fresh && node.ariaAtomic === "true") {
      const whole = words(node);
      return renews(node, whole, wholes) ? ` ${whole} ` : "";
    }
    if (!node.checkVisibility({ visibilityProperty: true })) return "";
    if (node.ariaLabel && fresh && !renews(node, node.ariaLabel)) return "";
    const text = node.ariaLabel ?? [...node.childNodes].map((it) => words(it, fresh)).join("");
    return getComputedStyle(node).display.startsWith("inline") ? text : ` ${text} `;
  };
  const flat = (it, fresh) => words(it, fresh).replace(/\s+/g, " ").trim();
  const tell = (region) => {
    const role = region.getAttribute("role");
    const how = region.ariaLive ?? (role === "alert" ? "assertive" : "polite");
    if (region.ariaBusy === "true") return;
    if (region.matches("[role=status], [role=alert], [aria-atomic=true], output")) {
      const [anew, text] = [!known.has(region), flat(region)];
      if (!renews(region, text) || !text || how === "off") return;
      if (!anew || how === "assertive") window.hears(`${how} ${text}`);
      return;
    }
    // The console adds a command's output to its entry, one row at a time.
    const rowsOf = (child) => (child.matches(".entry:not([aria-live=off])") ? [...child.querySelectorAll(".row, .entry__label, .entry__event")] : [child]);
    for (const row of [...region.children].flatMap(rowsOf)) {
      const kind = known.has(row) ? "row" : "log";
      // What is silent in a row is read with the row when it comes.
      const quiet = kind === "row" ? [...row.querySelectorAll("[aria-live=off]")] : [];
      quiet.forEach((it) => words(it, true));
      const text = row.ariaLive !== "off" && renews(row, row.textContent) && flat(row, true);
      if (text && how !== "off") window.hears(`${role === "log" ? kind : how} ${text}`);
    }
  };
  let [focus, state, field, put, own] = [];
  const look = () => {
    all("[role=log]").forEach(tell);
    all("[role=status], [role=alert], [aria-live]:not([role=log]), output").forEach(tell);
    const it = document.activeElement;
    const active = document.getElementById(it.getAttribute("aria-activedescendant")) ?? it;
    // What somebody types is no news to them; what the page writes for them is.
    const written = it.localName === "textarea" && it.value && it.value !== own ? it.value : "";
    const now = [active.ariaLabel, active.ariaExpanded, active.ariaPressed, active.ariaChecked,
      active.ariaSelected, active.ariaValueText, active.ariaValueNow, active.checked].join("|");
    // An option that goes leaves its field in focus, where it was all along.
    const stays = active === it && field === it && focus !== it;
    if (stays) [focus, state] = [active, now];
    if (active !== focus || now !== state || (written && written !== put)) {
      if (active !== document.body) window.hears("focus", window.heard = active);
      [focus, state] = [active, now];
    }
    [put, field] = [written, it];
    requestAnimationFrame(look);
  };
  document.addEventListener("input", (event) => { own = event.target.value; }, true);
  // What is heard before the program stands depends on the network.
  const begin = () => (document.documentElement?.dataset.boot === "stands" ? look() : requestAnimationFrame(begin));
  begin();
}

/** What the accessibility tree has of what got the focus: `button "Play", not pressed`. */
function described({ role, name, value, description, properties }, valueText) {
  const state = Object.fromEntries(properties.map((it) => [it.name, it.value.value]));
  const told = [`${role.value} "${name.value}"`];
  const worth = valueText ?? value?.value;
  if (worth !== undefined && worth !== "") told.push(`= ${worth}`);
  for (const name of ["pressed", "expanded", "checked", "selected", "disabled"]) {
    if (name in state) told.push(String(state[name]) === "true" ? name : `not ${name}`);
  }
  if (state.keyshortcuts) told.push(`keys ${state.keyshortcuts}`);
  if (description?.value) told.push(`(${description.value})`);
  return told.join(" ").replace(/\s+/g, " ").trim();
}

/** An ear at a page; it hears from the moment on at which the program stands. */
export class Ear {
  heard = [];
  last = Date.now();

  /** Visits the page as somebody who hears it. */
  static async visit(browser, base, options = {}) {
    const ear = new Ear();
    const prepare = (page) => ear.listen(page);
    ear.visitor = await Visitor.open(browser, base, { mode: "workbench", prepare, ...options });
    return ear;
  }

  async listen(page) {
    this.page = page;
    const tree = await page.context().newCDPSession(page);
    const focused = async () => {
      const { result } = await tree.send("Runtime.evaluate", { expression: "window.heard" });
      const { nodes } = await tree.send("Accessibility.getPartialAXTree",
        { objectId: result.objectId, fetchRelatives: false });
      // The tree that Chromium tells has no such text of an element of the page's own.
      const text = await tree.send("Runtime.evaluate", { expression: "window.heard.ariaValueText" });
      return described(nodes[0], text.result.value);
    };
    await page.exposeFunction("hears", (what) => {
      this.last = Date.now();
      const isFocus = what === "focus";
      // Gone before it was told: nobody hears it.
      this.heard.push({ isFocus, text: isFocus ? focused().catch(() => undefined) : what });
    });
    await page.addInitScript(listen);
    // Without partial wasm modules, the app never announces that it waits for code.
    await page.addInitScript(() => new MutationObserver(() => delete document.documentElement.dataset.modules).observe(document, { childList: true }));
  }

  /** Presses keys one after the other; who does so hears only where the last one leads. */
  async press(...keys) {
    for (const [at, key] of keys.entries()) {
      if (at) await this.page.evaluate(() => new Promise((done) => {
        requestAnimationFrame(() => requestAnimationFrame(done));
      }));
      this.heard = this.heard.filter((it) => !it.isFocus);
      await this.page.keyboard.press(key);
      this.last = Date.now();
    }
  }

  /** Does one line of a script. */
  async do(line) {
    this.last = Date.now();
    const [, verb, rest] = /^(\S+) ?(.*)$/.exec(line);
    if (verb === "keys") return this.press(...rest.split(" "));
    if (verb === "type" || verb === "enter") await this.page.keyboard.type(rest);
    if (verb === "type") return undefined;
    if (verb === "enter") return this.press("Enter");
    if (verb === "exec") return this.visitor.exec(rest);
    if (verb === "advance") return this.visitor.advance(Number(rest));
    if (verb === "click") return this.page.locator(rest).first().dispatchEvent("click");
    if (verb === "go") return this.page.locator(rest).focus();
    if (verb === "listen") return this.page.waitForTimeout(Number(rest));
    throw new Error(`a script has keys, type, enter, exec, advance, go and listen, not "${line}"`);
  }

  /** What was heard since it was asked last, once so many lines are there and then silence. */
  async words(count, patience = PATIENCE_MS, silence = SILENCE_MS) {
    const end = Date.now() + patience;
    const more = () => this.heard.length < count && Date.now() < end;
    while (more() || Date.now() - this.last < silence) await this.page.waitForTimeout(20);
    const told = this.heard.splice(0);
    // A focus that moves on at once is cut off.
    const heard = told.filter((it, at) => !it.isFocus || !told[at + 1]?.isFocus);
    const texts = await Promise.all(heard.map((it) => it.text));
    return texts.filter((text) => text !== undefined);
  }

  /** These words were heard since it was asked last; `*` stands for any, a line `…` for other lines. */
  async hears(after, lines) {
    const wanted = byKind(lines.filter((it) => it !== "…"));
    const others = wanted.length < lines.length;
    const fits = (text, line) => new RegExp(`^${line.split("*").map(quoted).join(".*")}$`).test(text);
    const end = Date.now() + 2 * PATIENCE_MS;
    let heard = byKind(await this.words(wanted.length));
    const holds = () => (others
      ? wanted.every((line) => heard.some((text) => fits(text, line)))
      : heard.length === wanted.length && heard.every((text, at) => fits(text, wanted[at])));
    // A long step takes longer still on a busy machine, so each announcement extends the timeout.
    const isWaiting = () => Date.now() < Math.min(this.last + 2 * PATIENCE_MS, end + 4 * PATIENCE_MS);
    while (others && !holds() && isWaiting()) heard = [...heard, ...(await this.words(1))];
    // `words` also counts focus changes that it then drops, so it can return too few lines.
    while (heard.length < wanted.length && Date.now() < end) heard = byKind([...heard, ...(await this.words(1))]);
    const list = (lines) => lines.map((it) => `\n    ${it}`).join("") || "\n    nothing";
    assert.ok(holds(),
      `after "${after}" one hears${list(heard)}\n  not${list(wanted)}`);
  }
}

/** Which region is first is for the next frame to say: each has an order of its own. */
const byKind = (lines) => {
  const kind = (line) => ["log", "row", "polite", "assertive"].indexOf(line.split(" ")[0]);
  return [...lines].sort((a, b) => kind(a) - kind(b));
};

const quoted = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");

/** The names of the scripts. */
export const scripts = () => readdirSync(FOLDER).flatMap((it) => it.match(/^(.+)\.ear$/)?.[1] ?? []);

/** A script: the address it opens, and its steps, each with what is heard in a language. */
function read(name, lang) {
  const steps = [{ line: "open", heard: [] }];
  for (const line of readFileSync(new URL(`${name}.ear`, FOLDER), "utf8").split("\n")) {
    const [, indent, of, text] = /^(\s*)(?:(en|zh): )?(.*)$/.exec(line);
    if (!text || text.startsWith("#")) continue;
    if (!indent) steps.push({ line: text, heard: [] });
    else if (!of || of === lang) steps.at(-1).heard.push(text);
  }
  const opens = steps[1]?.line.startsWith("open") ? steps.splice(1, 1)[0] : steps[0];
  return [opens, ...steps.slice(1)];
}

/** Goes through a script; `judge` gets each line with what should be heard after it. */
async function play(name, lang, browser, base, judge) {
  const [opens, ...steps] = read(name, lang);
  const query = opens.line.slice("open ".length).replace("?", "&");
  const permissions = ["clipboard-read", "clipboard-write"];
  const ear = await Ear.visit(browser, base, { lang, query, permissions });
  await judge(ear, opens);
  for (const step of steps) {
    await ear.do(step.line);
    await judge(ear, step);
  }
  await ear.visitor.leave();
}

export const hears = (name, lang) => (browser, base) =>
  play(name, lang, browser, base, (ear, { line, heard }) => ear.hears(line, heard));

/** A script with what is heard now, to be read and corrected. */
async function print(name, langs) {
  const [server, browser] = [await serveDist(), await launch()];
  const told = [];
  for (const lang of langs) {
    let at = 0;
    await play(name, lang, browser, server.url, async (ear, { line, heard }) => {
      const step = (told[at++] ??= { line });
      step[lang] = await ear.words(heard.length, 4_000, 2_000);
    });
  }
  await browser.close();
  server.close();
  for (const { line, ...heard } of told) {
    console.log(line);
    const all = Object.entries(heard);
    const [first, second = first] = all.map(([, lines]) => lines);
    for (let at = 0; at < Math.max(first.length, second.length); at += 1) {
      if (first[at] === second[at]) console.log(`  ${first[at]}`);
      else for (const [lang, lines] of all) if (lines[at]) console.log(`  ${lang}: ${lines[at]}`);
    }
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [name, lang] = process.argv.slice(2);
  await print(name, lang ? [lang] : ["en", "zh"]);
}
