// Every size that people have: each panel is whole or one tap away, names never overlap, no control
// lies beyond an edge; panels are resized; words on the drawings stay free.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { launchWithFont, watchedPage } from "../browser.mjs";
import { Visitor } from "../visitor.mjs";

/** 1280×1024 at 400 %, phones, frames in articles, 1280×720 at 200 %, tablets, laptops, a wall. */
const SIZES = [
  [320, 256],
  [360, 640], [390, 844], [560, 315], [640, 360], [700, 400], [800, 450], [820, 1180], [1024, 768],
  [1280, 720], [1366, 768], [1440, 900], [1920, 1080], [2560, 1440],
];
/** The tab that shows each panel. */
const TABS = { Console: null, Cluster: "cluster", Log: "log", Storage: "storage", Time: "time" };

/** Runs in the page: what is wrong with what shows, in words. */
async function look() {
  const width = window.innerWidth;
  // Enlarged four times, a window has no room for a whole panel: one scrolls to it.
  const { scrollHeight } = document.documentElement;
  const [above, below] = window.innerHeight < scrollHeight ? [-scrollY, scrollHeight - scrollY] : [0, window.innerHeight];
  /** What can be seen of an element: its box, cut by the window and by all that clips it. */
  const seen = (element) => {
    const box = element.getBoundingClientRect();
    let [left, top, right, bottom] = [box.left, box.top, box.right, box.bottom];
    let scrolls = false;
    for (let it = element.parentElement; it; it = it.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(it);
      if (`${overflowX}${overflowY}`.includes("auto")) scrolls = true;
      if (overflowX === "visible" && overflowY === "visible") continue;
      const clip = it.getBoundingClientRect();
      [left, top] = [Math.max(left, clip.left), Math.max(top, clip.top)];
      [right, bottom] = [Math.min(right, clip.right), Math.min(bottom, clip.bottom)];
    }
    [left, top] = [Math.max(left, 0), Math.max(top, above)];
    [right, bottom] = [Math.min(right, width), Math.min(bottom, below)];
    const cut = box.width - (right - left) > 1 || box.height - (bottom - top) > 1;
    return { box, cut, scrolls, there: box.width > 0 && box.height > 0 };
  };
  const all = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
  const whole = (selector, least) => {
    const found = all(selector).map(seen).filter((it) => it.there);
    return found.length >= least && found.every((it) => !it.cut);
  };
  const high = (selector, least) => all(selector).some((it) => it.getBoundingClientRect().height >= least);
  const members = (await (await window.etcdscopeReady).state()).members.length;
  const panels = {
    Cluster: whole(".learn-member .learn-shape", members) && whole(".member-name", members),
    Log: whole(".log tbody th", members) && whole(".log .log-cell", members),
    Console: whole(".prompt textarea", 1) && high(".shell", 60),
    Storage: whole("#tab-storage[aria-selected=true]", 1) && high(".instrument", 100),
    // The timeline scrolls to its other lanes.
    Time: whole(".scrubber", 1) && all(".lane-name").filter((it) => !seen(it).cut).length >= 3,
  };
  const name = (it) => it.getAttribute("aria-label") || it.textContent.trim() || it.className;
  const beyond = all("button, select, input, a[href], [role=slider], [role=separator]")
    .filter((it) => !it.closest("[popover]:not(:popover-open), .unseen"))
    .map((it) => [name(it), seen(it)])
    .filter(([, it]) => it.there && it.cut && !it.scrolls)
    .map(([name]) => name);
  const names = all(".member-name").map((it) => it.getBoundingClientRect());
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const overlap = names.some((a, nth) => names.slice(nth + 1).some((b) => meet(a, b)));
  return { panels, beyond, overlap };
}

