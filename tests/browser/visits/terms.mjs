// A term of the field explains itself where it stands: to a mouse that rests on it, to keys that come
// to it, to a finger; and leads to the lesson about it without losing the visit.

import assert from "node:assert/strict";

import { serveFaulty } from "../faulty-host.mjs";
import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: {
    replicate: /^The member is keeping up/,
    follower: /^A member that replicates the leader's log/,
    timer: /^Measures the time since a member last heard from the leader/,
    legend: "Legend",
    message: /^The leader sends new log entries/,
    raftTerm: /^A numbered period that begins with an election/,
  },
  zh: {
    replicate: /^该成员复制正常/,
    follower: /^复制 Leader 日志的成员/,
    timer: /^记录距上次收到 Leader 消息的时间/,
    legend: "图例",
    message: /^Leader 发送新的日志条目/,
    raftTerm: /^每次选举开始一个新任期/,
  },
};

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const term = (visitor, name) => visitor.page.locator(`[data-explains="${name}"]:visible`).first();
/** A page whose terms explain themselves: that comes with the program's second part. */
async function opened(browser, base, options) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...options });
  await visitor.page.locator("html[data-terms]").waitFor({ state: "attached" });
  return visitor;
}

const explanation = (visitor) => visitor.page.getByRole("note");

/** It says what is expected, in the window and beside its term. */
async function explains(visitor, name, wanted) {
  const note = explanation(visitor);
  await note.getByText(wanted).waitFor({ timeout: 5_000 });
  const [box, own] = [await note.boundingBox(), await term(visitor, name).boundingBox()];
  const { width, height } = visitor.page.viewportSize();
  assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height,
    `${name}: out of the window: ${JSON.stringify(box)}`);
  const apart = box.y >= own.y + own.height || box.y + box.height <= own.y ||
    box.x >= own.x + own.width || box.x + box.width <= own.x;
  assert.ok(apart, `${name}: it covers its term`);
}

const closed = (visitor) => explanation(visitor).waitFor({ state: "detached", timeout: 5_000 });

const atPrompt = (visitor) => visitor.page.evaluate(() => document.activeElement.id === "command");

const mouse = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  // Only a wide log shows the replication progress.
  const visitor = await opened(browser, base, { lang, viewport: { width: 1600, height: 900 } });
  const { page } = visitor;
  await visitor.types("etcdctl put hello world", "OK");
  await term(visitor, "follower").hover();
  await explains(visitor, "follower", words.follower);
  await page.keyboard.press("Escape");
  await visitor.showTab("log");
  await term(visitor, "replicate").hover();
  await explains(visitor, "replicate", words.replicate);
  await page.keyboard.press("Escape");
  await term(visitor, "election-timer").hover();
  await explains(visitor, "election-timer", words.timer);
  await page.keyboard.press("Escape");
  await closed(visitor);
  await term(visitor, "term").hover();
  await explains(visitor, "term", words.raftTerm);
  // The pointer can go into it, and it closes behind who leaves.
  await explanation(visitor).getByText(words.raftTerm).hover();
  await visitor.keepDrawing(700);
  assert.equal(await explanation(visitor).count(), 1, "it closed under the pointer");
  await visitor.prompt().hover();
  await closed(visitor);
  // A click on a member's term opens that member's menu, so use the timeline's.
  await visitor.showTab("time");
  await visitor.prompt().focus();
  await page.locator(".timeline [data-explains=term]").click();
  await explanation(visitor).getByText(words.raftTerm).waitFor();
  assert.ok(await atPrompt(visitor), "a press took the keyboard from the prompt");
  await explanation(visitor).getByRole("link").click();
  await visitor.atStep(1);
  await closed(visitor);
  // The visit waited.
  await visitor.openPlayground();
  await visitor.types("etcdctl get hello", "hello", "world");
  await visitor.leave();
};

