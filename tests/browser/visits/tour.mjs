// The tour: its first screen, its animations, and going through it by keyboard, screen reader and phone.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { violations } from "../axe.mjs";
import { Learner } from "../learn.mjs";
import { illegibleText } from "../legibility.mjs";

/** What is on the screen, counted in the page. */
function census() {
  const isSeen = (element) => {
    const { width, height } = element.getBoundingClientRect();
    return (
      width > 2 && height > 2 && element.checkVisibility({ visibilityProperty: true }) && !element.closest(".unseen")
    );
  };
  const selector = "button, a[href], input, select, textarea, summary, [role=button], [role=slider], [tabindex='0']";
  const controls = [...document.querySelectorAll(selector)].filter(isSeen);
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [document.getElementById("command").placeholder];
  while (walker.nextNode()) {
    if (isSeen(walker.currentNode.parentElement)) texts.push(walker.currentNode.data);
  }
  return { controls: controls.length, words: texts.join(" ").match(/[\w’-]+/g).length };
}

async function firstScreen(browser, base) {
  const learner = await Learner.open(browser, base);
  const { controls, words } = await learner.page.evaluate(census);
  assert.ok(controls >= 7 && controls <= 12, `${controls} controls`);
  assert.ok(words >= 40 && words <= 80, `${words} words`);
  assert.match(await learner.title(), /^etcd is a key-value store/);
  await learner.leave();
}

/** Notes each different thing that the cluster picture shows, frame by frame. */
function recordCluster() {
  window.seen = [];
  const look = () => {
    const shown = document.querySelectorAll(".learn-message text, [data-testid=cluster-summary]");
    for (const { textContent } of shown) if (!window.seen.includes(textContent)) window.seen.push(textContent);
    requestAnimationFrame(look);
  };
  look();
}

function assertInOrder(seen, wanted) {
  assert.deepEqual(
    seen.filter((text) => wanted.includes(text)),
    wanted,
    seen.join(" | "),
  );
}

async function firstWrite(browser, base) {
  const learner = await Learner.open(browser, base);
  await learner.page.evaluate(recordCluster);
  await learner.button("Run").click();
  await learner.atStage(1);
  assertInOrder(await learner.page.evaluate(() => window.seen), [
    "hello = world",
    "1 of 3 confirmed: not committed",
    "saved",
    "2 of 3 confirmed: committed",
    "Latest write: saved on all 3",
  ]);
  await learner.byTestId("rev-2-0").waitFor();
  // Time waits for the reader.
  const now = async () => (await api(learner.page).position()).end;
  const before = await now();
  await learner.keepDrawing(300);
  assert.equal(await now(), before);
  await learner.leave();
}

async function election(browser, base) {
  const learner = await Learner.open(browser, base);
  await learner.skipTo("Now kill the leader");
  const area = async (id) => {
    const { width, height } = await learner.byTestId(id).boundingBox();
    return width * height;
  };
  assert.ok((await area("stage")) > 1.5 * (await area("store")));
  await learner.page.locator(".heartbeat").first().waitFor();
  const stage = await learner.stage();
  await learner.byTestId("node-infra1").click();
  await learner.atStage(stage + 1);
  assert.equal(await learner.page.locator(".heartbeat").count(), 0);
  assert.equal(await learner.page.locator(".learn-timer").count(), 2);
  await learner.skipStage();
  await learner.page.getByText("Vote for me?").first().waitFor();
  const candidate = await learner.page.locator(".learn-member.candidate").first().getAttribute("data-testid");
  assert.match(await learner.page.locator(".tour-text").innerText(), new RegExp(`^${candidate.slice(5)} starts`));
  await learner.leave();
}

async function backAndReload(browser, base) {
  const learner = await Learner.open(browser, base);
  const revision = async () => (await learner.state()).revision;
  await learner.skipTo("Both keys went at once");
  const [stage, expired] = [await learner.stage(), await revision()];
  await learner.button("Back").click();
  await learner.atStage(stage - 1);
  assert.equal(await revision(), expired - 1);
  await learner.skipStage();
  await learner.button("Replay").click();
  await learner.page.getByText("crashed", { exact: true }).waitFor();
  await learner.page.reload();
  await learner.atStage(stage - 1);
  await learner.skipStage();
  assert.match(await learner.sentence().innerText(), /Lease A expired\. Its 2 keys were deleted in revision 8/);
  await learner.leave();
}

async function ownCommands(browser, base) {
  const learner = await Learner.open(browser, base);
  await learner.skipTo("Write twice more");
  await learner.enter("etcdctl put mine 1", "OK");
  await learner.sentence().getByText("mine was set").waitFor();
  await learner.skipTo("Read the past");
  await learner.enter("sim kill infra3", "infra3 killed");
  await learner.byTestId("tour-note").getByText("step 6 can’t work").waitFor();
  await learner.button("Back to the script").click();
  await learner.skipTo("When to use it");
  await learner.button("Keep playing").click();
  await learner.enter("etcdctl get mine --print-value-only", /^1$/);
  await learner.leave();
}

