// The store picture: values in lanes, the read line, selection, leases, folding and the lease heap.

import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";

import { api } from "../api.mjs";
import { illegibleText } from "../legibility.mjs";
import { Visitor } from "../visitor.mjs";

const lane = (visitor, key) => visitor.byTestId("store").locator(`[data-key="${key}"]`);
const slider = (visitor) => visitor.page.getByRole("slider", { name: "Read at revision" });
const lanes = (visitor) => visitor.page.getByRole("group", { name: /^Keys and their values/ });
const texts = (locator) => () => locator.allTextContents();

/** Waits until `read` returns `expected`. */
async function becomes(visitor, read, expected) {
  let actual;
  const complaint = () => `${JSON.stringify(actual)} is not ${JSON.stringify(expected)}`;
  await visitor.until(async () => isDeepStrictEqual((actual = await read()), expected), complaint, 15_000);
}

const caption = (visitor, text) => becomes(visitor, texts(visitor.byTestId("store-sentence")), [text]);

async function run(visitor, ...lines) {
  for (const line of lines) assert.equal((await visitor.exec(line)).stderr, "", line);
}

/** Opens a paused session in which `lines` have run. */
async function open(browser, base, options, ...lines) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...options });
  await visitor.pause();
  await run(visitor, ...lines);
  return visitor;
}

async function grant(visitor, ttl) {
  return (await visitor.exec(`etcdctl lease grant ${ttl}`)).stdout.split(" ")[1];
}

async function center(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Records each value that an attribute takes on an element below `locator`. Returns a function
 *  that reads them. */
async function record(locator, selector, attribute) {
  const values = await locator.evaluateHandle(
    (root, [selector, name]) => {
      const seen = [];
      const observer = new MutationObserver(() => seen.push(root.querySelector(selector).getAttribute(name)));
      observer.observe(root, { attributeFilter: [name], subtree: true });
      return seen;
    },
    [selector, attribute],
  );
  return () => values.jsonValue();
}

async function valuesInLanes(browser, base) {
  const visitor = await open(browser, base, { query: "&view=revisions", viewport: { width: 1366, height: 650 } });
  assert.equal(await visitor.byTestId("store").locator("button, [tabindex]").count(), 0);
  await run(visitor, "put hello world", "put color blue", "put hello etcd", "del color");
  await becomes(visitor, texts(lane(visitor, "hello").locator(".store-text")), ["world", "etcd"]);
  await caption(visitor, "Revision 5 deleted 1 key.");
  assert.deepEqual(await lane(visitor, "hello").locator(".current .store-text").allTextContents(), ["etcd"]);
  const dots = await Promise.all([2, 3, 4, 5].map((main) => center(visitor.byTestId(`rev-${main}-0`))));
  assert.ok(
    dots.every((dot, index) => index === 0 || dot.x > dots[index - 1].x),
    "revisions are in order",
  );
  assert.deepEqual([dots[2].y, dots[3].y].map(Math.round), [dots[0].y, dots[1].y].map(Math.round));
  await visitor.leave();
}

async function readLine(browser, base) {
  const visitor = await open(browser, base, { query: "&view=revisions" }, "put k one", "put k two", "put k three");
  const { mouse } = visitor.page;
  await visitor.byTestId("rev-4-0").waitFor();
  const [handle, second] = await Promise.all([slider(visitor), visitor.byTestId("rev-2-0")].map(center));
  await mouse.move(handle.x, handle.y);
  await mouse.down();
  await mouse.move(second.x, handle.y + 80, { steps: 4 });
  await caption(visitor, "At revision 2, k was “one”.");
  await mouse.up();
  await visitor.button("etcdctl get k --rev=2").waitFor();
  assert.deepEqual(await visitor.page.locator(".store-value.read").allTextContents(), ["one"]);

  await slider(visitor).press("ArrowRight");
  await caption(visitor, "At revision 3, k was “two”.");
  await slider(visitor).press("Home");
  await caption(visitor, "At revision 1, k did not exist yet.");
  await run(visitor, "compaction 3");
  await caption(visitor, "At revision 3, k was “two”.");
  await slider(visitor).press("Escape");
  await becomes(visitor, () => slider(visitor).getAttribute("aria-valuetext"), "4, now");
  await visitor.leave();
}

async function selection(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: null, query: "&mode=playground" });
  const long = "x".repeat(300);
  await run(visitor, `put a ${long}`, "put b 1", "put a 2", "del b");
  const detail = visitor.byTestId("selection");
  const fields = texts(detail.locator("pre, dd"));
  await visitor.byTestId("rev-2-0").click();
  await becomes(visitor, fields, [long, "2", "2", "1"]);
  await lanes(visitor).press("ArrowRight");
  await becomes(visitor, fields, ["2", "2", "4", "2"]);
  await lanes(visitor).press("ArrowDown");
  await becomes(visitor, fields, ["1", "3", "3", "1"]);
  await lanes(visitor).press("ArrowRight");
  await detail.getByText("Deleted in revision 5.").waitFor();
  await lanes(visitor).press("Escape");
  await detail.waitFor({ state: "detached" });
  await caption(visitor, "");
  await visitor.leave();
}

