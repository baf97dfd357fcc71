// What readers copy from tutorials: whole pages with prompts, output and the author's own numbers.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Visitor } from "../visitor.mjs";

const ENGLISH = `Write a key, then read it:

$ etcdctl put greeting hello
OK
$ etcdctl get greeting
greeting
hello

A lease takes its keys along:

$ etcdctl lease grant 600
lease 32695410dcc0ca06 granted with TTL(600s)
$ etcdctl put --lease=32695410dcc0ca06 session alive
OK

Change it only if nobody else did:

$ etcdctl txn --interactive
compares:
value("greeting") = "hello"

success requests (get, put, delete):
put greeting hi

failure requests (get, put, delete):
get greeting

SUCCESS

OK
$ ENDPOINTS=127.0.0.1:2379,127.0.0.1:22379
$ etcdctl --endpoints=$ENDPOINTS watch --prefix greet
$ etcdctl --endpoints=$ENDPOINTS put greeting bye
`;

const CHINESE = `1、先写入一个键：
docker exec -it etcd1 /usr/local/bin/etcdctl put /课程/名称 “分布式 系统”
OK
2、按前缀读取：
docker exec -it etcd1 /usr/local/bin/etcdctl\u3000get\u00a0/课程 —prefix
/课程/名称
分布式 系统
3、创建 root 用户：
docker exec -it etcd1 etcdctl user add root
docker exec -it etcd1 etcdctl user grant-role root root
docker exec -it etcd1 etcdctl user list
`;

const SHEET = `01: # Task 2: which revision holds the old price?
02: ENDPOINTS=10.240.0.17:2379,10.240.0.18:2379,10.240.0.19:2379
03: ./etcdctl --endpoints=$ENDPOINTS put price 10
04: ./etcdctl --endpoints=$ENDPOINTS put price 20
05: ./etcdctl --endpoints=$ENDPOINTS get price --rev=2 --print-value-only
`;

function look(visitor, name) {
  return visitor.page.getByRole("group", { name });
}

/** What all shells show as output, in order. */
async function printed(visitor) {
  const rows = visitor.page.getByRole("log").locator('[data-kind="out"] .text');
  return (await rows.allInnerTexts()).map((it) => it.trim());
}

async function english(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.paste(ENGLISH);
  const panel = look(visitor, /^Run \d+ lines$/);
  await panel.waitFor();
  const text = await panel.innerText();
  assert.ok(!text.includes("compares:") && !text.includes("granted with"), text);
  // The author's lease is the one that these lines grant, and says so.
  const lease = panel.getByRole("combobox", { name: /32695410dcc0ca06/ });
  assert.match(await lease.locator("option:checked").innerText(), /matching result/);
  assert.ok(await panel.getByRole("checkbox", { name: /shell 2/ }).isChecked());
  await visitor.page.keyboard.press("Enter");
  // The watch in the one shell sees what the other writes.
  await visitor.until(async () => (await printed(visitor)).join().includes("PUT,greeting,bye"),
    "the watch saw nothing");
  const kept = await visitor.exec("etcdctl get session --print-value-only");
  assert.equal(kept.stdout, "alive\n");
  await visitor.leave();
}

async function chinese(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh" });
  await visitor.paste(CHINESE);
  const panel = look(visitor, "运行 5 行");
  await panel.waitFor();
  assert.match(await panel.innerText(), /引号改为半角/);
  await visitor.page.keyboard.press("Enter");
  // The lines behind a password wait until it was typed.
  await visitor.until(async () => (await visitor.shellState()) === "reading", "no password is asked");
  for (const _ of ["once", "again"]) {
    await visitor.prompt().fill("abc");
    await visitor.page.keyboard.press("Enter");
  }
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "root", "no user list");
  const read = await visitor.exec("etcdctl get /课程 --prefix --print-value-only");
  assert.equal(read.stdout, "分布式 系统\n");
  await visitor.leave();
}

async function sheet(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.type("etcdctl put own 1");
  await visitor.paste(SHEET);
  const panel = look(visitor, "Run 4 lines");
  await panel.waitFor();
  const address = panel.getByRole("combobox", { name: /10\.240\.0\.17/ });
  assert.match(await address.locator("option:checked").innerText(), /^127\.0\.0\.1:2379,/);
  // Revision 2 is another one here: a fresh cluster has the author's.
  await panel.getByRole("button", { name: "Run in a fresh cluster" }).click();
  await visitor.until(async () => (await printed(visitor)).at(-1) === "10", "not the old price");
  await visitor.notice().getByRole("button").first().click();
  await visitor.until(async () => (await visitor.transcript()).some(([, it]) => it.includes("put own")),
    "the visit before is gone");
  await visitor.leave();
}

