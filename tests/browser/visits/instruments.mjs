// Each picture, used by the keyboard alone; a request, which lights a field in all its forms.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

/** What each instrument has for the keyboard, and what Enter does there. */
const USES = {
  store: [".store-body", (visitor) => visitor.byTestId("selection").waitFor()],
  log: [".log-cell", (visitor) => visitor.page.locator('.log-cell[aria-pressed="true"]').first().waitFor()],
  heap: [".pile button", (visitor) => visitor.page.getByRole("region", { name: "Lease A" }).waitFor()],
  storage: ["[data-testid=storage] td button", (visitor) => visitor.byTestId("bucket-value").waitFor()],
  checks: [".operations button", (visitor) => visitor.page.locator('.operations button[aria-pressed="true"]').waitFor()],
};

/** Presses keys in turn until what has the focus matches. */
async function press(visitor, keys, selector) {
  const here = () => visitor.page.evaluate(
    (selector) => document.activeElement.matches(selector), selector);
  for (let presses = 0; !(await here()); presses += 1) {
    assert.ok(presses < 80, `${keys} never come to ${selector}`);
    await visitor.page.keyboard.press(keys[presses % keys.length]);
  }
}

async function keys(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.type("etcdctl lease grant 600");
  await visitor.exec("etcdctl watch hello --rev=1", { shell: "near" });
  await visitor.type("etcdctl put hello world --lease=$LEASE");
  await visitor.page.getByRole("log").getByText("PUT", { exact: true }).waitFor();
  await visitor.pause();
  for (const [name, [selector, done]] of Object.entries(USES)) {
    await press(visitor, ["F6"], ".picture-choice [role=tab]");
    await press(visitor, ["ArrowRight"], `#tab-${name}`);
    const shown = visitor.page.locator("[data-place=picture]");
    await shown.locator(selector).first().waitFor();
    await visitor.page.keyboard.press("F6");
    // Lists need one arrow themselves, fields the other.
    await press(visitor, ["ArrowDown", "ArrowRight"], selector);
    await visitor.page.keyboard.press("Enter");
    await done(visitor);
  }
  await visitor.leave();
}

async function field(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.type("etcdctl lease grant 600");
  await visitor.types("etcdctl put hello world --lease=$LEASE", "OK");
  await visitor.showRequest();
  await visitor.byTestId("tongue-go").locator('[data-field="lease"]').first().hover();
  for (const form of ["etcdctl", "go", "grpc", "stored"]) {
    const lit = visitor.byTestId(`tongue-${form}`).locator('[data-lit="true"]').first();
    assert.match(await lit.innerText(), /lease/i, form);
  }
  await visitor.byTestId("tongue-etcdctl").locator('[data-field="key"]').hover();
  const lit = await visitor.page.locator('.tongue [data-lit="true"]').allInnerTexts();
  assert.ok(lit.length >= 4 && lit.every((it) => /hello|aGVsbG8/.test(it)), lit.join());
  await visitor.leave();
}

export const visits = [
  ["instruments: each by the keyboard alone", keys],
  ["request: a field lights in every form", field, { full: true }],
];
