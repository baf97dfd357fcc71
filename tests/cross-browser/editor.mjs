// The code editor, which lives in a shadow root. Browsers differ in their selection and focus there.

import assert from "node:assert/strict";

const text = () =>
  document.getElementById("program-text").shadowRoot.querySelector(".cm-content").cmTile.root.view.state.doc.toString();
const has = (selector) => Boolean(document.getElementById("program-text")?.shadowRoot?.querySelector(selector));
const selection = () => {
  const { state } = document.getElementById("program-text").shadowRoot.querySelector(".cm-content").cmTile.root.view;
  return state.sliceDoc(state.selection.main.from, state.selection.main.to);
};

async function editing(page, base) {
  await page.go(`${base}?mode=playground&scene=go-tutorial&lang=zh`);
  await page.until(has, ".cm-content");
  const original = await page.run(text);
  await page.click("#program-text");
  await page.insert("你");
  await page.until(`() => (${text})().includes("你")`);
  await page.press("Control+z");
  await page.until(`() => !(${text})().includes("你")`);
  assert.equal(await page.run(text), original);

  await page.press("Control+f");
  await page.until(has, ".cm-search input:focus");
  await page.type("WithLease\n");
  assert.equal(await page.until(selection), "WithLease");
  await page.press("Escape");
  await page.until(has, ".cm-content:focus");

  await page.press("Escape");
  await page.press("Tab");
  await page.until(() => document.activeElement.id !== "program-text");
  assert.equal(await page.run(text), original);
}

export const editorVisits = [["editor: Chinese, undo, search and leaving by keyboard", editing]];