async function expiry(browser, base) {
  const visitor = await open(browser, base, { query: "&view=revisions" });
  const id = await grant(visitor, 10);
  await run(visitor, `put web/addr 1 --lease=${id}`, `put web/state 2 --lease=${id}`);
  const bar = visitor.byTestId(`lease-${id}`);
  await visitor.advance(6_000);
  await becomes(visitor, texts(bar), ["A · 3 s"]);

  const refilling = await record(bar, ".store-fill", "data-refilling");
  await run(visitor, `lease keep-alive --once ${id}`);
  await becomes(visitor, refilling, ["true", "false"]);
  const width = async (part) => Number(await bar.locator(part).getAttribute("width"));
  assert.ok((await width(".store-fill")) > (await width(".store-track")) * 0.98);

  await visitor.advance(11_000);
  await caption(visitor, "Lease A expired. Its 2 keys were deleted in revision 4.");
  const [first, second] = await Promise.all([0, 1].map((sub) => center(visitor.byTestId(`rev-4-${sub}`))));
  assert.equal(Math.round(first.x), Math.round(second.x));
  const animation = (element) => getComputedStyle(element).animationName;
  assert.equal(await lane(visitor, "web/addr").locator(".store-remnant").evaluate(animation), "store-withdraw");
  assert.equal(await bar.count(), 0);
  await visitor.advance(5_000);
  await visitor.page.locator(".store-future").waitFor({ state: "detached" });
  await visitor.leave();
}

async function folding(browser, base) {
  const fill = "for i in $(seq 50); do etcdctl put /pods/$i v; done";
  const visitor = await open(browser, base, {}, "put gone 1", "del gone", fill, "put $'na\\rme' v");
  const keys = () => visitor.page.locator(".store [data-key]").evaluateAll((all) => all.map((it) => it.dataset.key));
  await becomes(visitor, keys, ["/pods/", "gone", "na\\rme"]);
  await lanes(visitor).press("ArrowDown");
  await visitor.page.locator(".store-target.selected").waitFor();
  await lanes(visitor).press("Enter");
  await lane(visitor, "/pods/7").waitFor({ state: "attached" });

  const filter = visitor.page.getByRole("textbox", { name: "Filter keys" });
  await filter.fill("--prefix /pods/5");
  await becomes(visitor, keys, ["/pods/5", "/pods/50"]);
  await filter.fill("nothing like it");
  await visitor.page.getByText("No key matches").waitFor();
  await filter.fill("gone");
  await becomes(visitor, keys, ["gone"]);
  await filter.press("Enter");
  await visitor.byTestId("rev-3-0").waitFor();
  await visitor.page.getByRole("region", { name: "gone at r3" }).waitFor();
  await visitor.leave();
}

async function phone(browser, base) {
  const options = { query: "&view=revisions", viewport: { width: 390, height: 844 } };
  const visitor = await open(browser, base, options, "for i in $(seq 8); do etcdctl put k v$i; done");
  const values = texts(lane(visitor, "k").locator(".store-text"));
  await becomes(visitor, values, ["v5", "v6", "v7", "v8"]);
  await visitor.button("earlier revisions").click();
  await becomes(visitor, values, ["v2", "v3", "v4", "v5"]);
  await visitor.button("newest").click();
  await becomes(visitor, values, ["v5", "v6", "v7", "v8"]);
  await visitor.leave();
}

async function leaseHeap(browser, base) {
  const visitor = await open(browser, base, {}, "put hello world");
  await visitor.showTab("heap");
  const first = await grant(visitor, 50);
  await grant(visitor, 40);
  const top = texts(visitor.byTestId("lease-heap").locator('[data-slot="0"] b'));
  await becomes(visitor, top, ["Lease B"]);
  await grant(visitor, 30);
  await becomes(visitor, top, ["Lease C"]);

  await visitor
    .byTestId("lease-heap")
    .getByRole("button", { name: /Lease A/ })
    .click();
  await visitor.byTestId("selection").getByText(first).waitFor();
  await visitor.leave();
}

const PLAYGROUND = { query: "&mode=playground", viewport: { width: 1366, height: 650 } };

