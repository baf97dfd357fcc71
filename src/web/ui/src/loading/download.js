// Downloads the app's wasm files: decodes them, shows the progress, and retries.

import { notice } from "./notice.js";

/** A download that receives nothing for this long starts again. Each retry is more patient. */
const STALL_MS = 8000;
const MAX_RETRY_DELAY_MS = 10_000;
const WASM_HEADERS = { "content-type": "application/wasm" };

/** WebKit reuses a preloaded file only for such a request, and would otherwise download it twice. @type {RequestInit} */
export const LIKE_PRELOAD = { mode: "no-cors", credentials: "include" };

/** The server does not have the file, or refuses to send it. */
export class MissingFileError extends Error {}

/** Rejects unless the server sends the file. @param {string} url @param {RequestInit} [options] */
export async function fetchFile(url, options) {
  const response = await fetch(url, options);
  const [file, { status }] = [url.replace(/.*\/|[?#].*/g, ""), response];
  if (!response.ok) throw new ([403, 404, 410, 415].includes(status) ? MissingFileError : Error)(`${file}: ${status}`);
  const type = response.headers.get("content-type") ?? "";
  if (type.includes("html")) throw new MissingFileError(`${file}: the server returned an HTML page instead`);
  // Streaming compilation needs the right type, which many hosts don't know.
  return file.endsWith(".wasm") && type !== WASM_HEADERS["content-type"]
    ? new Response(response.body, { headers: WASM_HEADERS })
    : response;
}

/** Imports a module. Browsers remember a failed import, so a retry needs another URL. @param {string} url */
export const importModule = (url) => import(url).catch(() => import(`${url}#${Date.now()}`));

/**
 * @template Result
 * @typedef {object} Download
 * @property {string} url
 * @property {(response: Response) => Promise<Result>} read
 * @property {number} [size] For the progress bar.
 * @property {string} [decoder] The URL of the xz decoder, to decode the file as it arrives.
 * @property {Promise<unknown>} [readAfter] Until then, the file downloads without using the main thread.
 * @property {number} [maxFailures] Stalls don't count.
 * @property {AbortSignal} [signal]
 */

/**
 * Passes a stream to `read`. Firefox logs an error if the body of a Response fails, so an aborted
 * download rejects the result and leaves the body unfinished.
 * @template Result
 * @param {ReadableStream} stream @param {Download<Result>["read"]} read @param {AbortSignal} signal
 */
async function readStream(stream, read, signal) {
  const { readable, writable } = new TransformStream();
  const copied = stream.pipeTo(writable, { preventAbort: true }).catch((error) => {
    signal.throwIfAborted();
    return writable.abort(error);
  });
  const [result] = await Promise.all([read(new Response(readable, { headers: WASM_HEADERS })), copied]);
  return result;
}

/** @template Result @param {Download<Result>} file @param {number} attempt @param {AbortController} stall */
async function downloadOnce({ url, read, size, decoder, readAfter, signal }, attempt, stall) {
  let [timer, received] = [0, 0];
  const restartTimer = () => {
    clearTimeout(timer);
    timer = window.setTimeout(() => stall.abort(), STALL_MS * Math.min(attempt + 1, 4));
  };
  signal?.addEventListener("abort", () => stall.abort());
  try {
    restartTimer();
    // Iframes can share a file that is named after its contents, whatever its headers say.
    const cache = attempt
      ? "reload"
      : /-[0-9a-f]{8,16}_[^/]*$/.test(url) && window !== parent
        ? "force-cache"
        : "default";
    // A redirect to another origin needs CORS, which a retry has.
    const isPreloaded = !attempt && url.endsWith("_bg.wasm.xz") && new URL(url, location.href).origin === window.origin;
    const response = await fetchFile(url, { ...(isPreloaded && LIKE_PRELOAD), signal: stall.signal, cache });
    clearTimeout(timer);
    const [module] = await Promise.all([decoder && importModule(decoder), readAfter]);
    restartTimer();
    notice.setState("loading");
    const body = response.body?.pipeThrough(
      new TransformStream({
        transform(chunk, output) {
          restartTimer();
          if (size) notice.setProgress((received += chunk.length) / size);
          output.enqueue(chunk);
        },
        flush: () => clearTimeout(timer),
      }),
    );
    return await readStream(module ? new module.default(body) : body, read, stall.signal);
  } finally {
    clearTimeout(timer);
  }
}

let retryNow = () => {};
addEventListener("online", () => retryNow());
notice.element.querySelector("[data-act=retry]")?.addEventListener("click", () => retryNow());

/** Waits until it is time to try again. @param {number} attempt */
export const retryDelay = (attempt) =>
  new Promise((resolve) => {
    retryNow = () => resolve(undefined);
    setTimeout(resolve, Math.min(250 * 2 ** attempt, MAX_RETRY_DELAY_MS));
  });

/** Retries until it succeeds, or the file is missing twice. @template Result @param {Download<Result>} file */
export async function download(file) {
  for (let [attempt, failures] = [0, 0]; ; attempt += 1) {
    file.signal?.throwIfAborted();
    const stall = new AbortController();
    try {
      return await downloadOnce(file, attempt, stall);
    } catch (error) {
      if (!stall.signal.aborted) failures += 1;
      const isPermanent = error instanceof MissingFileError || error instanceof WebAssembly.CompileError;
      if (failures >= (isPermanent ? 2 : (file.maxFailures ?? Infinity))) throw error;
    }
    if (attempt) notice.setState("failed");
    await retryDelay(attempt);
  }
}

/** Returns whether the server's page no longer refers to this file. @param {string} url */
export async function isOutdated(url) {
  const page = await fetch(location.pathname, { cache: "reload" })
    .then((response) => response.text())
    .catch(() => "");
  return page.includes("_bg.wasm") && !page.includes(url.replace(/.*\//, ""));
}
