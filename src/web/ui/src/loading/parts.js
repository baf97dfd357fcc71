// Loads the app's parts: the scripts, wasm bundles and lessons that it needs only on demand. A hostable build
// keeps them in a directory that is named after their hash, so a page can only get those of its own build.

import { isOutdated } from "./download.js";
import { notice } from "./notice.js";

/** scripts/assembler/parts.mjs sets this. */
const directory = document.documentElement.dataset.parts;

/** @param {string} file */
const pathOf = (file) => `${directory ?? "."}/${file}`;

/** Returns the absolute URL of a part. The single-file app has its scripts at blob URLs. @param {string} file */
export const partUrl = (file) =>
  Reflect.get(globalThis, "etcdscopeWithin")?.[file] ?? new URL(pathOf(file), document.baseURI).href;

/** Offers a reload if an update has replaced this page's parts, because no retry can succeed then. */
async function offerReloadIfOutdated() {
  if (!directory || !(await isOutdated(directory))) return;
  notice.setState("outdated");
  document.documentElement.append(notice.element);
}

/** Returns the result of loading a part. @template Result @param {Promise<Result>} loading */
export const whenLoaded = (loading) =>
  loading.catch((reason) => {
    void offerReloadIfOutdated();
    throw reason;
  });

/** Fetches a data file, such as a lesson. @param {string} file */
export async function fetchPart(file) {
  const response = await fetch(pathOf(file));
  if (!response.ok) void offerReloadIfOutdated();
  return response;
}
