// Starts the app on the smallest wasm module that suits the URL, and moves it to the common module and
// then to the complete one as they arrive (scripts/README.md).

import { decodeInBackground, precompile } from "./background.js";
import { LIKE_PRELOAD, MissingFileError, download, fetchFile, isOutdated, retryDelay } from "./download.js";
import { notice } from "./notice.js";
import { applyPatch } from "./patch.js";
import { ResumableApp } from "./resumable.js";

/**
 * @typedef {object} Manifest Written by scripts/startup/split.mjs.
 * @property {string} name
 * @property {string} decoder
 * @property {number} mutableStart
 * @property {Record<string, number>} sizes The size of each download, by the end of its name.
 * @typedef {object} Hooks
 * @property {() => void} onPause
 * @property {() => void} onComplete
 * @property {(event: Event) => void} onLateEvent
 * @property {(resume: () => void) => void} aroundResume
 */

/** For this long after startup, the first answers have the main thread to themselves. */
const HEAD_START_MS = 600;
/** After this many failures, the user gets an error page instead of an app that never starts. */
const MAX_STARTUP_FAILURES = 5;
/** If a starter takes less than this, waiting for the complete module is better than pausing later. */
const FAST_DOWNLOAD_MS = 120;

/** @param {Response} response */
const readBytes = async (response) => new Uint8Array(await response.arrayBuffer());

/**
 * Returns the first choice that any iframe of this tab has made, so that they share their downloads.
 * @param {string} key @param {string} choice
 */
function agreeWithIframes(key, choice) {
  try {
    return window === parent ? choice : (sessionStorage[`etcdscope.${key}`] ??= choice);
  } catch {
    return choice; // Storage is blocked.
  }
}

/** Returns whether a preloaded file has already arrived, over a very fast connection. @param {{url: string, size?: number}} file */
function arrivedAtOnce({ url, size = Infinity }) {
  const [timing] = /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByName(url));
  return timing?.transferSize > size / 2 && timing.responseEnd - timing.requestStart < FAST_DOWNLOAD_MS;
}

