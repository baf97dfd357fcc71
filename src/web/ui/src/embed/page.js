// Fits embeds into the author's page: their options, theme and styles, and the iframes of lessons and figures.

import { COLOR_SCHEMES } from "../picture/color-scheme.js";
import { stringsOf } from "./strings.js";

/** @typedef {import("./etcd-scope.js").Block} Block */

const LESSON_HEIGHT = "clamp(610px, 100svh, 720px)";
/** Matches the blocks that name something which only a panel of the app can open. */
export const OPENS_IN_PANEL = "[lesson], [article], [error], [task], [mode]";

/** The kit's copy of this script sets the attribute (scripts/assembler/kit.mjs). */
const IS_KIT = document.currentScript?.dataset.kit !== undefined;

export const sheet = new CSSStyleSheet();
// `:not(#_)` outranks the site's own rules for code blocks.
sheet.replaceSync(`
  .etcdscope-output:not(#_) {
    all: revert; margin: 8px 0 0; padding: 6px 12px 8px; overflow-x: auto; border-left: 3px solid token(--color-accent); border-radius: 0 token(--radius-control) token(--radius-control) 0;
    background: color-mix(in srgb, token(--color-accent) 8%, transparent); font: clamp(13px, 0.85em, 16px)/1.5 ui-monospace, Menlo, Consolas, monospace; white-space: pre-wrap; overflow-wrap: anywhere;
    &[data-table] { white-space: pre; }
    &::before { display: block; content: attr(data-label); font: 600 12px/1.7 system-ui, sans-serif; }
    &:empty::after { content: attr(data-empty); font-style: italic; }
    & b { display: block; font-weight: 400; opacity: 0.75; }
    & b[data-empty]::after { display: block; content: attr(data-empty); font-style: italic; }
    & i { font: italic 600 13px/1.8 system-ui, sans-serif; }
    & .etcdscope-error { color: color-mix(in srgb, red 55%, currentColor); }
    &[role=log] { border-left-style: dashed; }
  }
  .etcdscope-controls[data-waiting]:not(#_)::after { content: attr(data-waiting); font: 13px system-ui, sans-serif; }
  [data-etcdscope-hidden] { width: 0 !important; height: 0 !important; min-height: 0 !important; padding: 0 !important; overflow: hidden; vertical-align: top; }
  [data-etcdscope-hidden=inline] { display: inline-block !important; }
  td:has(+ td [data-etcdscope-hidden]) { display: none !important; }
  [data-etcdscope-replaced]:not(#_) { display: none; }
  [data-etcdscope-replaced] + .etcdscope-output:not(#_) { margin-bottom: 1.2em; }
  .etcdscope-note button:not(#_) { display: block; margin-top: 6px; }
  etcd-scope > :is(.etcdscope-note, .etcdscope-lease, [role=alert]):not(#_) { margin: 8px 0 0; font: 14px/1.4 system-ui, sans-serif; overflow-wrap: anywhere; }
  etcd-scope > :is([role=status], [role=alert], [role=note]) { padding-left: 12px; border-left: 3px solid token(--color-caution); }
  etcd-scope > [role=note] { border-left-color: token(--color-accent); }
  .etcdscope-lease { display: grid; grid-template-columns: 1fr auto; align-items: center; gap: 2px 12px; font-variant-numeric: tabular-nums; }
  .etcdscope-lease progress { all: revert; grid-area: 2 / 1; width: 100%; accent-color: token(--color-lease); }
  .etcdscope-lease button:not(#_) { grid-area: 1 / 2 / 3; min-width: 104px; }
  etcd-scope > .view[data-etcdscope-theme=dark] { ${COLOR_SCHEMES.dark} }
  etcd-scope > .view { ${COLOR_SCHEMES.light} --font-sans: system-ui, sans-serif; --font-mono: ui-monospace, Menlo, Consolas, monospace; margin-top: 8px; overflow: hidden; }
  etcd-scope > .view > svg:not(#_) { display: block; width: 100%; height: 100%; font: 14px var(--font-sans); letter-spacing: 0; }
  etcd-scope > iframe { display: block; width: 100%; }
  etcd-scope > .view, etcd-scope > iframe, iframe[title=etcdscope] { box-sizing: border-box; border: 1px solid #8886; border-radius: token(--radius-control); }
  @media print {
    etcd-scope > :is(.view:empty, .etcdscope-lease), html > iframe[title=etcdscope] { display: none; }
  }`);
document.adoptedStyleSheets.push(sheet);

/** @template {keyof HTMLElementTagNameMap} Tag @param {Tag} tag @param {Partial<HTMLElementTagNameMap[Tag]>} properties @returns {HTMLElementTagNameMap[Tag]} */
export const create = (tag, properties = {}) => Object.assign(document.createElement(tag), properties);

export const allBlocks = () => /** @type {Block[]} */ ([...document.querySelectorAll("etcd-scope")]);

/** @param {HTMLIFrameElement | null} iframe @param {object} message */
export const postTo = (iframe, message) => iframe?.contentWindow?.postMessage({ etcdscope: 1, ...message }, "*");

/** Sites mark their theme in many ways, but light text always means a dark one. @param {Element} element */
function siteTheme(element) {
  const pen = /** @type {CanvasRenderingContext2D} */ (create("canvas", { width: 1, height: 1 }).getContext("2d"));
  pen.fillStyle = getComputedStyle(element).color;
  pen.fillRect(0, 0, 1, 1);
  return pen.getImageData(0, 0, 1, 1).data[1] > 127 ? "dark" : "light";
}

