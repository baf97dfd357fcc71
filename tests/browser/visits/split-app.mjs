// Compares the app on partial modules with the app on the complete module. Both run on a virtual clock,
// so every text on the screen and every state hash must be equal.

import assert from "node:assert/strict";

import { currentCommit } from "../../../scripts/assembler/origin.mjs";
import { openApp } from "../../../scripts/deterministic/page.mjs";
import { BUDGETS } from "../../../scripts/startup/scenarios.mjs";
import { installTraps, serveFaulty } from "../faulty-host.mjs";
import { LESSONS } from "../lessons.mjs";
import { line } from "../lines.mjs";
import { assertReplayTest } from "../playwright/test-info.mjs";
import { dice } from "../random.mjs";

const DEVICE = { viewport: { width: 1280, height: 720 }, pace: { frameMs: [50], readingMs: 0.01 } };
const GROUPS = 8;
const isCore = (name) => name.startsWith("core-");
/** The full tier plays one group besides the core lessons. Each commit chooses its own. */
const rotatingGroup = parseInt(currentCommit() ?? "0", 16) % GROUPS;

/** Runs in the page. Forces a starter, and withholds each patch until the app pauses or `releasePatches` is called. */
function controlLoading(starter) {
  new MutationObserver(() => {
    const { dataset } = document.documentElement;
    if (!starter) delete dataset.modules;
    if (dataset.starter !== starter) dataset.starter = starter;
  }).observe(document, { subtree: true, attributeFilter: ["data-starter"] });
  const releases = [];
  const gates = [0, 1].map(() => new Promise((resolve) => releases.push(resolve)));
  window.releasePatches = () => releases.forEach((release) => release());
  const [mark, { fetch }] = [performance.mark.bind(performance), window];
  performance.mark = (...args) => mark(...args) && releases.shift()?.();
  window.fetch = (url) => (url.includes("patch") ? gates.shift().then(() => fetch(url)) : fetch(url));
}

async function compare(browser, cases) {
  assertReplayTest();
  const host = await serveFaulty();
  try {
    let pauses = 0;
    for (const { random, query, play, commands } of cases) {
      const [trapAt, arrivesAt] = [1 + random.below(random.one([5000, 20_000, 1_000_000])), random.below(20)];
      const [whole, split] = await Promise.all(
        ["", random.one(Object.keys(BUDGETS))].map(async (starter) => {
          const app = await openApp(browser, host.url + query, DEVICE, {
            prepare: `(${installTraps})(${trapAt}); (${controlLoading})("${starter}")`,
          });
          return app.call("tests/browser/split-play.browser.mjs", play, arrivesAt, commands).finally(app.close);
        }),
      );
      for (const [step, seen] of whole.seen.entries())
        assert.deepEqual({ query, step, seen: split.seen[step] }, { query, step, seen });
      assert.equal(split.hash, whole.hash, query);
      assert.equal(whole.pauses, 0);
      pauses += split.pauses;
    }
    assert.ok(pauses > 0, "the app never paused");
  } finally {
    host.close();
  }
}

const lessons = (isChosen) => (browser) =>
  compare(
    browser,
    LESSONS.map((name, index) => ({
      random: dice(index),
      query: `?lesson=${name}&lang=${index % 3 ? "en" : "zh"}`,
      play: "playLesson",
    })).filter((_, index) => isChosen(LESSONS[index], index)),
  );

const sessions = (firstSeed, length) => (browser) =>
  compare(
    browser,
    Array.from({ length }, (_, index) => {
      const random = dice(firstSeed + index);
      const query = `?mode=${random.one(["playground", "workbench"])}&case=${firstSeed + index}`;
      return { random, query, play: "playCommands", commands: Array.from({ length: 10 }, () => line(random)) };
    }),
  );

export const sharedOptions = { published: true };
export const visits = [
  ["split app: random sessions match the complete module", sessions(1, 2), { replay: true }],
  ["split app: more random sessions match the complete module", sessions(3, 20), { full: true, replay: true }],
  ["split app: the core lessons match the complete module", lessons(isCore), { full: true, replay: true }],
  ...Array.from({ length: GROUPS }, (_, group) => [
    `split app: lessons match the complete module, group ${group + 1}`,
    lessons((name, index) => !isCore(name) && index % GROUPS === group),
    { full: true, matrix: group !== rotatingGroup, replay: true },
  ]),
];