/** Each panel whole, or whole after a tap on its tab. */
async function judge(visitor, state) {
  const settled = () => visitor.page.evaluate(() =>
    new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  const wrong = [];
  const judged = async (where) => {
    await settled();
    const { panels, beyond, overlap } = await visitor.page.evaluate(look);
    if (beyond.length) wrong.push(`${where}: beyond an edge: ${beyond.join(", ")}`);
    if (overlap) wrong.push(`${where}: names overlap`);
    return panels;
  };
  for (const [panel, tab] of Object.entries(TABS)) {
    if ((await judged("at first"))[panel]) continue;
    if (tab) await visitor.showTab(tab);
    // In a frame of less than 450 px, a panel scrolls.
    if (!(await judged(panel))[panel] && visitor.page.viewportSize().height >= 450) wrong.push(`${panel} is not whole after a tap`);
  }
  await visitor.showTab("store");
  assert.deepEqual(wrong, [], state);
}

async function everySize(browser, base, sizes, query = "") {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query });
  const at = async (state) => {
    for (const [width, height] of sizes) {
      await visitor.page.setViewportSize({ width, height });
      await judge(visitor, `${width}×${height}, ${state}`);
    }
  };
  await visitor.pause();
  await at("at first");
  await visitor.exec("etcdctl put hello world");
  await visitor.exec("sim kill infra3");
  await visitor.advance(200);
  await at("used");
  await api(visitor.page).seek("back");
  await at("in the past");
  await visitor.leave();
}

/** Buttons that a tap would miss, for something lies over them. */
const covered = (visitor) => visitor.page.locator(".header button, .time-bar button").evaluateAll((all) =>
  all.filter((it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    return width && it.checkVisibility({ visibilityProperty: true }) && !it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }).map((it) => it.getAttribute("aria-label") ?? it.innerText));

/** The browser's own type size, as a visitor sets it: "Large" and "Very large". */
async function largeType(_, base) {
  for (const size of [20, 24]) {
    const browser = await launchWithFont(size);
    try {
      const visitor = await Visitor.open(browser, base, { mode: "workbench" });
      assert.ok(await visitor.page.evaluate((size) => matchMedia(`(width: ${innerWidth / size}em)`).matches, size));
      await visitor.pause();
      for (const [width, height] of [[390, 844], [1280, 720], [1440, 900], [1920, 1080]]) {
        await visitor.page.setViewportSize({ width, height });
        await judge(visitor, `${width}×${height}, type of ${size} px`);
        assert.deepEqual(await covered(visitor), [], `${width}×${height}, type of ${size} px`);
      }
      await visitor.leave();
    } finally {
      // A browser left open would keep the whole run from ending.
      await browser.close();
    }
  }
}

/** Twelve rows on a desktop, and the first command above its button on a telephone. */
async function terminal(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  for (const [width, height] of [[1366, 768], [1440, 900], [1920, 1080]]) {
    await visitor.page.setViewportSize({ width, height });
    const rows = () => visitor.page.locator(".shell").evaluate((it) =>
      it.clientHeight / parseFloat(getComputedStyle(it).lineHeight));
    await visitor.until(async () => (await rows()) >= 12, `${width}×${height}: too few rows`, 2_000);
  }
  for (const [width, height] of [[390, 844], [360, 640], [700, 400]]) {
    const phone = await Visitor.open(browser, base, { mode: "workbench", viewport: { width, height } });
    const room = await phone.page.locator(".shell").boundingBox();
    const line = await phone.page.locator(".first-line code").boundingBox();
    assert.ok(line.y >= room.y && line.y + line.height <= room.y + room.height,
      `${width}×${height}: the first command is cut off`);
    await phone.leave();
  }
  await visitor.leave();
}

/** Seams by pointer and keyboard; the layout is kept. */
async function seams(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const side = page.getByRole("separator", { name: "Console width" });
  const wide = async () => (await visitor.byTestId("stage").boundingBox())?.width;
  const first = await wide();
  await side.focus();
  await page.keyboard.press("ArrowLeft");
  await visitor.until(async () => (await wide()) > first + 10, "an arrow moves the seam");
  const box = await side.boundingBox();
  await page.mouse.move(box.x, box.y + 200);
  await page.mouse.down();
  await page.mouse.move(box.x - 150, box.y + 200, { steps: 4 });
  await page.mouse.up();
  await visitor.until(async () => (await wide()) > first + 120, "the seam follows the pointer");
  const moved = await wide();
  await page.reload();
  await visitor.settled();
  await visitor.until(async () => Math.abs((await wide()) - moved) < 2, "the next visit finds it where it was");
  await side.dblclick({ position: { x: 0, y: 80 } });
  await visitor.until(async () => Math.abs((await wide()) - first) < 2, "a double click resets it");
  await visitor.leave();
}

