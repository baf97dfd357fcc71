// Draws the page's first picture: runs the very program that was built, with a document but without a
// window that shows it, and writes down what it draws. src/web/ui/src/first.js puts that on the screen.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { diffArrays } from "diff";
import { parseHTML } from "linkedom"; // The document: a browser would be a heavy thing to build with.

const LANGUAGES = ["en", "zh"];
/** Drawings whose size is the panel's; the rule for their sheets stands beside them. */
const SHEETS = "[data-sheets]";
/** Only a telephone's panels are narrower, and those are low. */
const NARROW = 385;
const LOW = 240;

/** Windows that the Learn view is drawn for, with the sizes of its store and cluster pictures there.
    The first whose query matches is used. Its drawings are scaled to fit until the app has loaded. */
const LEARN_WINDOWS = [
  ["(max-width: 620px) and (max-height: 749px)", [364, 170], [364, 188]],
  ["(max-width: 620px)", [364, 170], [364, 368]],
  ["(max-width: 999px)", [742, 270], [742, 595]],
  ["(max-aspect-ratio: 149/100)", [662, 126], [662, 271]],
  ["(min-width: 2100px) and (min-height: 900px)", [718, 981], [1198, 991]],
  ["(min-width: 1700px) and (min-height: 900px)", [486, 655], [812, 665]],
  ["(min-height: 800px)", [363, 539], [606, 559]],
  ["all", [343, 352], [573, 372]],
];

const later = setTimeout;
/** The app's timers without a delay. No time passes, so that every build draws the same. */
const dueTimers = [];

/** What belongs to a browser, as far as the program asks for it before anything has happened. */
function browser(language, asked, mode = "workbench") {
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

const NUMBER = /-?\d+(?:\.\d+)?/g;

/** Drawings that differ in numbers alone, as one text with gaps, and what goes into them. */
function filled(same) {
  const numbers = same.map(({ text }) => text.match(NUMBER));
  const differ = numbers[0].map((number, nth) => numbers.some((it) => it[nth] !== number));
  let nth = 0;
  const text = same[0].text.replace(NUMBER, (it) => (differ[nth++] ? "\0" : it));
  // Places, in pixels: nobody sees parts of them.
  const whole = (it) => Math.round(Number(it));
  const fills = same.map(({ sheet }, of) => [sheet, numbers[of].filter((_, it) => differ[it]).map(whole).join(" ")]);
  return { text, sheets: Object.fromEntries(fills) };
}

/** A drawing on each sheet that a window at its first size can show. */
async function sheets(element, nth, resize) {
  const [own, widths, heights] = JSON.parse(element.dataset.sheets);
  const kinds = new Map();
  for (const height of heights) {
    for (const width of widths) {
      if ((width > own[0] && height > own[1]) || (width < NARROW && height > LOW)) continue;
      resize({ target: element, contentRect: { width, height } });
      // Its parts may be drawn one after the other.
      let text, before;
      do {
        before = text;
        await drawn();
        text = element.innerHTML;
      } while (text !== before);
      const kind = text.replace(NUMBER, "\0");
      kinds.set(kind, [...(kinds.get(kind) ?? []), { sheet: `${width} ${height}`, text }]);
    }
  }
  return [...kinds.values()].map((same) => ({ panel: nth, ...filled(same) }));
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

/** The Learn view's first screen, with its changes for each window. */
async function learnPictureIn(language, dist, glue) {
  const { document, observers } = browser(language, () => false, "learn");
  await startApp(dist, glue, `learn-${language}`);
  const tags = document.body.innerHTML;
  const shapes = [];
  for (const [query, ...sizes] of LEARN_WINDOWS) {
    for (const [nth, selector] of [".store-body", ".learn-cluster > div"].entries()) {
      const [width, height] = sizes[nth];
      observers[0].hears([{ target: document.querySelector(selector), contentRect: { width, height } }]);
      await drawn();
    }
    shapes.push([query, changes(tags, document.body.innerHTML)]);
  }
  return { tags, shapes };
}

async function pictureIn(language, dist, glue) {
  const queries = new Set();
  let holds = "";
  const asked = (query) => {
    if (/^\(min-.*em\)$/.test(query)) queries.add(query);
    return query === holds;
  };
  const { document, listeners, observers } = browser(language, asked);
  const tell = async (name) => {
    for (const hears of listeners[name]) hears(new Event(name));
    await drawn();
  };
  await startApp(dist, glue, language);
  const drawings = [];
  for (const [nth, element] of [...document.querySelectorAll(SHEETS)].entries()) {
    const observer = observers.find((it) => it.seen.includes(element));
    drawings.push(await sheets(element, nth, (entry) => observer.hears([entry])));
  }
  const page = () => {
    const copy = document.body.cloneNode(true);
    for (const it of copy.querySelectorAll(SHEETS)) it.replaceChildren();
    return copy.innerHTML;
  };
  const first = page();
  const shapes = [];
  for (const query of queries) {
    holds = query;
    await tell("resize");
    shapes.push([query, changes(first, page())]);
  }
  // A panel that an address asks for stands alone, in every shape.
  const views = {};
  for (const { dataset } of document.querySelectorAll("[data-place]")) {
    globalThis.location.href = `http://localhost/?view=${dataset.place}`;
    await tell("popstate");
    const { shown, large } = document.querySelector(".app").dataset;
    views[dataset.place] = { shown, large };
  }
  return { page: { tags: first, shapes, views }, drawings };
}

/** The pictures in every language, as src/web/ui/src/first.js takes them. */
export async function pictures(dist, glue) {
  const pages = {};
  const learn = {};
  const drawings = [];
  // Yew would otherwise interrupt a render after 16 ms.
  const { now } = Date;
  Date.now = () => 0;
  for (const language of LANGUAGES) {
    learn[language] = await learnPictureIn(language, dist, glue);
    const picture = await pictureIn(language, dist, glue);
    pages[language] = picture.page;
    // What is alike stands together, which makes it small on its way.
    picture.drawings.flat().forEach((it, nth) => (drawings[nth] ??= {})[language] = it);
  }
  Date.now = now;
  globalThis.setTimeout = later;
  return { pages, drawings, learn };
}
