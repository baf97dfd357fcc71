// Renders the preview images that chat apps and social sites show for a link.

import { readFileSync } from "node:fs";

const CARD_SIZE = { width: 1200, height: 630 };

/** Runs in the browser. Shrinks the title until it fits without breaking a word. @param {HTMLElement} column */
function fitTitle(column) {
  // Chinese has no spaces, so mark the places between words where a line may break.
  const title = column.querySelector("h1:lang(zh)");
  const words = [...new Intl.Segmenter("zh", { granularity: "word" }).segment(title?.textContent ?? "")];
  title?.replaceChildren(
    words
      .map(({ segment, isWordLike }, index) => (isWordLike && words[index - 1]?.isWordLike ? "\u200b" : "") + segment)
      .join(""),
  );
  for (let size = 60; size >= 20; size -= 2) {
    column.style.setProperty("--title-size", `${size}px`);
    if (column.scrollHeight <= column.clientHeight && column.scrollWidth <= column.clientWidth) return;
  }
}

/**
 * @typedef {object} Card All fields are HTML.
 * @property {string} brand
 * @property {string} heading The `<h1>` element.
 * @property {string} label
 * @property {string} panel The picture or text next to the title.
 */

/**
 * Returns a function that renders one card as a PNG file.
 * @param {import("playwright-core").Page} page A blank page. @param {string} language @param {string} siteCss
 */
export async function cardRenderer(page, language, siteCss) {
  await page.setViewportSize(CARD_SIZE);
  const css = siteCss + readFileSync(new URL("card.css", import.meta.url), "utf8");
  await page.setContent(
    `<!doctype html><html lang="${language}" data-theme="light"><style>${css}</style><body></body></html>`,
  );
  await page.$eval("html", (root) => Promise.all([...root.ownerDocument.fonts].map((font) => font.load())));
  /** @param {Card} card @param {string} path */
  return async ({ brand, heading, label, panel }, path) => {
    const html = `<div class="text"><div class="brand">${brand}</div>${heading}<p class="label">${label}</p></div><figure>${panel}</figure>`;
    await page.$eval("body", (body, content) => void (body.innerHTML = content), html);
    await page.$eval(".text", fitTitle);
    await page.screenshot({ path });
  };
}
