// Records which code and data the app uses in each scenario, by playing it in an instrumented build.

/* global document, window -- in the function that runs in the page */

import { availableParallelism } from "node:os";

import { launchBrowser, openApp } from "../deterministic/page.mjs";
import { serve } from "../server.mjs";
import { SCENARIOS } from "./scenarios.mjs";

const PLAYER = "scripts/startup/play.browser.mjs";
const FAST = { frameMs: [16, 17, 50, 100, 100], readingMs: 0.02 };
/** Slow enough to exceed the app's time budgets. */
const SLOW = { frameMs: [33, 120, 70, 400], readingMs: 3 };
const TOUCH = { hasTouch: true, isMobile: true };

/** Neighbors differ in as many ways as possible. @type {import("../deterministic/page.mjs").Device[]} */
const DEVICES = [
  { viewport: { width: 1366, height: 650 }, locale: "en-US", pace: SLOW },
  { viewport: { width: 390, height: 844 }, locale: "zh-CN", colorScheme: "dark", pace: FAST, ...TOUCH },
  { viewport: { width: 1700, height: 950 }, locale: "en-US", pace: FAST },
  { viewport: { width: 800, height: 1000 }, locale: "zh-CN", reducedMotion: "reduce", pace: SLOW, ...TOUCH },
  { viewport: { width: 360, height: 640 }, locale: "en-US", pace: SLOW, ...TOUCH },
  { viewport: { width: 1100, height: 700 }, locale: "zh-CN", pace: FAST },
  { viewport: { width: 1024, height: 1200 }, locale: "en-US", pace: SLOW },
  { viewport: { width: 1700, height: 950 }, locale: "zh-CN", pace: SLOW },
];

/** Runs in the page, before its scripts. */
function exposeCoverage() {
  const instantiate = WebAssembly.instantiate;
  Reflect.set(
    WebAssembly,
    "instantiate",
    async (/** @type {WebAssembly.Module} */ module, /** @type {WebAssembly.Imports} */ imports) => {
      const instance = await instantiate(module, imports);
      Reflect.set(window, "coverage", instance.exports.coverage);
      document.documentElement.dataset.partial = "";
      return instance;
    },
  );
}

/**
 * @param {import("playwright-core").Browser} browser @param {string} url
 * @param {import("./scenarios.mjs").Scenario} scenario @param {typeof DEVICES[number]} device
 * @returns {Promise<{size: number, addresses: string}>}
 */
async function record(browser, url, { query = "", link, inIframe, latency, steps }, device) {
  if (link) {
    const author = await openApp(browser, url, device);
    query += new URL(await author.call(PLAYER, "play", [...link, "link"])).hash;
    await author.close();
  }
  const app = await openApp(
    browser,
    url + query,
    { ...device, pace: device.pace && { ...device.pace, latency } },
    { inIframe, prepare: exposeCoverage },
  );
  await app.call(PLAYER, "play", steps);
  return app.call(PLAYER, "readCoverage").finally(app.close);
}

/** Returns the coverage of each partial module. @param {string} directory The app, with the instrumented module. */
export async function recordScenarios(directory) {
  const runs = Object.entries(SCENARIOS).flatMap(([name, scenarios]) =>
    scenarios
      .flatMap((scenario) => Array.from({ length: scenario.devices ?? 2 }, () => scenario))
      .map((scenario, index) => ({ name, scenario, device: DEVICES[index % DEVICES.length] })),
  );
  const [server, browser] = await Promise.all([serve(directory), launchBrowser()]);
  /** @type {Record<string, Uint8Array>} */
  const recordings = {};
  const work = async () => {
    for (let run; (run = runs.shift());) {
      const { size, addresses } = await record(browser, server.url, run.scenario, run.device);
      for (const name of [run.name, "common"]) {
        const coverage = (recordings[name] ??= new Uint8Array(size));
        for (const address of addresses.split(",")) coverage[Number(address)] = 1;
      }
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(availableParallelism(), 8) }, work));
    return recordings;
  } finally {
    await browser.close();
    server.close();
  }
}
