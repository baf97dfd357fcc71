// Redraws a picture in the sizes that articles and figures use, and converts it to SVG in both themes.

import { lightDark } from "./color-scheme.js";
import { toSvg } from "./to-svg.js";

/**
 * @typedef {object} Picture
 * @property {string} kind The picture's name in lesson files, such as `store`.
 * @property {string} wide The SVG for laptops and print.
 * @property {string} narrow The SVG for phones and preview images.
 * @property {boolean} showsFault Whether a member is down or a link is cut.
 * @property {Record<string, string>} styles The CSS declaration of each class that the two use.
 */

export const WIDTHS = { wide: 670, narrow: 356 };
/** These pictures scroll sideways on a phone, which a figure can't. They are drawn wider and scaled down.
    @type {Record<string, number>} */
const MIN_WIDTHS = { log: 430, program: 470, redis: 470 };
const MAX_HEIGHT = 640;
/** An explanation is read from top to bottom, so it is never cut off. @type {Record<string, number>} */
const MAX_HEIGHTS = { why: 2400, request: 2400 };

/** Pictures start at these heights, or else at `MIN_HEIGHT`, and grow until their content fits.
    @type {Record<string, number>} */
const HEIGHTS = { cluster: 320, heap: 440, log: 288, majorities: 280, program: 340, storage: 240 };
const MIN_HEIGHT = 150;

/** Keeps the IDs in the pictures of a saved page apart. */
let momentPictures = 0;

/** Waits until the app has measured its pictures and rendered them again. */
export async function rendered() {
  for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
}

/** @param {HTMLElement} picture @param {string} kind */
function initialHeight(picture, kind) {
  if (kind === "store") {
    // The store leaves out a highlight's caption if there is no space for it.
    const rowHeight = picture.querySelector("[class*=store-callout]") ? 100 : 46;
    return Math.min(170 + rowHeight * picture.querySelectorAll("[data-row], .store-watch").length, 460);
  }
  if (kind === "cluster" && picture.querySelector("[data-member='3']")) return 380;
  return HEIGHTS[kind] ?? MIN_HEIGHT;
}

/** Returns how many pixels of content the picture's scroll containers hide. @param {HTMLElement} picture */
function hiddenHeight(picture) {
  const containers = [...picture.querySelectorAll("div, section")].filter(
    (element) => element.clientHeight > 1 && getComputedStyle(element).overflowY !== "visible",
  );
  return Math.max(0, ...containers.map((element) => element.scrollHeight - element.clientHeight));
}

/** Returns the new height. @param {HTMLElement} picture @param {string} kind @param {number} width */
export async function resize(picture, kind, width, minHeight = 0) {
  let height = Math.max(initialHeight(picture, kind), minHeight);
  width = Math.max(width, MIN_WIDTHS[kind] ?? 0);
  for (let attempts = 0; attempts < 3; attempts += 1) {
    picture.style.cssText = `position: fixed; inset: 0 auto auto 0; display: flex; border: 0; border-radius: 0; --smallest-page: 11px;
      padding: ${kind === "cluster" ? "6px 10px" : "6px 0 0"}; width: ${width}px; height: ${height}px;
      min-height: 0; max-height: none; visibility: visible`;
    await rendered();
    // A program is shown as an excerpt around its highlighted line.
    const hidden = kind === "program" ? 0 : hiddenHeight(picture);
    const limit = MAX_HEIGHTS[kind] ?? MAX_HEIGHT;
    if (hidden < 2 || height === limit) break;
    height = Math.min(height + hidden + 4, limit);
  }
  picture.querySelector(".program-head")?.setAttribute("style", "display: none");
  picture.querySelector(".log-picture")?.scrollTo({ left: 100_000 });
  const highlight = [...picture.querySelectorAll(":is(td, tr, .code-line)[data-spot]")].at(-1);
  highlight?.scrollIntoView({ block: "nearest", inline: "nearest" });
  return height;
}

/** Returns a class name that depends only on the declaration, so it is the same in every build. @param {string} declaration */
function className(declaration) {
  return `s${[...declaration].reduce((hash, character) => (hash * 31 + character.charCodeAt(0)) >>> 0, 0).toString(36)}`;
}

function finishAnimations() {
  for (const animation of document.getAnimations()) {
    // An animation that follows scrolling ends at a percentage, not at a time.
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
  }
}

