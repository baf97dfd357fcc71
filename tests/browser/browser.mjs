// Starts the browser and opens pages that are watched: an error in the console or a request to
// anywhere but the server's folder is remembered and fails the visit. Knows nothing of etcdscope.

import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

import { chromium } from "playwright-core";

import { serve } from "../../scripts/server.mjs";
import { distPath } from "./build.mjs";
import { findChromium } from "./chromium.mjs";
import { watchErrors } from "./page-errors.mjs";
import { watchPlaces } from "./steadiness.mjs";

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "..", "..");

/** Serves the build under test below a path nobody expects, so that every absolute address would be missed. */
export function serveDist() {
  return serve(distPath(), { base: "/some/sub/path/" });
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

/** A page whose console and network are watched; `troubles` lists what must not have happened.
 *  `mode` is the view that the user chose earlier: "workbench", "learn", or null for a new user. */
export async function watchedPage(browser, base, { mode, ...options } = {}) {
  if (mode === undefined) throw new Error('name the view: mode is "workbench", "learn", or null for a new user');
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    // Each visit would keep the whole page for a next one that never comes.
    serviceWorkers: "block",
    ...options,
  });
  const page = await context.newPage();
  await page.addInitScript((chosen) => {
    try {
      if (chosen && !localStorage.getItem("etcdscope.mode")) localStorage.setItem("etcdscope.mode", chosen);
    } catch {
      // Some frames may store nothing.
    }
  }, mode);
  await page.addInitScript(watchPlaces);
  const troubles = watchErrors(page, base);
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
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