/** Collects what the live regions say. They are in closed shadow roots. */
function recordSpeech() {
  window.spoken = [];
  const attach = Element.prototype.attachShadow;
  Element.prototype.attachShadow = function attachShadow(options) {
    const root = attach.call(this, options);
    const note = (records) =>
      window.spoken.push(...records.flatMap(({ addedNodes }) => [...addedNodes].map((node) => node.textContent)));
    new MutationObserver(note).observe(root, { childList: true, subtree: true });
    return root;
  };
}

async function byKeyboard(browser, base) {
  const prepare = (page) => page.addInitScript(recordSpeech);
  const learner = await Learner.open(browser, base, { reducedMotion: "reduce", prepare });
  const { page } = learner;
  // The prompt has the focus at first, and Enter there presses the button.
  await page.keyboard.press("Enter");
  await learner.atStage(1);
  await learner.byTestId("tour-button").focus();
  for (let stage = 1; !(await learner.isAtEnd()); stage += 1) {
    const title = await learner.title();
    await page.waitForFunction((text) => window.spoken.some((line) => line.includes(text)), title);
    await page.keyboard.press("Enter");
    await learner.atStage(stage + 1);
  }
  assert.equal(await page.evaluate(() => document.activeElement.id), "tour-button");
  assert.match((await page.evaluate(() => window.spoken)).join("\n"), /Lease A expired/);
  await learner.leave();
}

/** Runs in the page: finds what scrolls although it should fit. */
function overflowing() {
  const found = [];
  const caption = document.querySelector(".tour .guide__body");
  if (caption.scrollHeight > caption.clientHeight + 1) found.push("the caption does not fit");
  const root = document.documentElement;
  if (root.scrollWidth > innerWidth || root.scrollHeight > innerHeight) found.push("the page scrolls");
  return found;
}

async function fits(browser, base, lang, viewport) {
  const learner = await Learner.open(browser, base, { lang, viewport });
  const bottoms = new Set();
  const found = [];
  for (;;) {
    await learner.keepDrawing(60);
    const stage = await learner.stage();
    const problems = [...(await learner.page.evaluate(overflowing)), ...(await illegibleText(learner.page))];
    found.push(...problems.map((problem) => `stage ${stage}: ${problem}`));
    const { x, y, width, height } = await learner.byTestId("tour-button").boundingBox();
    bottoms.add(`${Math.round(x + width)} ${Math.round(y + height)}`);
    if (await learner.isAtEnd()) break;
    await learner.skipStage();
  }
  assert.deepEqual(found, []);
  assert.equal(bottoms.size, 1, `the button moves: ${[...bottoms]}`);
  await learner.leave();
}

async function accessible(browser, base, lang, theme) {
  const learner = await Learner.open(browser, base, { lang, query: `&theme=${theme}`, reducedMotion: "reduce" });
  for (const stage of [0, 1, 5, 11, 12, 15, 21, 24]) {
    while ((await learner.stage()) < stage) await learner.skipStage();
    assert.deepEqual(await violations(learner.page), [], `stage ${stage}`);
  }
  await learner.page.locator(".tour-more button").first().click();
  await learner.byTestId("track-core").waitFor();
  await learner.tab(lang === "zh" ? "自由练习" : "Playground").click();
  await learner.byTestId("node-infra1").click();
  await learner.byTestId("selection").waitFor();
  assert.deepEqual(await violations(learner.page), [], "playground");
  await learner.leave();
}

const WINDOWS = [
  [1366, 650],
  [390, 664],
  [1440, 900],
  [1920, 1080],
];

export const visits = [
  ["tour: the first screen says what etcd is, in few words and controls", firstScreen],
  ["tour: the first write travels and is committed at two of three", firstWrite],
  ["tour: a click kills the leader, and the election is drawn", election, { full: true }],
  ["tour: back, replay and a reload keep the place", backAndReload],
  ["tour: the reader's own commands do not break it", ownCommands, { full: true }],
  ["tour: by keyboard, with a screen reader and reduced motion", byKeyboard, { full: true }],
  ["tour: axe finds nothing, en, light", (browser, base) => accessible(browser, base, "en", "light")],
  ["tour: axe finds nothing, zh, dark", (browser, base) => accessible(browser, base, "zh", "dark"), { full: true }],
  ...WINDOWS.flatMap(([width, height], index) =>
    ["en", "zh"].map((lang) => [
      `tour: everything fits at ${width}×${height}, ${lang}`,
      (browser, base) => fits(browser, base, lang, { width, height }),
      { full: index > 1 || lang === "zh" },
    ]),
  ),
];