/** Calls `read` with the page in each theme. @template T @param {() => T} read */
export function inBothThemes(read) {
  const { dataset } = document.documentElement;
  const original = dataset.theme;
  const [dark, light] = ["dark", "light"].map((theme) => {
    dataset.theme = theme;
    finishAnimations();
    return read();
  });
  dataset.theme = original;
  finishAnimations();
  return { dark, light };
}

/**
 * Converts a picture in both themes. The attributes hold the light colors, and classes switch themes.
 * @param {HTMLElement} picture @param {string} idPrefix @param {Picture["styles"]} styles Receives the classes.
 */
export function toThemedSvg(picture, idPrefix, styles, hasBackground = false) {
  const { dark, light } = inBothThemes(() =>
    toSvg(picture, { idPrefix, background: hasBackground ? getComputedStyle(picture).backgroundColor : undefined }),
  );
  const darkElements = dark.querySelectorAll("*");
  if (darkElements.length !== light.querySelectorAll("*").length)
    throw new Error("the picture has different shapes in the two themes");
  for (const [index, element] of light.querySelectorAll("*").entries()) {
    const declarations = ["fill", "stroke"].flatMap((name) => {
      const [lightColor, darkColor] = [element, darkElements[index]].map((source) => source.getAttribute(name));
      return lightColor === darkColor ? [] : [`${name}:${lightDark(lightColor, darkColor)}`];
    });
    const font = element.getAttribute("font-family");
    if (font) declarations.push(`font-family:var(${font.includes("monospace") ? "--font-mono" : "--font-sans"})`);
    element.removeAttribute("font-family");
    for (const declaration of declarations) {
      styles[className(declaration)] = declaration;
      element.classList.add(className(declaration));
    }
  }
  light.removeAttribute("font-family");
  return light;
}

/** Returns the picture's title and its own summary, for screen readers. @param {HTMLElement} picture */
export function describe(picture) {
  const title =
    picture.querySelector(":scope > h2")?.textContent ??
    (picture.querySelector("[aria-label]:is(section)") ?? picture).ariaLabel;
  const summary = picture.querySelector(
    "[data-testid=cluster-summary], [data-testid=store-sentence], .sequence h3",
  )?.textContent;
  return [title, summary].filter(Boolean).join(": ");
}

/**
 * @param {HTMLElement} element @param {string} kind
 * @param {string} id Unique among all pictures of the site.
 * @returns {Promise<Picture>}
 */
export async function capturePicture(element, kind, id) {
  /** @type {Picture} */
  const picture = {
    kind,
    wide: "",
    narrow: "",
    styles: {},
    showsFault: Boolean(element.querySelector(".learn-cut, .down, .learn-fault")),
  };
  for (const size of /** @type {const} */ (["wide", "narrow"])) {
    await resize(element, kind, WIDTHS[size]);
    const svg = toThemedSvg(element, `${id}-${size}-`, picture.styles);
    svg.classList.add(size);
    svg.setAttribute("role", "img");
    svg.setAttribute("aria-label", describe(element));
    picture[size] = svg.outerHTML;
  }
  element.removeAttribute("style");
  return picture;
}

/**
 * Converts the pictures of one moment of a saved page, in the light theme (ui-features/src/share/page.rs).
 * @param {HTMLElement} studio
 */
export async function captureMoment(studio) {
  const markup = [];
  await rendered();
  for (const picture of /** @type {HTMLElement[]} */ ([...studio.children])) {
    await resize(picture, picture.dataset.picture ?? "", WIDTHS.wide);
    const svg = inBothThemes(() => toSvg(picture, { idPrefix: `moment-${(momentPictures += 1)}-` })).light;
    svg.setAttribute("role", "img");
    svg.setAttribute("aria-label", describe(picture));
    markup.push(svg.outerHTML);
  }
  return markup.join("");
}

/** Converts everything that an iframe shows, so that a block can keep it. */
export function captureScreen() {
  const screen = /** @type {HTMLElement} */ (document.querySelector(".pictures-only, .learn"));
  /** @type {Picture["styles"]} */
  const styles = {};
  const svg = toThemedSvg(screen, `etcdscope-${Date.now()}-`, styles, true);
  svg.setAttribute("role", "img");
  svg.setAttribute("aria-label", describe(screen) || "etcdscope");
  return { svg: svg.outerHTML, styles };
}