async function oneLineAndItsWays(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.paste("$ etcdctl put a “b c”");
  await look(visitor, "Run 1 line").and(visitor.page.locator(":focus-within")).waitFor();
  await visitor.page.keyboard.press("p");
  await visitor.until(async () => (await visitor.lastAnswer()).err.length > 0, "P runs it as copied");
  await visitor.paste("$ etcdctl put a “b c”");
  await visitor.button("Edit").click();
  assert.equal(await visitor.prompt().inputValue(), 'etcdctl put a "b c"');
  await visitor.page.keyboard.press("Enter");
  // A running watch takes its lines without the page's prompts.
  await visitor.prompt().fill("etcdctl watch -i");
  await visitor.page.keyboard.press("Enter");
  await visitor.until(async () => (await visitor.shellState()) === "reading", "it does not read");
  await visitor.paste("$ watch foo\n$ watch zoo\n");
  const typed = async () => (await visitor.transcript()).filter(([kind]) => kind === "input");
  await visitor.until(async () => (await typed()).length === 2, "two lines were typed");
  assert.deepEqual((await typed()).map(([, it]) => it), ["watch foo", "watch zoo"]);
  await visitor.leave();
}

/** From the paste to the frame that shows what would run; how fast is a matter of the machine. */
async function twoThousandLines(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.exec("etcdctl put warm 1");
  const kinds = {
    "clean lines": (at) => `etcdctl put /k/${at} ${at}\n`,
    "copied lines": (at) => (at % 2 ? "OK\n" : `$ docker exec etcd etcdctl put /k/${at} “v ${at}”\n`),
  };
  for (const [kind, line] of Object.entries(kinds)) {
    const text = Array.from({ length: 2_000 }, (_, at) => line(at)).join("");
    const took = [];
    for (let round = 0; round < 5; round += 1) {
      await visitor.prompt().focus();
      took.push(await visitor.page.evaluate(async (text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        const start = performance.now();
        document.activeElement.dispatchEvent(
          new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
        const stands = () => document.activeElement.id === "run-lines";
        while (!stands()) await new Promise((done) => setTimeout(done));
        await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
        return performance.now() - start;
      }, text));
      await visitor.page.keyboard.press("Escape");
      await visitor.until(async () => !(await visitor.page.locator("#run-lines").count()), "Esc keeps it");
    }
    const median = took.sort((a, b) => a - b)[2];
    console.log(`        2,000 ${kind} stand after ${median.toFixed(0)} ms`);
    assert.ok(median < 2_000, `${median} ms`);
  }
  await visitor.leave();
}

const LEASE_BLOCKS = [
  `$ etcdctl --endpoints=$ENDPOINTS lease grant 500
lease 5b1c00aa00bb0001 granted with TTL(500s)
$ etcdctl lease grant 900
lease 5b1c00aa00bb0007 granted with TTL(900s)
$ systemctl status etcd
$ etcdctl watch seat/ --prefix`,
  `$ etcdctl --endpoints=$ENDPOINTS put seat/1 kim --lease=5b1c00aa00bb0001
$ etcdctl put seat/2 lee --lease=5b1c00aa00bb0007
$ etcdctl lease revoke 5b1c00aa00bb0001`,
];

const blockByBlock = (isPasted) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const skipped = [];
  for (const block of LEASE_BLOCKS) {
    if (isPasted) {
      await visitor.paste(block);
      await visitor.page.locator("#run-lines:focus").waitFor();
      skipped.push(...await visitor.byTestId("paste-skipped").locator("li").allInnerTexts());
      await visitor.page.keyboard.press("Enter");
      await visitor.until(async () => (await api(visitor.page).output("shell 1"))?.status === "holding", "the command does not start");
    } else {
      skipped.push(...await visitor.page.evaluate(async (text) => (await (await window.etcdscopeReady).run(text)).skipped ?? [], block));
    }
  }
  await visitor.health("revision", /r4$/);
  const read = await api(visitor.page).exec("etcdctl get seat/ --prefix", { shell: "test" });
  assert.equal(read.stdout, "seat/2\nlee\n");
  assert.deepEqual(skipped, ["$ systemctl status etcd"]);
  await visitor.leave();
};

export const visits = [
  ["paste: two leases keep their keys from block to block", blockByBlock(true)],
  ["paste: the same blocks run through the API", blockByBlock(false)],
  ["paste: a task page in English", english],
  ["paste: an article in Chinese", chinese, { full: true }],
  ["paste: a lab sheet in a fresh cluster", sheet, { full: true }],
  ["paste: 2000 lines", twoThousandLines, { full: true }],
  ["paste: one line, as proposed, as copied, and to a program", oneLineAndItsWays, { full: true }],
];
