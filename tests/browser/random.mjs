// Random visits: any visible button is pressed, any kind of line is typed. Then the page is reloaded
// and the visit's link is opened by somebody else: the same inputs, the same hash, no page error.
//
//   node tests/browser/random.mjs [COUNT [FIRST-SEED [ENGINE...]]]      (30 from seed 1 in Chromium)
//
// A seed draws the same presses and lines each time, but the page's clock flows beside them. What
// broke is told step by step, so that it can become a visit of its own.

import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";

import { launch } from "../cross-browser/engines.mjs";
import { enter } from "../cross-browser/visits.mjs";
import { ROOT, serveDist } from "./browser.mjs";
import { line } from "./lines.mjs";

const STEPS = 14;
const LOOKS = 5;
/** Firefox says so of what was on its way when the page was left. */
const LEFT = /error loading dynamically imported module/;
const PICTURES = join(ROOT, "target/random");

/** Numbers from a seed (mulberry32), and choices by them. */
export function dice(seed) {
  let state = seed >>> 0;
  const roll = () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let it = Math.imul(state ^ (state >>> 15), state | 1);
    it ^= it + Math.imul(it ^ (it >>> 7), it | 61);
    return ((it ^ (it >>> 14)) >>> 0) / 2 ** 32;
  };
  const below = (end) => Math.floor(roll() * end);
  return { roll, below, one: (all) => all[below(all.length)] };
}

/** What a test's browser has nobody for: a printer, a choice of files. */
const harmless = () => {
  if (window.isHarmless) return;
  window.isHarmless = true;
  window.print = () => {};
  const click = HTMLInputElement.prototype.click;
  HTMLInputElement.prototype.click = function () {
    if (this.type !== "file") click.call(this);
  };
};

/** The middle and name of one of the things that can be pressed now. */
const pressable = (part) => {
  const all = [...document.querySelectorAll('button, [role="menuitem"], [role="tab"], [role="option"]')];
  const places = all.flatMap((it) => {
    if (it.disabled || !it.checkVisibility({ visibilityProperty: true })) return [];
    const { x, y, width, height } = it.getBoundingClientRect();
    const place = [Math.round(x + width / 2), Math.round(y + height / 2)];
    if (!it.contains(document.elementFromPoint(...place))) return [];
    return [{ place, name: (it.ariaLabel ?? it.textContent).trim().slice(0, 60) }];
  });
  return places[Math.floor(part * places.length)] ?? null;
};

const focusPrompt = () => {
  const prompt = document.getElementById("command");
  prompt?.focus();
  return document.activeElement === prompt;
};

const KEYS = ["Escape", "Control+c", "Control+d", "ArrowUp", "ArrowRight", "Enter", "Tab"];

/** One thing that a visitor does, as a sentence. */
async function step(page, random) {
  const kind = random.roll();
  if (kind < 0.1) {
    const key = random.one(KEYS);
    await page.press(key);
    return `presses the key ${key}`;
  }
  if (kind < 0.55) {
    const found = await page.run(pressable, random.roll());
    if (!found) return "finds no button";
    await page.hands.click(...found.place);
    return `presses ${JSON.stringify(found.name)}`;
  }
  const text = line(random);
  if (!(await page.run(focusPrompt))) return "finds no prompt";
  // Most come in one piece: typing each letter takes half of a visit's time.
  const write = random.below(4) ? "insert" : "type";
  for (const part of text.split("\n")) {
    if (part) await page[write](part);
    await page.press("Enter");
  }
  return `types ${JSON.stringify(text)}`;
}

const hasStarted = () => document.documentElement?.dataset.rest === "here" && document.querySelector(".learn") !== null;

/** Returns to the playground, because only it has the Pause button that this test needs. */
const stands = () => {
  document.querySelector("[data-presenting=true] [data-act=present]")?.click();
  document.querySelector(".learn:not([data-tab=playground]) .header nav a:nth-child(2)")?.click();
  return document.documentElement?.dataset.rest === "here" && document.querySelector('.time-bar [data-testid="health-leader"]') !== null;
};

/** The program stands; a press may have begun the page anew meanwhile, and each look at a page that
    goes fails. */
async function arrived(page) {
  for (let looks = 0; ; looks += 1) {
    try {
      await page.until(hasStarted);
      return await page.run(harmless);
    } catch (error) {
      if (looks === LOOKS) throw error;
    }
  }
}

