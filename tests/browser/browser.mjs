// Starts the browser and opens pages that are watched: an error in the console or a request to
// anywhere but the server's folder is remembered and fails the visit. Knows nothing of etcdscope.

import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

import { chromium } from "playwright-core";

import { currentBuildKind } from "../../scripts/assembler/stamp.mjs";
import { serve } from "../../scripts/server.mjs";
import { findChromium } from "./chromium.mjs";

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "..", "..");

export function assertFreshBuild() {
  // Playwright's global setup has checked it. Editing a source during the run must not fail the tests.
  if (process.env.TEST_WORKER_INDEX !== undefined) return;
  if (!currentBuildKind()) throw new Error("dist/ was not built from these sources. Run `scripts/test build` or `scripts/build`.");
}

/** Serves dist/ below a path nobody expects, so that every absolute address would be missed. */
export function serveDist() {
  assertFreshBuild();
  return serve(join(ROOT, "dist"), { base: "/some/sub/path/" });
}

export const LAUNCH_OPTIONS = {
  executablePath: findChromium(),
  args: [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
  ],
};

export function launch() {
  return chromium.launch(LAUNCH_OPTIONS);
}

/** A browser whose visitor has chosen another type size, in pixels. */
export function launchWithFont(size) {
  return chromium.launch({ ...LAUNCH_OPTIONS, args: [...LAUNCH_OPTIONS.args, `--blink-settings=defaultFontSize=${size}`] });
}

/** A page whose console and network are watched; `troubles` lists what must not have happened. */
export async function watchedPage(browser, base, { mode = "workbench", ...options } = {}) {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    // Each visit would keep the whole page for a next one that never comes.
    serviceWorkers: "block",
    ...options,
  });
  const page = await context.newPage();
  // Most tests are about the Workbench, so they start as a user who has chosen it.
  await page.addInitScript((chosen) => {
    try {
      if (chosen && !localStorage.getItem("etcdscope.mode")) localStorage.setItem("etcdscope.mode", chosen);
    } catch {
      // Some frames may store nothing.
    }
  }, mode);
  const troubles = [];
  const requests = [];
  page.on("console", (message) => {
    if (message.text().startsWith("Service Worker registration blocked")) return;
    if (["error", "warning"].includes(message.type())) {
      troubles.push(`console ${message.type()}: ${message.text()}`);
    }
  });
  page.on("pageerror", (error) => troubles.push(`page error: ${error.message}`));
  page.on("crash", () => troubles.push("the tab crashed"));
  page.on("requestfailed", (request) => {
    const why = request.failure()?.errorText;
    // What comes after the first answer is still on its way when a visitor reloads at once.
    if (why === "net::ERR_ABORTED" && /\/etcdscope[^/]*\.wasm|\.screen\.json$|\.story$|\.woff2$|\/puzzles\.txt$|_drawings\.txt$|\/errors\.txt$/.test(request.url())) return;
    troubles.push(`request failed: ${request.url()} ${why}`);
  });
  page.on("request", (request) => {
    const url = request.url();
    requests.push(url);
    if (!url.startsWith(base) && !url.startsWith("data:") && !url.startsWith("blob:")) {
      troubles.push(`outside request: ${url}`);
    }
  });
  page.on("response", (response) => {
    if (response.status() >= 400) troubles.push(`${response.status()}: ${response.url()}`);
  });
  return { page, context, troubles, requests };
}

/** Remembers the memories of all programs of a page, so that their size can be read. */
export function keepMemory() {
  const wrap = (name) => {
    const real = WebAssembly[name];
    WebAssembly[name] = async (...args) => {
      const made = await real.apply(WebAssembly, args);
      const { memory } = (made.instance ?? made).exports;
      (window.wasmMemories ??= []).push(memory);
      return made;
    };
  };
  wrap("instantiate");
  wrap("instantiateStreaming");
}

export const megabytes = (page) => page.evaluate(
  () => window.wasmMemories.reduce((sum, it) => sum + it.buffer.byteLength, 0) / 1e6,
);