export class ModuleLoader {
  #url;
  #hooks;
  /** @type {Manifest | null} */
  #manifest = JSON.parse(document.documentElement.dataset.modules ?? "null");
  /** @type {ResumableApp | undefined} */
  #app;
  /** Aborted once the app runs on the complete module. */
  #loading = new AbortController();
  /** The next larger module, if it has arrived and is not in use yet. @type {{bytes: Uint8Array<ArrayBuffer>, isComplete: boolean} | undefined} */
  #larger;
  #first;
  #endHeadStart = () => {};
  #headStart = new Promise((resolve) => (this.#endHeadStart = () => resolve(undefined)));
  /** Resolves when the app runs on the complete module. */
  complete = new Promise((resolve) => this.#loading.signal.addEventListener("abort", resolve));

  /** Starts the first download. @param {string} url The complete module. @param {Hooks} hooks */
  constructor(url, hooks) {
    this.#url = url;
    this.#hooks = hooks;
    this.#first = this.#downloadFirst();
    this.#first.catch(() => {}); // `start` reports the error.
  }

  /** @param {string} suffix */
  #compressed(suffix) {
    const decoder = new URL(this.#manifest?.decoder ?? "", this.#url).href;
    return { url: this.#url.replace("_bg.wasm", suffix), size: this.#manifest?.sizes[suffix], decoder };
  }

  async #isCached() {
    try {
      return Boolean(navigator.serviceWorker.controller && (await caches.match(this.#url)));
    } catch {
      return false; // Storage is blocked.
    }
  }

  async #downloadFirst() {
    // Browsers reuse their compiled code only for an unchanged response.
    if (await this.#isCached()) return { module: await WebAssembly.compileStreaming(fetchFile(this.#url)) };
    const options = { read: WebAssembly.compileStreaming, maxFailures: MAX_STARTUP_FAILURES };
    if (!this.#manifest) return { module: await download({ ...options, url: this.#url }) };
    // choice.js has chosen and preloaded a starter, or none for the complete module.
    const starter = agreeWithIframes(`starter ${this.#manifest.name}`, document.documentElement.dataset.starter ?? "");
    const file = { ...options, ...this.#compressed(`${starter && `_${starter}`}_bg.wasm.xz`) };
    // The start page's first step takes long enough to hide the other downloads.
    const isFast = starter !== "start" && arrivedAtOnce(file);
    // Browsers warn about a preload that nothing uses.
    if (isFast) fetch(file.url, LIKE_PRELOAD).catch(() => {});
    try {
      if (agreeWithIframes(`format ${this.#manifest.name}`, isFast ? "plain" : "xz") === "xz") {
        if (!starter) return { module: await download(file) };
        const bytes = download({ ...file, read: readBytes });
        const module = bytes.then(WebAssembly.compile);
        precompile(module);
        this.#downloadRest(starter, await bytes);
        return { module: await module, isPartial: true };
      }
    } catch (error) {
      // Some hosts refuse file types that they don't know.
      if (!(error instanceof MissingFileError)) throw error;
    }
    return { module: await download({ ...options, url: this.#url }) };
  }

  /** @param {string} starter @param {Uint8Array<ArrayBuffer>} bytes */
  async #downloadRest(starter, bytes) {
    const options = { signal: this.#loading.signal, readAfter: this.#headStart };
    const patches = [starter, "common"];
    // Only a link is likely to need more code at once.
    if (starter !== "link") await this.#headStart;
    for (let attempt = 0; !options.signal.aborted;) {
      try {
        const name = patches.shift();
        const { url, size, decoder } = this.#compressed(`_${name}_rest.wasm-patch.xz`);
        const read = async (/** @type {Response} */ response) =>
          applyPatch(bytes, await decodeInBackground(decoder, await response.blob()));
        bytes = await download(
          name ? { ...options, url, size, read } : { ...options, url: this.#url, read: readBytes },
        );
        this.#larger = { bytes, isComplete: !patches.length };
        // Each move compiles the running code again, so the common module is used only if needed.
        if (!patches.length) await this.#moveOn();
        else if (this.#app?.isPaused) this.#moveOn();
      } catch {
        if (options.signal.aborted) return;
        // From now on, try the plain file.
        patches.length = 0;
        if (await isOutdated(this.#url)) notice.setState("outdated");
        else if (attempt) notice.setState("missing");
        await retryDelay(attempt++);
      }
    }
  }

  async #moveOn() {
    const larger = this.#larger;
    if (!larger) return;
    const { instance } = await WebAssembly.instantiate(larger.bytes, this.#app?.imports);
    if (larger !== this.#larger) return;
    const { isComplete } = larger;
    this.#larger = undefined;
    document.documentElement.toggleAttribute("data-partial", !isComplete);
    this.#hooks.aroundResume(() => this.#app?.moveTo(instance, isComplete));
    if (!isComplete) return;
    this.#loading.abort();
    this.#hooks.onComplete();
  }

  /**
   * Resolves when the app has started.
   * @param {{default: Function, internals: import("./resumable.js").Glue}} glue
   */
  async start(glue) {
    const { module, isPartial } = await this.#first;
    if (!isPartial) {
      await glue.default({ module_or_path: module });
      this.#loading.abort();
      return;
    }
    /** @param {Error} trap */
    const onPause = (trap) => {
      performance.mark("etcdscope-pause", { detail: trap.stack });
      this.#hooks.onPause();
      this.#endHeadStart();
      this.#moveOn();
    };
    this.#app = new ResumableApp(glue.internals, this.#manifest?.mutableStart ?? 0, { ...this.#hooks, onPause });
    document.documentElement.toggleAttribute("data-partial", true);
    await this.#app.start(await WebAssembly.instantiate(module, this.#app.imports));
    setTimeout(this.#endHeadStart, HEAD_START_MS);
  }
}