async function type(visitor, line) {
  await visitor.page.locator("#command").fill(line);
  await visitor.page.keyboard.press("Enter");
}

/** Waits until the only watch lane has this status and these event tags. */
async function watchLane(visitor, status, tags) {
  const parts = visitor.page.locator(".store-watch").locator(".store-delivery, .store-watch-status");
  await becomes(visitor, texts(parts), [...tags, status]);
  assert.deepEqual(await illegibleText(visitor.page, ".store"), []);
}

async function interruptedWatch(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: null, ...PLAYGROUND });
  const { page } = visitor;
  const interrupt = () => page.locator("#command").press("Control+c");
  await type(visitor, "etcdctl watch k");
  await watchLane(visitor, "watching", []);
  await run(visitor, "put k one");
  await watchLane(visitor, "watching", ["PUT"]);
  assert.equal(
    await page.locator(".store-event-tag").evaluate((tag) => getComputedStyle(tag).animationName),
    "store-deliver",
  );
  await interrupt();
  await run(visitor, "put k two", "put k three");
  await watchLane(visitor, "stopped", ["PUT", "missed", "missed"]);

  await type(visitor, "etcdctl watch k --rev=4");
  await watchLane(visitor, "watching", ["PUT", "missed", "replayed"]);
  await run(visitor, "del k");
  await watchLane(visitor, "watching", ["PUT", "missed", "replayed", "DELETE"]);
  const gap = await page.locator(".store-watch-gap").boundingBox();
  const dots = await Promise.all([2, 3, 4, 5].map((main) => center(visitor.byTestId(`rev-${main}-0`))));
  assert.deepEqual(
    dots.map(({ x }) => x > gap.x && x < gap.x + gap.width),
    [false, true, true, false],
  );

  await interrupt();
  await run(visitor, "compaction 4");
  await type(visitor, "etcdctl watch k --rev=3");
  await watchLane(visitor, "canceled", []);
  await page.locator(".store-watch").getByText("revision 3 was compacted").waitFor();
  await caption(visitor, "Watch canceled: it needs revision 3, but history starts at 4.");
  await visitor.leave();
}

async function watchOfDeadMember(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: null, ...PLAYGROUND });
  await type(visitor, "etcdctl watch k --endpoints=127.0.0.1:32379");
  await watchLane(visitor, "watching", []);
  await run(visitor, "put k one");
  await watchLane(visitor, "watching", ["PUT"]);
  await run(visitor, "sim kill infra3", "put k two");
  await watchLane(visitor, "still at rev 2", ["PUT", "waiting"]);
  await run(visitor, "sim restart infra3");
  await visitor.advance(10_000);
  await watchLane(visitor, "watching", ["PUT", "replayed"]);
  assert.equal(await visitor.page.locator(".store-connections .store-span").count(), 2);
  await visitor.leave();
}

async function outcomes(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: null, ...PLAYGROUND });
  const { page } = visitor;
  await run(
    visitor,
    "for i in $(seq 10 29); do etcdctl put app/db value$i; done",
    "put apple red",
    "put b 1",
    "get app --prefix",
  );
  await becomes(visitor, texts(page.locator(".store-value.read")), ["value29", "red"]);
  const values = await lane(visitor, "app/db").locator(".store-value").allTextContents();
  assert.ok(values.length > 4 && values.every((value) => /^value\d\d$/.test(value)), values.join());

  await visitor.exec("put x y --lease=1234");
  await becomes(visitor, texts(visitor.byTestId("cluster-summary")), ["Write rejected"]);
  await becomes(
    visitor,
    texts(page.locator("[data-read] text")),
    Array(3).fill(`rev ${(await visitor.state()).revision}`),
  );
  await visitor.showTab("log");
  await becomes(visitor, async () => await page.locator(".log td.tint-rejected").count(), 3);
  await visitor.showTab("store");

  const { time } = await visitor.state();
  await visitor.advance(20_000);
  await api(page).seek(time);
  await becomes(visitor, texts(page.locator(".store-now-text")), ["past"]);
  await visitor.leave();
}

export const visits = [
  ["store: a watch shows its gap, its replay and a compacted start", interruptedWatch],
  ["store: a watch shows the gap while its member is down", watchOfDeadMember],
  ["store: old values, a prefix read and a rejected write are legible", outcomes],
  ["store: values are written in their lanes", valuesInLanes],
  ["store: the read line moves by mouse and keyboard", readLine],
  ["store: a selected value is shown in full", selection],
  ["store: a lease drains, refills and ends its keys together", expiry],
  ["store: many keys fold, and a filter finds deleted ones", folding],
  ["store: a phone pages through the history", phone, { full: true }],
  ["store: the lease heap has the earliest deadline on top", leaseHeap],
];