/** Time stands still, and what the visit has become: its inputs, its hash, its link. */
const left = async () => {
  document.querySelector('.time-bar__play :is([aria-label^="Pause"], [aria-label^="暂停"])')?.click();
  // What waited for a command moves the playhead now that time stands still.
  const frame = () => new Promise((done) => requestAnimationFrame(done));
  const app = await window.etcdscopeReady;
  let hash;
  const deadline = performance.now() + 60_000;
  while (hash !== (await app.hash())) {
    if (performance.now() > deadline) throw new Error("the session kept changing after Pause was pressed");
    hash = await app.hash();
    for (let frames = 0; frames < 5; frames += 1) await frame();
  }
  const link = (await app.link({ branches: true })).replace(/^[^#]*/, "");
  return { hash, link, inputs: (await app.position()).inputs };
};

/** The script in a link, without the page's own words. */
function script(link) {
  const text = inflateRawSync(Buffer.from(link.replace("#v1,", ""), "base64url")).toString();
  return text.split("\n").filter((it) => !it.startsWith("select "));
}

/** The page shows the visit that was left, or came to rest at something else. */
async function same(page, wanted, where) {
  const shows = async (hash) => (await (await window.etcdscopeReady)?.hash()) === hash;
  await page.until(shows, wanted.hash).catch(async () => {
    const got = await page.run(left);
    assert.deepEqual(script(got.link), script(wanted.link), where);
    assert.equal(got.hash, wanted.hash, where);
  });
  assert.deepEqual(script((await page.run(left)).link), script(wanted.link), where);
}

/** One visit, its reload, and its link elsewhere; `told` hears of each step. Returns its inputs. */
export async function visit(browser, url, seed, told) {
  const random = dice(seed);
  const address = `${url}?mode=workbench&lang=en${random.one(["", "", "", "&members=5", "&members=1", "&world=redis=true"])}`;
  let page = await browser.open({ keeps: false });
  try {
    await enter(page, address);
    await arrived(page);
    for (let at = 0; at < STEPS; at += 1) {
      told.push(await step(page, random));
      await arrived(page);
      await new Promise((done) => setTimeout(done, random.below(100)));
    }
    await page.until(stands);
    const wanted = await page.run(left);
    // A page that nobody did anything in begins anew.
    if (wanted.inputs) {
      await page.go(address);
      await page.until(stands);
      await same(page, wanted, "after a reload");
    }
    assert.deepEqual(page.troubles.filter((it) => !LEFT.test(it)), []);
    await page.close();
    page = await browser.open({ keeps: false });
    await page.go(`${url}?lang=en${wanted.link}`);
    await page.until(stands);
    // A link replaces hidden passwords, so its state can differ from the sender's.
    const hash = script(wanted.link).findLast((it) => it.startsWith("hash ")).split(" ")[1];
    const hasStandIn = script(wanted.link).some((it) => /password-\d/.test(it));
    await same(page, hasStandIn ? { ...wanted, hash } : wanted, "by the link, elsewhere");
    assert.deepEqual(page.troubles, []);
    return wanted.inputs;
  } catch (error) {
    await page.picture(join(PICTURES, `${page.engine}-${seed}.png`)).catch(() => {});
    throw error;
  } finally {
    await page.close().catch(() => {});
  }
}

/** Takes seeds until none is left; returns those whose visits did not come back. */
async function work(engine, url, seeds) {
  const browser = await launch(engine);
  const failed = [];
  let inputs = 0;
  for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
    const told = [];
    if (seeds.length % 10 === 9) console.log(`${engine}: ${seeds.length + 1} left`);
    try {
      inputs += await visit(browser, url, seed, told);
    } catch (error) {
      failed.push(seed);
      console.log(`FAILED  ${engine}, seed ${seed}\n  ${told.join("\n  ")}\n${error.stack}\n`);
    }
  }
  await browser.close();
  console.log(`${engine}: ${inputs} inputs came back`);
  return failed;
}

async function main(count, first, engines) {
  mkdirSync(PICTURES, { recursive: true });
  const server = await serveDist();
  let failed = 0;
  for (const engine of engines) {
    const seeds = Array.from({ length: count }, (_, at) => first + at);
    const workers = engine === "webkit" ? 1 : 2;
    const all = Array.from({ length: workers }, () => work(engine, server.url, seeds));
    // No retries: an intermittent difference is exactly the bug that this test looks for.
    failed += (await Promise.all(all)).flat().length;
  }
  server.close();
  console.log(`${count * engines.length - failed} passed, ${failed} failed`);
  process.exitCode = failed ? 1 : 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [count = 30, first = 1, ...engines] = process.argv.slice(2);
  await main(Number(count), Number(first), engines.length ? engines : ["chromium"]);
}
