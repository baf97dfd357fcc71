// The cluster diagram is legible with one to seven members, in the Learn view and in the Workbench.

import assert from "node:assert/strict";

import { api, apiReady } from "../api.mjs";
import { LAPTOP, PHONE } from "../lessons.mjs";

/** Runs in the page. Lists the parts of the diagram that overlap, are clipped or are too small. */
export function findLayoutProblems(svg) {
  const panel = svg.getBoundingClientRect();
  const find = (selector) =>
    [...svg.querySelectorAll(selector)].map((element) => ({
      name: element.textContent || element.parentElement.textContent,
      box: element.getBoundingClientRect(),
    }));
  const center = (box) => [box.x + box.width / 2, box.y + box.height / 2];
  const distance = ([x, y], box) =>
    Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
  // A text's box is taller than its letters.
  const intersect = (a, b) =>
    a.left + 1 < b.right && b.left + 1 < a.right && a.top + 4 < b.bottom && b.top + 4 < a.bottom;
  const members = find(".learn-member .learn-shape");
  const outside = find(".learn-below text");
  const labels = [...outside, ...find(".learn-member text")];
  const problems = [];
  for (const [index, { name, box }] of members.entries()) {
    const [x, y] = center(box);
    for (const other of members.slice(index + 1)) {
      const [otherX, otherY] = center(other.box);
      if (Math.hypot(x - otherX, y - otherY) < (box.width + other.box.width) / 2)
        problems.push(`${name} overlaps ${other.name}`);
    }
    for (const label of outside)
      if (distance([x, y], label.box) < box.width / 2 - 2) problems.push(`${label.name} overlaps ${name}`);
  }
  for (const [index, { name, box }] of labels.entries()) {
    for (const other of labels.slice(index + 1))
      if (intersect(box, other.box)) problems.push(`${name} overlaps ${other.name}`);
    if (box.height < 10) problems.push(`${name} is too small`);
  }
  for (const line of svg.querySelectorAll(".learn-wire, .client-thread")) {
    const at = (step) =>
      line.getPointAtLength((line.getTotalLength() * step) / 100).matrixTransform(line.getScreenCTM());
    const points = Array.from({ length: 101 }, (_, step) => [at(step).x, at(step).y]);
    const isInside = (box, [x, y]) => Math.hypot(x - center(box)[0], y - center(box)[1]) < box.width / 2 - 2;
    for (const { name, box } of members) {
      const isEnd = isInside(box, points[0]) || isInside(box, points[100]);
      if (!isEnd && points.some((point) => isInside(box, point))) problems.push(`a line crosses ${name}`);
    }
    for (const { name, box } of find(".learn-below text"))
      if (points.some((point) => distance(point, box) === 0)) problems.push(`a line crosses ${name}`);
  }
  for (const { name, box } of [...members, ...labels]) {
    const overhang = Math.max(
      panel.left - box.left,
      box.right - panel.right,
      panel.top - box.top,
      box.bottom - panel.bottom,
    );
    if (overhang > 2) problems.push(`${name} is clipped`);
  }
  return { count: members.length, problems };
}

async function checkClusterSizes(browser, base, mode, sizes) {
  const context = await browser.newContext();
  const page = await context.newPage();
  const found = [];
  for (const members of sizes) {
    await page.goto(`${base}?mode=${mode}&members=${members}`);
    const svg = page.locator(".learn-cluster > div > svg");
    await svg.locator(`[data-member="${members - 1}"]`).waitFor();
    await apiReady(page);
    await api(page).exec("etcdctl put color blue");
    for (const viewport of [LAPTOP, PHONE, { width: 1920, height: 1080 }]) {
      await page.setViewportSize(viewport);
      if (viewport === PHONE) await page.locator("#tab-cluster").click();
      // The diagram is measured in one frame and redrawn in a later one.
      for (let frame = 0; frame < 6; frame += 1) await page.evaluate(() => new Promise(requestAnimationFrame));
      const { count, problems } = await svg.evaluate(findLayoutProblems);
      assert.equal(count, members);
      found.push(...problems.map((problem) => `${members} members, ${viewport.width} px: ${problem}`));
    }
  }
  await context.close();
  assert.deepEqual(found, []);
}

export const visits = ["playground", "workbench"].flatMap((mode) => [
  [`diagram: 7 members fit in the ${mode}`, (browser, base) => checkClusterSizes(browser, base, mode, [7])],
  [
    `diagram: 1 to 6 members fit in the ${mode}`,
    (browser, base) => checkClusterSizes(browser, base, mode, [1, 2, 3, 4, 5, 6]),
    { full: true },
  ],
]);