/** A member's menu stays in sight when the window gets another size: a telephone is turned. */
async function menu(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.memberMenuButton("infra3").click();
  const menu = page.getByRole("menu", { name: "infra3 actions" });
  for (const [width, height] of [[700, 400], [390, 844], [1440, 900]]) {
    await page.setViewportSize({ width, height });
    await visitor.until(async () => {
      const box = await menu.boundingBox();
      return box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height;
    }, `${width}×${height}: the menu is cut off`, 5_000);
  }
  await visitor.leave();
}

/** In an article the wheel scrolls the article, until the axis is taken in hand. */
async function wheel(browser, base) {
  const watched = await watchedPage(browser, base, { mode: "workbench" });
  await watched.page.route("**/article", (route) => route.fulfill({
    contentType: "text/html",
    body: `<body style="margin:0;height:4000px"><iframe src="${base}?view=time" width="1000" height="700"></iframe>`,
  }));
  await watched.page.goto(`${base}article`);
  const frame = watched.page.frameLocator("iframe");
  const lanes = frame.locator(".axis-layers");
  await lanes.waitFor();
  const box = await lanes.boundingBox();
  await watched.page.mouse.move(box.x + 200, box.y + 60);
  const scrolled = () => watched.page.evaluate(() => window.scrollY);
  await watched.page.mouse.wheel(0, 200);
  const end = Date.now() + 5_000;
  while (!(await scrolled())) assert.ok(Date.now() < end, "the article stands still");
  await watched.context.close();
}

/** Lines end before words, and words stay apart. */
async function words(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", viewport: { width: 1280, height: 720 } });
  const { page } = visitor;
  await visitor.pause();
  await visitor.showTab("time");
  await visitor.exec("etcdctl lease grant 10");
  await visitor.exec("sim kill infra3");
  await visitor.advance(300);
  await page.locator(".timeline .lane-name", { hasText: "Faults" }).waitFor({ timeout: 5_000 });
  const struck = () => page.locator(".timeline").evaluate((axis) => {
    const texts = [...axis.querySelectorAll(".plan text")].map((it) => it.getBoundingClientRect());
    const lines = [...axis.querySelectorAll(".lease-line")].map((it) => it.getBoundingClientRect());
    const through = (text, line) => line.left < text.right - 2 && line.right > text.left + 2 &&
      line.top > text.top + 2 && line.bottom < text.bottom - 2;
    return [texts.length, texts.some((text) => lines.some((line) => through(text, line)))];
  });
  // Near the end of the axis the playhead leaves no room for the words, until the axis grows.
  await visitor.until(async () => {
    if ((await struck())[0] > 0) return true;
    await visitor.advance(100);
    await visitor.keepDrawing(50);
    return (await struck())[0] > 0;
  }, "the lease's end is told");
  assert.equal((await struck())[1], false, "a line runs through the words");
  await visitor.leave();
}

/** Runs in the page: how many messages' labels show, and what they are printed over. */
function printed(scene) {
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom;
  const on = (text, disc) => {
    const [x, y] = [(disc.left + disc.right) / 2, (disc.top + disc.bottom) / 2];
    const [dx, dy] = [
      Math.max(text.left - x, 0, x - text.right), Math.max(text.top + 2 - y, 0, y - text.bottom + 2),
    ];
    return Math.hypot(dx, dy) < disc.width / 2;
  };
  const boxes = (selector) => [...scene.querySelectorAll(selector)]
    .filter((it) => getComputedStyle(it).visibility === "visible")
    .map((it) => [it.textContent || it.getAttribute("aria-label"), it.getBoundingClientRect()]);
  const labels = boxes(".message-label");
  const found = (selector, over) => boxes(selector).flatMap(([name, box]) => labels
    .filter(([, text]) => text !== box && over(text, box)).map(([label]) => `${label} over ${name}`));
  return [labels.length, [
    ...found(".learn-below text", meet), ...found(".learn-member .learn-shape", on), ...found(".glyph[data-lost]", meet),
  ]];
}

