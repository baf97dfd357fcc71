// What next? After the first OK the prompt offers the next line, and the one after it, until all
// was seen; words of Redis lead to etcd's; a missing key says so; the course names what one gets.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const offer = (visitor) => visitor.byTestId("next");

/** Waits until this line is offered. */
async function offers(visitor, wanted) {
  const line = offer(visitor).locator("code");
  let last;
  await visitor.until(async () => {
    last = (await line.count()) ? await line.innerText() : "nothing";
    return wanted.test(last);
  }, () => `${last} is offered, not ${wanted}`);
  return last;
}

/** → at the empty prompt writes the line and runs nothing, Enter runs it; waits until no command runs
    any more. */
async function take(visitor, written = /./) {
  const commands = visitor.page.getByRole("log").locator('[data-kind="command"]');
  const before = await commands.count();
  // With a second shell beside there are two prompts.
  await visitor.page.locator("#command").focus();
  await visitor.page.keyboard.press("ArrowRight");
  assert.match(await visitor.page.locator("#command").inputValue(), written);
  assert.equal(await commands.count(), before, "it ran at once");
  await visitor.page.keyboard.press("Enter");
  await visitor.until(async () => {
    const { shells } = await visitor.state();
    return (await commands.count()) > before && shells.every((it) => it.state !== "running");
  }, "Enter ran nothing");
}

async function byOneKey(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  assert.equal(await offer(visitor).count(), 0, "the first screen has one command");
  await visitor.page.getByRole("button", { name: "Run etcdctl put hello world" }).click();
  await offers(visitor, /^etcdctl get hello$/);
  await take(visitor);
  assert.deepEqual((await visitor.lastAnswer()).out, ["hello", "world"]);
  await offers(visitor, /^etcdctl lease grant \d+$/);
  await take(visitor);
  await offers(visitor, /^etcdctl put session alive --lease=\$LEASE$/);
  await take(visitor);
  await offers(visitor, /^etcdctl watch session$/);
  await take(visitor);
  const beside = visitor.page.getByRole("log", { name: "shell 2 output" });
  await beside.waitFor();
  assert.equal(await visitor.chosenShell(), "shell 1", "the hands stay where they are");
  await offers(visitor, /^etcdctl put hello again$/);
  await take(visitor);
  await offers(visitor, /^etcdctl get hello --rev=2$/);
  await take(visitor);
  await offers(visitor, /^sim kill infra\d$/);
  await take(visitor);
  await offers(visitor, /^etcdctl get hello/);
  await take(visitor);
  await offers(visitor, /^sim restart infra\d$/);
  await take(visitor);
  await visitor.until(async () => (await offer(visitor).count()) === 0, "there is always more");
  await visitor.advance(45_000);
  await visitor.until(async () => /DELETE[^]*session/.test(await beside.innerText()),
    "the lease did not end");
  await visitor.page.locator("#tab-leases").click();
  await visitor.page.getByText(/A lease expired at .+\. Keys deleted in revision r\d+: session/).waitFor();
  await visitor.leave();
}

/** What is done in another way is passed over; typing hides the offer, the cross ends it. */
async function neverInTheWay(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("put own 1", "OK");
  await offers(visitor, /^etcdctl get own$/);
  await visitor.prompt().focus();
  await visitor.page.keyboard.type("g");
  assert.ok(!(await offer(visitor).isVisible()), "it is in the way");
  await visitor.page.keyboard.press("ArrowRight");
  await visitor.page.keyboard.press("Escape");
  await visitor.page.keyboard.press("Control+c");
  await visitor.types("get own --print-value-only", "1");
  await offers(visitor, /lease grant/);
  await offer(visitor).getByRole("button", { name: "Run etcdctl lease grant" }).click();
  await offers(visitor, /--lease/);
  await visitor.button("Turn off suggestions").click();
  await visitor.until(async () => (await offer(visitor).count()) === 0, "it stays");
  await visitor.types("get own", "own", "1");
  assert.equal(await offer(visitor).count(), 0, "it came back");
  await visitor.page.reload();
  await visitor.settled();
  await visitor.types("put own 2", "OK");
  assert.equal(await offer(visitor).count(), 0, "it came back with the page");
  await visitor.leave();
}

