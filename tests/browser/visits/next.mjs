// What the console adds to an answer: words of Redis lead to etcd's, and a missing key says so.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

/** Inserts the command that is offered instead of a Redis command, and runs it. */
async function take(visitor, wanted) {
  await visitor.page.locator("[data-kind=hint] button").last().click();
  const line = await visitor.prompt().inputValue();
  assert.match(line, wanted);
  await visitor.prompt().fill("");
  await visitor.type(line);
}

async function fromRedis(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { err } = await visitor.type("set foo bar");
  assert.deepEqual(err, ["set is a Redis command, not an etcd command"]);
  await take(visitor, /^etcdctl put foo bar$/);
  const { command, out } = await visitor.lastAnswer();
  assert.deepEqual([command, out], ["$ etcdctl put foo bar", ["OK"]]);
  for (const [redis, etcd, answer] of [
    ["keys *", /^etcdctl get "" --prefix --keys-only$/, ["foo", ""]],
    ["SET tea hot EX 60", /^etcdctl lease grant 60 && /, /OK/],
    ["ttl tea", /^etcdctl lease timetolive [0-9a-f]+$/, /remaining/],
    ["set visits 41", /put visits 41/, ["OK"]],
    ["incr visits", /^etcdctl txn <<< /, /SUCCESS/],
    ["setnx foo other", /^etcdctl txn <<< /, /FAILURE/],
    ["GET visits", /^etcdctl get visits$/, ["visits", "42"]],
  ]) {
    await visitor.type(redis);
    await take(visitor, etcd);
    const { out } = await visitor.lastAnswer();
    if (answer instanceof RegExp) assert.match(out.join("\n"), answer, redis);
    else assert.deepEqual(out, answer, redis);
  }
  await visitor.button(visitor.names.language).click();
  visitor.speaks("zh");
  await visitor.type("set foo bar");
  assert.deepEqual((await visitor.lastAnswer()).err, ["set 是 Redis 命令，不是 etcd 命令"]);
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

export const visits = [
  ["next: words of Redis lead to etcd's", fromRedis, { full: true }],
  ["next: a missing key says so beside the output", missing],
];
