// Draws the page's first picture: runs the very program that was built, with a document but without a
// window that shows it, and writes down what it draws. src/web/ui/src/first.js puts that on the screen.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { diffArrays } from "diff";
import { parseHTML } from "linkedom"; // The document: a browser would be a heavy thing to build with.

const LANGUAGES = ["en", "zh"];
/** Windows that the tour is drawn for: the size of one that has the arrangement, and of its store and cluster pictures.
    The first whose query matches is used. Its drawings are scaled to fit until the app has loaded. */
const UPRIGHT_PHONE = "(max-width: 559px), (max-width: 719px) and (orientation: portrait)";
const LEARN_WINDOWS = [
  ["(max-width: 620px) and (max-height: 749px) and (orientation: portrait)", [390, 664], [364, 170], [364, 188]],
  [UPRIGHT_PHONE, [390, 844], [364, 170], [364, 368]],
  ["(max-width: 999px) and (orientation: portrait)", [768, 1024], [742, 270], [742, 595]],
  ["(max-width: 999px)", [844, 390], [430, 170], [430, 210]],
  ["(max-aspect-ratio: 141/100)", [1024, 768], [662, 126], [662, 271]],
  ["(min-width: 2100px) and (min-height: 900px)", [2048, 1152], [718, 981], [1198, 991]],
  ["(min-width: 1700px) and (min-height: 900px)", [1536, 864], [486, 655], [812, 665]],
  ["(min-height: 800px)", [1440, 900], [363, 539], [606, 559]],
  ["all", [1366, 700], [343, 352], [573, 372]],
];
/** Windows that the playground is drawn for: one for each arrangement of src/web/ui-state/src/frame/playground.rs,
    with the size of a window that has it. Its places then fit the whole range. */
const PLAYGROUND_WINDOWS = [
  [UPRIGHT_PHONE, [390, 750]],
  ["(max-width: 999px) and (orientation: portrait)", [768, 1024]],
  ["(max-width: 719px)", [667, 375]],
  ["(max-width: 779px), (max-width: 899px) and (max-height: 431px)", [844, 390]],
  ["(max-width: 899px)", [880, 600]],
  ["(max-height: 431px)", [932, 400]],
  ["all", [1366, 700]],
];
/** The store and cluster pictures, in the order of a window's sizes. */
const PICTURE_SELECTORS = [".store-body", ".learn-cluster > div"];

const later = setTimeout;
/** The app's timers without a delay. No time passes, so that every build draws the same. */
const dueTimers = [];

/** What belongs to a browser, as far as the program asks for it before anything has happened. */
function browser(language, asked, mode) {
  const { window, document } = parseHTML(`<!doctype html><html data-mode="${mode}"><body></body></html>`);
  const listeners = {};
  const observers = [];
  const isWindow = { [Symbol.hasInstance]: (it) => it === globalThis };
  class ResizeObserver {
    seen = [];
    constructor(hears) {
      Object.assign(this, { hears });
      observers.push(this);
    }
    observe(element) {
      this.seen.push(element);
    }
    unobserve() {}
  }
  for (const name of ["HTMLInputElement", "HTMLTextAreaElement", "HTMLSelectElement"]) {
    Object.defineProperty(window[name].prototype, "value", { value: "", writable: true });
  }
  const given = {
    ...Object.fromEntries(Object.getOwnPropertyNames(window).filter((it) => /^([A-Z].*(Element|Node|Event)|Node|Text)$/.test(it)).map((it) => [it, window[it]])),
    Window: isWindow,
    ResizeObserver,
    document,
    innerWidth: 1366,
    innerHeight: 700,
    location: { href: "http://localhost/" },
    history: { state: null, replaceState() {} },
    navigator: { languages: [language] },
    matchMedia: (query) => ({ matches: asked(query) }),
    addEventListener: (name, hears) => (listeners[name] ??= []).push(hears),
    removeEventListener() {},
    requestAnimationFrame: () => 0, // Time stands at the first frame.
    cancelAnimationFrame() {},
    setTimeout: (does, ms) => (ms > 0 ? 0 : dueTimers.push(does)),
    localStorage: null,
    sessionStorage: null,
  };
  for (const [name, value] of Object.entries({ ...given, window: globalThis, self: globalThis, parent: globalThis })) {
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  }
  return { document, listeners, observers };
}

/** Until the program has drawn what it was told. */
async function drawn() {
  do {
    dueTimers.shift()?.();
    await new Promise((resolve) => later(resolve, 0));
  } while (dueTimers.length);
}

/** What turns the tags of one text into those of another, the last change first. */
export function changes(from, to) {
  const [before, after] = [from, to].map((it) => it.split(/(?=<)/));
  const found = [];
  let at = 0;
  for (const { added, removed, count, value } of diffArrays(before, after)) {
    const last = found.at(-1);
    if (added && last?.[0] + last?.[1] === at) last[2] = value.join("");
    else if (added) found.push([at, 0, value.join("")]);
    else if (removed) found.push([at, count, ""]);
    if (!added) at += count;
  }
  return found.reverse();
}

/** Starts a new instance of the app. `name` keeps it apart from earlier ones. */
async function startApp(dist, glue, name) {
  const { default: start } = await import(`${pathToFileURL(join(dist, glue))}?${name}`);
  await start({ module_or_path: readFileSync(join(dist, glue.replace(/\.js$/, "_bg.wasm"))) });
  await drawn();
}

/** The first screen of a mode, with its markup changes for each window that lists sizes. */
async function pictureIn(mode, windows, language, dist, glue) {
  const { document, listeners, observers } = browser(language, () => false, mode);
  await startApp(dist, glue, `${mode}-${language}`);
  const markup = () => document.body.innerHTML.replaceAll(" style=", " data-style=");
  const tags = markup();
  const shapes = [];
  for (const [query, ...sizes] of windows) {
    for (const [nth, [width, height]] of sizes.entries()) {
      if (nth === 0) {
        Object.assign(globalThis, { innerWidth: width, innerHeight: height });
        for (const hears of listeners.resize) hears({ timeStamp: shapes.length + 1 });
      } else observers[0].hears([{ target: document.querySelector(PICTURE_SELECTORS[nth - 1]), contentRect: { width, height } }]);
      await drawn();
    }
    shapes.push([query, sizes.length ? changes(tags, markup()) : []]);
  }
  return { tags, shapes };
}

/** The pictures in every language, as src/web/ui/src/first.js takes them. */
export async function pictures(dist, glue) {
  const workbench = {};
  const learn = {};
  // Yew would otherwise interrupt a render after 16 ms.
  const { now } = Date;
  Date.now = () => 0;
  for (const language of LANGUAGES) {
    learn[language] = await pictureIn("learn", LEARN_WINDOWS, language, dist, glue);
    workbench[language] = await pictureIn("workbench", PLAYGROUND_WINDOWS, language, dist, glue);
  }
  Date.now = now;
  globalThis.setTimeout = later;
  return { workbench, learn };
}
