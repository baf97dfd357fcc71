// The QR code of a share link.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

async function qrCode(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put price 11", "OK");
  await visitor.button("Share").click();
  await visitor.button("QR code").click();
  const code = visitor.page.getByRole("img", { name: "QR code" });
  await code.waitFor();
  const box = await code.boundingBox();
  assert.ok(box.width > 300 && Math.abs(box.width - box.height) < 1, JSON.stringify(box));
  await visitor.leave();
}

export const visits = [["share: the link has a QR code that a class can scan", qrCode]];
