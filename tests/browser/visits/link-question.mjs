// The teacher's question that goes with a share link, and the link's QR code.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

/** Shows the page to a room. */
async function show(visitor) {
  await visitor.button("Menu").click();
  await visitor.page.getByRole("menuitem", { name: /^Present/ }).click();
  await visitor.page.locator("[data-presenting=true] .learn").first().waitFor();
}

async function question(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put price 11", "OK");
  await visitor.button("Share").click();
  const asks = visitor.page.getByLabel("Your question");
  const field = visitor.page.getByLabel("Link", { exact: true });
  const before = await field.inputValue();
  await asks.fill("Which entry was lost?");
  await asks.press("Tab");
  await visitor.until(async () => (await field.inputValue()) !== before, "the link is the same");
  const link = await field.inputValue();
  await visitor.button("QR code").click();
  const code = visitor.page.getByRole("img", { name: "QR code" });
  await code.waitFor();
  const box = await code.boundingBox();
  assert.ok(box.width > 300 && Math.abs(box.width - box.height) < 1, JSON.stringify(box));
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench", link });
  await other.page.getByText("Which entry was lost?").waitFor();
  await other.leave();
}

/** The author's own link asks its question too, and a class reads of no visit but this one. */
async function own(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", permissions: ["clipboard-read", "clipboard-write"] });
  await visitor.types("etcdctl put price 11", "OK");
  await visitor.button("Share").click();
  const asks = visitor.page.getByLabel("Your question");
  await asks.fill("Which entry was lost?");
  const panel = visitor.page.locator("#share");
  await visitor.until(async () => !/copied/i.test(await panel.innerText()), "the dialog still says Copied after the question was edited");
  await panel.getByRole("button", { name: "Copy link" }).click();
  await panel.getByText(/copied/i).first().waitFor();
  await visitor.page.reload();
  await visitor.settled();
  await visitor.page.locator(".notice-bar .asked").getByText("Which entry was lost?").waitFor();
  await show(visitor);
  await visitor.page.waitForURL(/mode=playground/);
  await visitor.keepDrawing(500);
  assert.ok(await visitor.page.locator(".notice-bar .asked").isVisible());
  await visitor.leave();
}

export const visits = [
  ["link question: the author's own link shows it, also in presentation mode", own, { full: true }],
  ["link question: it goes with the link and its QR code", question],
];
