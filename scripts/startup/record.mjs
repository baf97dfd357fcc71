// Records what the app executes at startup, by using an instrumented build in Chromium. The first
// wasm file is built from this recording. Until the second has loaded, src/web/ui/src/deferred.js
// holds back every action that these scenarios don't cover, so keep the two files in step.

/* global document, dispatchEvent, requestAnimationFrame, window -- in the functions that run in the page */

import { chromium } from "playwright-core";

import { serve } from "../server.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").BrowserContextOptions} Device */

/** Generous, because the build may run at a low priority while the tests run. */
const TIMEOUT_MS = 600_000;
/** Long enough for animations to end and for the session to be saved. */
const IDLE_MS = 6000;
/** Each is wide or high enough for a different layout. */
const WINDOW_SIZES = [[390, 844], [800, 1000], [1100, 700], [1366, 650], [1440, 900], [1920, 1080]];

/** @type {Device[]} */
const DEVICES = [
  { viewport: { width: 1440, height: 900 }, locale: "en-US", colorScheme: "light" },
  { viewport: { width: 390, height: 844 }, locale: "en-US", colorScheme: "dark", hasTouch: true, isMobile: true },
  { viewport: { width: 1366, height: 650 }, locale: "zh-CN" },
  { viewport: { width: 360, height: 700 }, locale: "zh-CN", reducedMotion: "reduce", hasTouch: true, isMobile: true },
];

/** Calls a method of `window.etcdscope`. @param {Page} page @param {string} method @param {unknown[]} args */
const callApi = (page, method, ...args) =>
  page.evaluate(({ method, args }) => Reflect.get(window, "etcdscope")[method](...args), { method, args });

/** @param {Page} page @param {string} command @param {string} output */
async function typeCommand(page, command, output) {
  const matches = page.getByRole("log").getByText(output, { exact: true });
  const count = await matches.count();
  await page.locator("#command").fill(command);
  await page.keyboard.press("Enter");
  await matches.nth(count).waitFor({ state: "attached" });
}

/** @param {Page} page */
const waitForFirstStep = (page) => page.locator('.tour[data-stage="1"] #tour-button[data-playing=false]').waitFor();

/**
 * `early` is a click or typed text that the app receives before its first frame, as it does from a
 * user who acts while it is loading.
 * @type {{query?: string, early?: {click?: string, text?: string}, play: (page: Page) => Promise<void>}[]}
 */
const SCENARIOS = [
  { early: { click: "#tour-button" }, play: waitForFirstStep },
  {
    async play(page) {
      await page.waitForTimeout(IDLE_MS);
      await page.locator("#tour-button").click();
      await waitForFirstStep(page);
    },
  },
  {
    early: { text: "etcdctl put key value\netcdctl get missing\netcdctl get key\n" },
    play: (page) => page.getByRole("log").getByText("value", { exact: true }).waitFor({ state: "attached" }),
  },
  {
    async play(page) {
      await callApi(page, "exec", "etcdctl put hello world");
      await page.waitForTimeout(IDLE_MS);
      await callApi(page, "exec", "etcdctl get hello");
    },
  },
  {
    async play(page) {
      await typeCommand(page, "etcdctl put greeting hello", "OK");
      await page.waitForTimeout(IDLE_MS);
      await typeCommand(page, "etcdctl get greeting", "hello");
      await typeCommand(page, "etcdctl put /config/app/name a-longer-value-than-fits-in-a-label", "OK");
      await typeCommand(page, "etcdctl put greeting 1", "OK");
    },
  },
  {
    query: "?lang=en&theme=dark&mode=playground",
    async play(page) {
      await typeCommand(page, "etcdctl put color green", "OK");
      await typeCommand(page, "etcdctl get color", "green");
      await typeCommand(page, "etcdctl put k v", "OK");
    },
  },
];

/** Does what can happen at any time without a command or a button press. @param {Page} page */
async function lookAround(page) {
  await page.waitForTimeout(IDLE_MS);
  const { width, height } = page.viewportSize() ?? { width: 0, height: 0 };
  for (const share of [0.2, 0.5, 0.8]) {
    await page.mouse.move(0, height * share);
    await page.mouse.move(width, height * share, { steps: 8 });
    await page.mouse.wheel(0, 100);
  }
  await page.mouse.click(1, height - 1);
  await page.locator("#command").click({ force: true });
  for (const key of ["Shift+Tab", "Shift+Tab", "Tab", "ArrowDown"]) await page.keyboard.press(key);
  for (const [width, height] of WINDOW_SIZES) {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  }
  await callApi(page, "advance", 60_000);
  await page.evaluate(() => {
    document.dispatchEvent(new Event("visibilitychange"));
    for (const type of ["blur", "focus", "pagehide"]) dispatchEvent(new Event(type));
  });
}

/** Runs in the page, before its scripts. */
function exposeCoverage() {
  const instantiate = WebAssembly.instantiateStreaming;
  WebAssembly.instantiateStreaming = async (...args) => {
    const result = await instantiate(...args);
    Reflect.set(window, "coverage", result.instance.exports.coverage);
    return result;
  };
}

/** Runs in the page, as a substitute for src/web/ui/src/first.js. @param {{click?: string, text?: string}} early */
function actBeforeFirstFrame({ click, text = "" }) {
  const handOver = () => {
    if (click) /** @type {HTMLElement} */ (document.querySelector(click)).click();
    Reflect.get(window, "etcdscopeDeferred").typeText(text);
  };
  Reflect.set(window, "etcdscopeFirst", { handOver, typed: () => "" });
}

/** Runs in the page. Returns the size of the coverage memory and the addresses that are set. */
function readCoverage() {
  const bytes = new Uint8Array(Reflect.get(window, "coverage").buffer);
  const addresses = [];
  for (let address = bytes.indexOf(1); address >= 0; address = bytes.indexOf(1, address + 1)) addresses.push(address);
  return { size: bytes.length, addresses: addresses.join() };
}

/**
 * Plays every scenario on every device, and returns their combined coverage.
 * @param {string} directory The built app.
 * @param {Buffer} instrumented The module to use instead of the app's own.
 */
export async function recordStartup(directory, instrumented) {
  const server = await serve(directory);
  // The browser opens only the app that was just built. Its sandbox is unavailable to root and in most containers.
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ["--no-sandbox", "--disable-gpu"], timeout: TIMEOUT_MS });
  /** @param {Device} device @param {typeof SCENARIOS[number]} scenario */
  const record = async (device, { query = "", early = {}, play }) => {
    const page = await browser.newPage({ ...device, serviceWorkers: "block" });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.route("**/etcdscope*_bg.wasm", (route) => route.fulfill({ body: instrumented, contentType: "application/wasm" }));
    // The second file never arrives, so the app stays in its startup state.
    await page.route("**/*_rest.wasm", () => {});
    await page.addInitScript(exposeCoverage);
    await page.addInitScript(actBeforeFirstFrame, early);
    await page.goto(server.url + query);
    await page.locator("[data-boot=stands]").waitFor();
    await play(page);
    await lookAround(page);
    const coverage = await page.evaluate(readCoverage);
    await page.close();
    return coverage;
  };
  try {
    const runs = [];
    for (const device of DEVICES) runs.push(...await Promise.all(SCENARIOS.map((scenario) => record(device, scenario))));
    const coverage = new Uint8Array(runs[0].size);
    for (const { addresses } of runs) for (const address of addresses.split(",")) coverage[Number(address)] = 1;
    return coverage;
  } finally {
    await browser.close();
    server.close();
  }
}