/** A message's label keeps off members, their labels and lost messages on its whole way. */
async function labels(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.pause();
  const position = async () => (await api(page).position()).end;
  const start = await position();
  await visitor.exec("etcdctl put hello world");
  const put = await position();
  // Whoever leads dies: the others ask each other and it for their votes.
  await visitor.exec(`sim kill ${(await visitor.health("leader")).match(/infra\d/)[0]}`);
  await visitor.advance(3_000);
  const term = async () => (await api(page).state()).term;
  const seek = (at) => api(page).seek(at);
  let [before, votes] = [put, await position()];
  const next = await term();
  while (votes - before > 1_000) {
    const middle = Math.floor((before + votes) / 2);
    await seek(middle);
    if ((await term()) < next) before = middle;
    else votes = middle;
  }
  const moments = [];
  for (let at = start; at < put; at += 1_000) moments.push(at);
  for (let at = votes - 12_000; at < votes + 8_000; at += 1_000) moments.push(at);
  for (const [width, height] of [[1440, 900], [1024, 768], [390, 844]]) {
    await page.setViewportSize({ width, height });
    if (width < 720) await page.locator(".time-bar").getByText("Cluster", { exact: true }).click();
    let seen = 0;
    for (const at of moments) {
      await seek(at);
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      const [count, found] = await page.locator(".scene").evaluate(printed);
      seen += count;
      assert.deepEqual(found, [], `${width}×${height} at ${at} µs`);
    }
    assert.ok(seen > 3, `${width}×${height}: ${seen} labels were seen`);
  }
  await visitor.leave();
}

/** Runs in the page: texts of the cluster that lie over each other or over a member, or are cut off. */
function crowded() {
  const panel = document.querySelector(".scene").getBoundingClientRect();
  const all = (selector) => [...document.querySelectorAll(`.scene ${selector}`)]
    .filter((it) => it.checkVisibility({ visibilityProperty: true })).map((it) => [it.textContent.trim(), it.getBoundingClientRect()]);
  // Letters are lower than their boxes.
  const meet = (a, b) => a.left + 2 < b.right && b.left + 2 < a.right && a.top + 4 < b.bottom && b.top + 4 < a.bottom;
  const texts = [".learn-below text", ".message-label"].flatMap(all);
  const members = all(".learn-member .learn-shape").map(([, it]) => ["a member", it]);
  const over = texts.flatMap(([name, a], nth) => [...texts.slice(nth + 1), ...members]
    .filter(([, b]) => meet(a, b)).map(([other]) => `${name} over ${other}`));
  const cut = texts.filter(([, it]) => it.left < panel.left - 1 || it.right > panel.right + 1);
  return [...over, ...cut.map(([name]) => `${name} is cut`)];
}

/** Five and seven members in two parts, who ask each other for votes: all that is said stands apart. */
async function apart(browser, base) {
  for (const [members, parts] of [
    [5, "infra1 infra2 / infra3 infra4 infra5"], [7, "infra1 infra2 infra3 / infra4 infra5 infra6 infra7"],
  ]) {
    const visitor = await Visitor.open(browser, base, { mode: "workbench", query: `&members=${members}` });
    await visitor.pause();
    await visitor.exec(`sim partition ${parts}`);
    for (let nth = 0; nth < 4; nth += 1) {
      await visitor.advance(700);
      for (const [width, height] of [[1440, 900], [1920, 1080], [1024, 768], [390, 844]]) {
        await visitor.page.setViewportSize({ width, height });
        let found;
        await visitor.until(async () => !(found = await visitor.page.evaluate(crowded)).length,
          () => `${members} members, ${width}×${height}: ${found.join("; ")}`, 2_000);
      }
    }
    await visitor.leave();
  }
}