/** By F6 and arrows, never by Tab; Enter leads to the link, Escape back. */
async function keys(browser, base) {
  const visitor = await opened(browser, base);
  const { page } = visitor;
  const tabs = page.locator('[data-explains]:not(button)[tabindex="0"]:visible');
  assert.equal(await tabs.count(), 0);
  const at = () => page.evaluate(() => document.activeElement.getAttribute("data-explains"));
  await visitor.showTab("time");
  await page.locator(".timeline [data-explains=term]").focus();
  await explanation(visitor).waitFor();
  await page.keyboard.press("Escape");
  await closed(visitor);
  assert.equal(await at(), "term");
  await page.keyboard.press("Enter");
  const link = explanation(visitor).getByRole("link");
  await visitor.until(() => link.evaluate((it) => it === document.activeElement), "not at the link");
  await page.keyboard.press("Escape");
  await closed(visitor);
  await visitor.until(async () => (await at()) === "term", "the focus is not back at the term");
  // Nothing else in the legend takes the focus: Tab comes to its first term, arrows to the others.
  await visitor.button("Legend").focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Tab");
  assert.equal(await at(), "index");
  for (let step = 0; step < 5; step += 1) await page.keyboard.press("ArrowDown");
  assert.equal(await at(), "MsgApp");
  await explanation(visitor).getByText(WORDS.en.message).waitFor();
  await page.keyboard.press("Escape");
  await closed(visitor);
  await page.keyboard.press("Escape");
  await page.getByRole("dialog", { name: "Legend" }).waitFor({ state: "hidden" });
  await visitor.leave();
}

const touch = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await opened(browser, base, { lang, ...phone });
  const { page } = visitor;
  await term(visitor, "term").tap();
  await explains(visitor, "term", words.raftTerm);
  await page.locator(".shell").tap();
  await closed(visitor);
  await term(visitor, "term").tap();
  await explanation(visitor).getByRole("link").tap();
  await visitor.atStep(1);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= 390, "the page scrolls sideways");
  await visitor.leave();
};

/** In an explanation the way's parts and the answer's fields explain themselves, in the legend the
 *  names of messages; a field is lit by a press as before. */
const request = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await opened(browser, base, { lang });
  const { page } = visitor;
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.showRequest();
  const said = async (place, wanted) => {
    await place.hover();
    await explanation(visitor).getByText(wanted).waitFor({ timeout: 5_000 });
    await page.keyboard.press("Escape");
    await closed(visitor);
  };
  await said(visitor.byTestId("why").locator("[data-explains=term]"), words.raftTerm);
  const field = (id, name) => visitor.byTestId(id).getByRole("rowheader", { name, exact: true });
  await said(field("tongue-answer", "raft_term").locator("span"), words.raftTerm);
  await field("tongue-stored", "lease").locator("span").click();
  await visitor.until(
    async () => (await page.locator(".tongues").getAttribute("data-lit")) === "lease",
    "a press does not light the field",
  );
  await visitor.byTestId("why").getByRole("button", { name: "Close", exact: true }).click();
  await visitor.button(words.legend).click();
  await said(page.locator(".legend [data-explains=MsgApp]"), words.message);
  await visitor.leave();
};

/** Who presses a term before the program's second part is here gets its sentence. */
const early = (press, options) => async (browser) => {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  const host = await serveFaulty({ rest: "stall" });
  await page.goto(`${host.url}?mode=workbench&lang=en`);
  const word = page.locator('[data-explains="term"]:visible').first();
  await word[press]();
  assert.equal(await page.locator("html[data-rest]").count(), 0, "it was not early");
  host.repair("rest");
  await page.getByRole("note").getByText(WORDS.en.raftTerm).waitFor();
  await context.close();
  host.close();
};

export const visits = [
  ["terms: in a request and the legend, in English", request("en"), { full: true }],
  ["terms: pressed before they can answer", early("click", { viewport: { width: 1024, height: 768 } }), { full: true, published: true }],
  ["terms: touched before they can answer", early("tap", phone), { full: true, published: true }],
  ["terms: explained to a mouse, in English", mouse("en"), { full: true }],
  ["terms: explained to keys", keys],
  ["terms: explained to a finger, in Chinese", touch("zh"), { full: true }],
];