/** Returns a block's attributes as the app's URL parameters. The script's URL has the defaults for code blocks. @param {Block} block */
export function optionsOf(block) {
  /** @type {Record<string, string>} */
  const options = {
    theme: siteTheme(block),
    lang: block.isChinese ? "zh" : "en",
    ...(block.code && Object.fromEntries(new URL(block.scriptUrl).searchParams)),
    ...Object.fromEntries([...block.attributes].map(({ name, value }) => [name, value])),
  };
  // These commands run with their block.
  if (block.code && block.hasAttribute("run")) delete options.run;
  // In a URL, `cluster` means the picture with every message, and the logs.
  if (!block.matches(OPENS_IN_PANEL)) options.view = options.view === "cluster" ? "members" : (options.view ?? "none");
  return options;
}

/** From a disk and without an origin, browsers fetch no wasm module. @param {Block} block */
const needsSingleFile = (block) => block.scriptUrl.startsWith("file:") || window.origin === "null";

/** Returns an error if the site has the kit, and the block needs more. @param {Block} block */
export function findKitProblem(block) {
  if (!IS_KIT) return undefined;
  const [strings, { view }] = [stringsOf(block), optionsOf(block)];
  const screen = block.getAttributeNames().find((name) => OPENS_IN_PANEL.includes(`[${name}]`));
  const panel = /^(none|store|members|both)$/.test(view) ? undefined : `view=${view}`;
  const use = needsSingleFile(block) ? strings.offline : screen ? `${screen}=${block.getAttribute(screen)}` : panel;
  return use && strings.needsFullPackage(use);
}

/** Call this before the iframe is inserted. `parameters` override the block's options. @param {HTMLIFrameElement} iframe @param {Block} block @param {Record<string, string>} parameters */
export function loadApp(iframe, block, parameters) {
  const url = new URL(IS_KIT ? "block.html" : needsSingleFile(block) ? "etcdscope.html" : ".", block.scriptUrl);
  url.search = new URLSearchParams({ ...optionsOf(block), ...parameters }).toString();
  // Some servers drop the query when they redirect to remove `.html`. choice.js restores it from the name.
  iframe.name = `etcdscope${url.search}`;
  iframe.src = url.href;
}

/** Calls `listener` whenever the site's theme may have changed. @param {() => void} listener */
export function onThemeChange(listener) {
  const observer = new MutationObserver(listener);
  for (const element of [document.documentElement, document.body]) observer.observe(element, { attributes: true });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", listener);
  addEventListener("transitionend", ({ propertyName }) => propertyName === "color" && listener());
  document.head.addEventListener("load", listener, true);
}

/** @param {Block} block */
export function applyTheme(block) {
  const { theme } = optionsOf(block);
  postTo(block.querySelector("iframe"), { type: "theme", theme });
  const view = block.querySelector(":scope > .view");
  if (view instanceof HTMLElement) view.dataset.etcdscopeTheme = theme;
}

/** If the site forbids a figure's inline script, gives the figure our own copy of it. @param {Document} figure @param {Block} block */
function startBlockedFigure(figure, block) {
  if (!figure.querySelector("main:not(.animated) + script")) return;
  const script = figure.head.appendChild(figure.createElement("script"));
  script.onload = () => applyTheme(block);
  script.src = new URL("./figure.js", block.scriptUrl).href;
}

/** Fills an element with an exported figure, or with a whole lesson that has its own cluster. @param {Block} block */
export function embed(block) {
  const [figure, height, strings] = [block.getAttribute("figure"), block.getAttribute("height"), stringsOf(block)];
  const problem = figure ? undefined : findKitProblem(block);
  block.box?.setAttribute("data-etcdscope-replaced", "");
  if (problem) return block.fail(problem);
  const iframe = create("iframe", {
    loading: "lazy",
    title: figure ? strings.figure : strings.lesson,
    allow: "clipboard-write",
  });
  iframe.style.height = height ? `${height}px` : figure ? "400px" : LESSON_HEIGHT;
  if (figure) {
    const [url, { protocol, host }] = [new URL(figure, document.baseURI), location];
    if (url.protocol !== protocol || url.host !== host)
      return block.fail(`etcdscope: the figure ${figure} must be on this site`);
    if (!height)
      addEventListener(
        "message",
        ({ source, data }) => source === iframe.contentWindow && (iframe.style.height = `${data.height + 2}px`),
      );
  }
  if (figure) iframe.src = figure;
  else loadApp(iframe, block, { mode: block.getAttribute("mode") ?? "learn", lazy: "" });
  iframe.onload = () => {
    applyTheme(block);
    if (!figure || !iframe.contentDocument) return;
    if (iframe.contentDocument.title.endsWith("etcdscope")) return startBlockedFigure(iframe.contentDocument, block);
    // On a site under a sub-path, `/figure.html` may mean the directory that has our own.
    const beside = new URL(`..${figure}`, block.scriptUrl);
    if (figure.startsWith("/") && beside.origin === location.origin && iframe.src !== beside.href) {
      iframe.src = beside.href;
      return;
    }
    iframe.remove();
    block.fail(`etcdscope: there is no figure at ${new URL(figure, document.baseURI)}`);
  };
  block.replaceChildren(iframe);
}
