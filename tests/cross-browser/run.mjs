// The named visits in every engine that is here; then each engine opens what the others left, and
// so does the native program: the hash is the same everywhere. Ends with `N passed, M failed`.
//
//   node tests/cross-browser/run.mjs [ENGINE...] [PART-OF-A-NAME...]      (scripts/test engines)

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inflateRawSync } from "node:zlib";

import { ROOT, serveDist } from "../browser/browser.mjs";
import { distPath } from "../browser/build.mjs";
import { standsStill } from "../browser/still.mjs";
import { nativeBinary } from "../browser/tools.mjs";
import { ENGINES, found, launch } from "./engines.mjs";
import { enter, offlineVisits, visits } from "./visits.mjs";

const TOOL = nativeBinary("etcdscope");
/** How it looked when a visit failed. */
const PICTURES = join(ROOT, "target/engines");
const words = process.argv.slice(2);
const named = ENGINES.filter((it) => words.includes(it));
const wanted = named.length ? named : ENGINES;
const engines = wanted.filter((it) => found().includes(it));
const missing = wanted.filter((it) => !engines.includes(it));
const parts = words.filter((it) => !named.includes(it));
const chosen = [...visits, ...offlineVisits()].filter(([name]) => !parts.length || parts.some((it) => name.includes(it)));
for (const part of parts) assert.ok(chosen.some(([name]) => name.includes(part)), `no test is named "${part}"`);
for (const it of missing) console.log(`skipped: ${it} is not installed`);
mkdirSync(PICTURES, { recursive: true });
const server = await serveDist();
const file = pathToFileURL(distPath("etcdscope.html")).href;
const counts = { passed: 0, failed: 0 };

async function judged(name, work) {
  const start = Date.now();
  const took = () => `(${((Date.now() - start) / 1000).toFixed(1)} s)`;
  try {
    await work();
    counts.passed += 1;
    console.log(`ok      ${name} ${took()}`);
  } catch (error) {
    counts.failed += 1;
    console.log(`FAILED  ${name} ${took()}\n${error.stack}\n`);
  }
}

/** What a visit has become: its link, and the hash that this must lead to. */
async function leftBehind(page) {
  const pause = '[aria-label="Pause"], [aria-label="暂停"]';
  await page.run((it) => document.querySelector(it)?.click(), pause);
  return page.run(async () => {
    const hash = await (await window.etcdscopeReady).hash();
    return { hash, link: (await (await window.etcdscopeReady).link()).replace(/^[^#]*/, "") };
  });
}

/** All visits in one engine; returns what they left. */
async function visitAll(engine, browser) {
  const left = [];
  for (const [name, visit] of chosen) {
    await judged(`${engine}: ${name}`, async () => {
      const page = await browser.open();
      try {
        await visit(page, server.url, file);
        left.push({ by: engine, name, ...(await leftBehind(page)) });
        assert.deepEqual(page.troubles, []);
      } catch (error) {
        await page.picture(`${PICTURES}/${engine}-${name.replace(/\W+/g, "-")}.png`).catch(console.log);
        throw error;
      } finally {
        await page.close();
      }
    });
  }
  return left;
}

function livedNatively({ link, hash }) {
  const folder = mkdtempSync(join(tmpdir(), "etcdscope-"));
  const script = join(folder, "visit.txt");
  writeFileSync(script, inflateRawSync(Buffer.from(link.replace("#v1,", ""), "base64url")));
  try {
    assert.equal(execFileSync(TOOL, ["hash", script], { encoding: "utf8" }).trim(), hash);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** One engine opens what the others left. */
async function openAll(engine, browser, left) {
  const page = await browser.open();
  await enter(page, `${server.url}?mode=workbench&lang=en`);
  const differ = await page.run(async (left) => {
    const differ = [];
    for (const { by, name, link, hash } of left) {
      await (await window.etcdscopeReady).open(link);
      const now = await (await window.etcdscopeReady).hash();
      if (now !== hash) differ.push(`${by}: ${name}: ${now} instead of ${hash}`);
    }
    return differ;
  }, left.filter((it) => it.by !== engine));
  await page.close();
  assert.deepEqual(differ, []);
}

const browsers = Object.fromEntries(
  await Promise.all(engines.map(async (it) => [it, await launch(it)])),
);
const left = (await Promise.all(engines.map((it) => visitAll(it, browsers[it])))).flat();
for (const it of left) await judged(`native: ${it.by}'s ${it.name}`, async () => livedNatively(it));
for (const it of engines) {
  await judged(`${it}: opens what the others left`, () => openAll(it, browsers[it], left));
}
if (!parts.length) {
  for (const it of engines) await judged(`${it}: nothing jumps at the start`, () => standsStill(browsers[it].open));
}
for (const it of Object.values(browsers)) await it.close();
server.close();
console.log(`${counts.passed} passed, ${counts.failed} failed, ${missing.length} skipped`);
process.exitCode = counts.failed || !counts.passed ? 1 : 0;
