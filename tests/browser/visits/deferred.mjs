// The app while the second part of its wasm module is still downloading, or cannot be downloaded.
// Only the published build is really split. The test build has an empty second part, which is enough
// to test how actions are held back.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";

import { ROOT, watchedPage } from "../browser.mjs";

const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };
const PHONE = { viewport: { width: 375, height: 667 }, hasTouch: true, isMobile: true };

/** Serves dist/. Sends only half of each wasm part that is stalled, until it is resumed or cut. */
async function serveWithStalls(...stalled) {
  const pending = [];
  const arrived = new Map();
  let isCut = false;
  const server = createServer((request, response) => {
    const name = new URL(request.url, "http://localhost").pathname.slice(1) || "index.html";
    const part = /^etcdscope.*_(bg|rest)\.wasm(?:\.xz)?$/.exec(name)?.[1];
    if (part && isCut) return request.socket.destroy();
    const bytes = readFileSync(join(ROOT, "dist", name));
    response.writeHead(200, { "content-type": TYPES[extname(name)] ?? "text/plain", "content-length": bytes.length });
    if (!stalled.includes(part)) return response.end(bytes);
    const half = bytes.length >> 1;
    response.write(bytes.subarray(0, half));
    pending.push({ part, response, remainder: bytes.subarray(half) });
    arrived.get(part)?.();
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${server.address().port}/`,
    requested: (part) => new Promise((resolve) => (pending.some((each) => each.part === part) ? resolve() : arrived.set(part, resolve))),
    resume(part) {
      isCut = false;
      stalled = stalled.filter((each) => each !== part);
      for (const each of pending.filter((each) => each.part === part)) each.response.end(each.remainder);
    },
    cut() {
      isCut = true;
      for (const { response } of pending.splice(0)) response.destroy();
    },
    close() {
      server.closeAllConnections();
      server.close();
    },
  };
}

/** Runs `test` on a first visit during which the given parts stall. */
async function withStalledParts(browser, parts, { query = "", allowBlocking = false, ...options }, test) {
  const server = await serveWithStalls(...parts);
  const { page, context } = await watchedPage(browser, server.url, { mode: null, ...options });
  page.setDefaultTimeout(60_000);
  // The app falls back on a synchronous request when it reaches code that it doesn't have.
  const blockingRequests = [];
  await page.route("**/*_rest.wasm", (route) => {
    if (route.request().resourceType() !== "xhr") return route.continue();
    blockingRequests.push(route.request().url());
    return allowBlocking ? route.continue() : route.fulfill({ path: join(ROOT, "dist", new URL(route.request().url()).pathname) });
  });
  try {
    await page.goto(server.url + query, { waitUntil: "commit" });
    await test(page, server);
    if (!allowBlocking) assert.deepEqual(blockingRequests, [], "the app blocked on its second part");
  } finally {
    await context.close();
    server.close();
  }
}

const started = (page) => page.locator("[data-boot=stands]").waitFor();
const output = (page, text) => page.getByRole("log").getByText(text, { exact: true }).first().waitFor({ state: "attached" });
const atStage = (page, stage) => page.locator(`.tour[data-stage="${stage}"] #tour-button[data-playing=false]`).waitFor();
const isSecondPartLoaded = (page) => page.evaluate(() => "rest" in document.documentElement.dataset);

async function firstStep(browser) {
  for (const options of [{ viewport: { width: 1280, height: 720 } }, { ...PHONE, locale: "zh-CN" }]) {
    await withStalledParts(browser, ["rest"], options, async (page) => {
      await started(page);
      await page.getByTestId("tour-button").click();
      await atStage(page, 1);
      await output(page, "OK");
      assert.equal(await isSecondPartLoaded(page), false);
    });
  }
}

async function runPressedEarly(browser) {
  await withStalledParts(browser, ["bg", "rest"], {}, async (page, server) => {
    await page.getByTestId("tour-button").click();
    assert.equal(await page.getByTestId("tour-button").getAttribute("aria-busy"), "true");
    await page.getByText("Your commands and clicks will run in a moment").waitFor();
    assert.ok(await page.locator(".boot-wait progress").isVisible());
    // Only the published build knows the sizes of its parts.
    await page.waitForFunction(() => !document.documentElement.dataset.wasmBytes ||
      Math.abs(document.querySelector(".boot-wait progress").position - 0.5) < 0.1);
    server.resume("bg");
    await atStage(page, 1);
    assert.equal(await page.locator(".boot-wait").count(), 0);
  });
}

async function firstCommands(browser) {
  await withStalledParts(browser, ["rest"], {}, async (page) => {
    await started(page);
    const { stdout } = await page.evaluate(() => window.etcdscope.exec("etcdctl put hello world"));
    assert.equal(stdout, "OK\n");
    await page.getByRole("heading", { name: "Playground" }).waitFor({ state: "attached" });
  });
  await withStalledParts(browser, ["rest"], { query: "?mode=playground" }, async (page) => {
    await started(page);
    await page.locator("#command").pressSequentially("etcdctl put city paris\n");
    await output(page, "OK");
    await page.locator("#command").pressSequentially("etcdctl get city\n");
    await output(page, "paris");
    assert.equal(await isSecondPartLoaded(page), false);
  });
}

async function heldClick(browser) {
  await withStalledParts(browser, ["rest"], {}, async (page, server) => {
    await started(page);
    await page.getByText("Playground", { exact: true }).click();
    await page.getByText("Your commands and clicks will run in a moment").waitFor();
    assert.equal(await page.getByTestId("learn").getAttribute("data-tab"), "tour");
    server.resume("rest");
    await page.locator(".learn[data-tab=playground]").waitFor();
    assert.equal(await page.locator(".boot-wait, [aria-busy=true]").count(), 0);
  });
}

async function networkCut(browser) {
  await withStalledParts(browser, ["rest"], { query: "?mode=playground" }, async (page, server) => {
    await started(page);
    const prompt = page.locator("#command");
    await prompt.pressSequentially("etcdctl put city paris\n");
    await output(page, "OK");
    await prompt.pressSequentially("etcdctl get city --print-value-only | tr a-z A-Z\necho second\necho unfinis");
    await server.requested("rest");
    server.cut();
    await page.getByText("Couldn't download the rest of etcdscope").waitFor();
    server.resume("rest");
    // An automatic retry may come first.
    await page.evaluate(() => document.querySelector(".boot-wait button")?.click());
    await output(page, "PARIS");
    await output(page, "second");
    assert.equal(await prompt.inputValue(), "echo unfinis");
    assert.equal(await page.locator(".boot-wait").count(), 0);
  });
}

async function apiCallWhileOffline(browser) {
  await withStalledParts(browser, ["rest"], { allowBlocking: true }, async (page, server) => {
    await started(page);
    await page.evaluate(() => window.etcdscope.exec("etcdctl put city paris"));
    server.cut();
    const messages = [];
    page.on("dialog", (dialog) => {
      messages.push(dialog.message());
      server.resume("rest");
      return dialog.accept();
    });
    const { stdout } = await page.evaluate(() => window.etcdscope.exec("etcdctl get city --print-value-only | tr a-z A-Z"));
    assert.equal(stdout, "PARIS\n");
    assert.match(messages.join(), /Your work is safe/);
  });
}

/** Missing data would not stop the first part, so its results are compared with the whole app's. */
async function sameResults(browser) {
  const results = [];
  for (const parts of [["rest"], []]) {
    await withStalledParts(browser, parts, { locale: "zh-CN", reducedMotion: "reduce" }, async (page) => {
      await page.locator(parts.length ? "[data-boot=stands]" : "[data-rest=here]").waitFor();
      await page.getByTestId("tour-button").click();
      await atStage(page, 1);
      const text = await page.locator(".learn main").textContent();
      // The time at which the command ran differs.
      results.push(text.replace(/\d+\.\d+/g, ""));
    });
  }
  assert.equal(results[0], results[1]);
}

export const visits = [
  ["deferred part: the tour's first step doesn't need it", firstStep, { full: true }],
  ["deferred part: a first put and get don't need it", firstCommands, { full: true }],
  ["deferred part: the first step shows the same text without it", sameResults, { full: true }],
  ["deferred part: Run pressed during loading shows progress and then plays", runPressedEarly],
  ["deferred part: a click that needs it waits for it", heldClick],
  ["deferred part: cutting the network shows a retry button and loses nothing", networkCut],
  ["deferred part: an API call that needs it asks to retry while offline", apiCallWhileOffline, { full: true }],
];