/** A role that is too long for a small member is left out, and stays in its accessible name. */
async function roles(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", viewport: { width: 360, height: 640 } });
  await visitor.exec("sim isolate infra3");
  await visitor.page.getByRole("button", { name: /^infra3, no leader/ }).waitFor();
  const spilled = await visitor.page.locator(".scene .learn-role").evaluateAll((roles) => roles
    .filter((role) => role.getBBox().width > role.parentElement.querySelector(".learn-shape").getBBox().width)
    .map((role) => role.textContent));
  assert.deepEqual(spilled, []);
  await visitor.leave();
}

/** "now" stands where now is, also in a link that opens in the past. */
async function now(browser, base) {
  const sender = await Visitor.open(browser, base, { mode: "workbench" });
  await sender.pause();
  await sender.exec("etcdctl put hello world");
  await sender.advance(20_000);
  await api(sender.page).seek(2_000_000);
  const link = await api(sender.page).link();
  await sender.leave();
  const watched = await watchedPage(browser, base, { mode: "workbench" });
  const visitor = new Visitor(watched, "en", base);
  await watched.page.goto(link);
  await watched.page.getByRole("log").getByText("hello").first().waitFor();
  await visitor.showTab("time");
  const label = visitor.page.locator(".now span");
  await label.waitFor();
  const away = async () => {
    const [axis, text] = [await visitor.page.locator(".axis-body").boundingBox(), await label.boundingBox()];
    return text.x - axis.x > 60;
  };
  await visitor.until(away, "\"now\" is drawn over the axis' start", 5_000);
  await visitor.leave();
}

/** The moment of "now" stands on no label of the axis, wherever now is. */
async function nowAlone(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.pause();
  await visitor.showTab("time");
  await visitor.advance(520_000);
  const over = () => page.locator(".timeline").evaluate((axis) => {
    const now = axis.querySelector(".now span");
    if (!now || getComputedStyle(now).visibility === "hidden") return [false, []];
    const own = now.getBoundingClientRect();
    const labels = [...axis.querySelectorAll(".ruler text")];
    const meets = (it) => it.left < own.right && own.left < it.right;
    return [true, labels.filter((it) => meets(it.getBoundingClientRect())).map((it) => it.textContent)];
  });
  let seen = 0;
  for (let step = 0; step < 24; step += 1) {
    await api(page).seek();
    await visitor.advance(1_307);
    const { end } = await api(page).position();
    for (const back of [4_000_000, 15_000_000, 60_000_000]) {
      await api(page).seek(end - back);
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      const [shows, labels] = await over();
      seen += shows;
      assert.deepEqual(labels, [], `now is ${end} µs, seen from ${back} µs before`);
    }
  }
  assert.ok(seen > 10, `"now" was seen ${seen} times`);
  await visitor.leave();
}

export const visits = [
  ["sizes: a frame, a phone, a tablet and a laptop", (b, u) => everySize(b, u, [[560, 315], [360, 640], [820, 1180], [1280, 720]]), { full: true }],
  ["sizes: phones and frames", (b, u) => everySize(b, u, SIZES.filter(([width]) => width < 820)), { matrix: true }],
  ["sizes: tablets, laptops, walls", (b, u) => everySize(b, u, SIZES.filter(([width]) => width >= 820)), { matrix: true }],
  ["sizes: five members", (b, u) => everySize(b, u, [[390, 844], [1366, 768]], "&members=5"), { full: true }],
  ["sizes: a larger type", largeType, { full: true }],
  ["sizes: the terminal's rows and its first command", terminal, { full: true }],
  ["sizes: seams", seams],
  ["sizes: a menu in a window that turns", menu, { full: true }],
  ["sizes: the article keeps its wheel", wheel, { full: true }],
  ["sizes: no line through words, no fault left out", words, { full: true }],
  ["sizes: messages' labels keep off members'", labels, { full: true }],
  ["sizes: five and seven members in two parts", apart, { full: true }],
  ["sizes: the longest role on a telephone", roles, { full: true }],
  ["sizes: \"now\" in a link from the past", now, { full: true }],
  ["sizes: \"now\" on no label of the axis", nowAlone, { full: true }],
];