async function fromRedis(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { err } = await visitor.type("set foo bar");
  assert.deepEqual(err, ["set is a Redis command, not an etcd command. Try: etcdctl put foo bar"]);
  assert.match(await offer(visitor).innerText(), /Redis command set foo bar/);
  await take(visitor, /^etcdctl put foo bar$/);
  const { command, out } = await visitor.lastAnswer();
  assert.deepEqual([command, out], ["$ etcdctl put foo bar", ["OK"]]);
  for (const [redis, etcd, answer] of [
    ["keys *", /^etcdctl get "" --prefix --keys-only$/, ["foo", ""]],
    ["setex tea 60 hot", /^etcdctl lease grant 60 && /, /OK/],
    ["ttl tea", /^etcdctl lease timetolive [0-9a-f]+$/, /remaining/],
    ["set visits 41", /put visits 41/, ["OK"]],
    ["incr visits", /^etcdctl txn <<< /, /SUCCESS/],
    ["setnx foo other", /^etcdctl txn <<< /, /FAILURE/],
    ["GET visits", /^etcdctl get visits$/, ["visits", "42"]],
  ]) {
    await visitor.type(redis);
    await offers(visitor, etcd);
    await take(visitor, etcd);
    const { out } = await visitor.lastAnswer();
    if (answer instanceof RegExp) assert.match(out.join("\n"), answer, redis);
    else assert.deepEqual(out, answer, redis);
  }
  await visitor.button(visitor.names.language).click();
  visitor.speaks("zh");
  await visitor.type("set foo bar");
  assert.deepEqual((await visitor.lastAnswer()).err, ["set 是 Redis 命令，不是 etcd 命令。试试：etcdctl put foo bar"]);
  assert.match(await offer(visitor).innerText(), /Redis 的 set foo bar/);
  await visitor.leave();
}

/** etcdctl's bytes stay as they are: the note is the page's own. */
async function missing(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { all } = await visitor.type("etcdctl get nobody");
  assert.deepEqual(all.map(([kind]) => kind), ["note"]);
  assert.match(all[0][1], /No keys found/);
  assert.equal((await visitor.exec("etcdctl get nobody")).stdout, "");
  await visitor.types("etcdctl put somebody 1", "OK");
  const found = await visitor.type("etcdctl get somebody");
  assert.deepEqual(found.all.map(([kind]) => kind), ["out", "out"]);
  await visitor.leave();
}

/** Where the terminal is full, the next line comes to the place of the one before: a double click
 *  runs one. */
async function once(browser, base) {
  // In this window, both suggestions have the same height.
  const visitor = await Visitor.open(browser, base, { mode: "workbench", viewport: { width: 2560, height: 900 } });
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.type("seq 100");
  await visitor.page.getByRole("button", { name: /^More output/ }).click();
  await offers(visitor, /^etcdctl get hello$/);
  const box = await offer(visitor).locator("code").boundingBox();
  const place = [box.x + 4, box.y + box.height / 2];
  await visitor.page.mouse.click(...place);
  await offers(visitor, /^etcdctl lease grant \d+$/);
  const line = () => visitor.page.evaluate(([x, y]) => document.elementFromPoint(x, y).closest("button")?.innerText, place);
  await visitor.until(async () => /lease grant/.test(await line()), "it came elsewhere");
  const before = await visitor.commands();
  // The second press of a double click alone: the first one was that above.
  await visitor.page.mouse.down({ clickCount: 2 });
  await visitor.page.mouse.up({ clickCount: 2 });
  assert.equal(await visitor.commands(), before, "it ran what nobody had read");
  await visitor.page.mouse.click(...place);
  await visitor.until(async () => (await visitor.commands()) > before, "it runs no more");
  await visitor.leave();
}

export const visits = [
  ["next: each line by one key, until all was seen", byOneKey, { full: true }],
  ["next: never in the way", neverInTheWay, { full: true }],
  ["next: words of Redis lead to etcd's", fromRedis, { full: true }],
  ["next: a missing key says so beside the output", missing],
  ["next: a double click runs one line", once, { full: true }],
];
