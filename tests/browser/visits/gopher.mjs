// What a Go developer does all day, in Chinese on a laptop: runs an example in small panes, several
// times, beside other shells, and looks at what it does.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { findLayoutProblems } from "./diagram.mjs";
import { Visitor } from "../visitor.mjs";

const LAPTOP = { lang: "zh", viewport: { width: 1366, height: 768 } };

const box = (locator) => locator.evaluate((it) => {
  const { left, right, top, bottom } = it.getBoundingClientRect();
  return { left, right, top, bottom };
});

const meets = (one, other) =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;

async function program(visitor, name) {
  await visitor.openGoEditor();
  await visitor.page.locator("select.program-name").selectOption(name);
}

/** Narrows the cluster, as one does who writes. */
async function widenTerminal(visitor) {
  const { left, top } = await box(visitor.page.locator("[data-seam=console]"));
  await visitor.page.mouse.move(left, top + 100);
  await visitor.page.mouse.down();
  await visitor.page.mouse.move(1055, top + 100, { steps: 5 });
  await visitor.page.mouse.up();
}

/** An example speaks the page's language until it was edited or run. */
async function speaks(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP });
  // Nobody has opened the editor yet.
  await visitor.types("go run lock.go", "worker 1 数到 1", "worker 2 数到 2", "worker 3 数到 3", "总数 3");
  await program(visitor, "discovery.go");
  const field = codeEditor(visitor.page, "源代码");
  const says = (wanted) => visitor.until(async () => wanted.test(await field.inputValue()), `no ${wanted}`);
  await says(/^\/\/ 服务发现/);
  await visitor.page.locator("[data-act=language]").first().click();
  visitor.speaks("en");
  const english = codeEditor(visitor.page, "Source code");
  await visitor.until(async () => /^\/\/ Service discovery/.test(await english.inputValue()), "it stays Chinese");
  // What ran is a file of the visit.
  await visitor.page.locator("select.program-name").selectOption("lock.go");
  await visitor.until(async () => /分布式锁/.test(await english.inputValue()), "a file was translated");
  await visitor.leave();
}

/** What this page's Go lacks is said in the page's language, in the terminal and in the editor. */
async function missing(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP });
  const text = 'package main\n\nimport "net/http"\n\nfunc main() { http.Get("") }\n';
  await visitor.exec(`cat > web.go <<'EOF'\n${text}EOF`);
  const says = "etcdscope 暂不支持 net/http 包：程序只能通过客户端访问 etcd";
  const { err } = await visitor.type("go run web.go");
  assert.deepEqual(err, [`web.go:3:8: ${says}`]);
  await program(visitor, "web.go");
  await visitor.button("运行").click();
  await visitor.page.locator(".program-errors").filter({ hasText: `第 3 行：${says}` }).waitFor();
  await visitor.leave();
}

/** Of two runs of a file, the one that is looked at is stepped and stopped. */
async function stepsOne(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP });
  const { page } = visitor;
  await program(visitor, "discovery.go");
  const words = page.getByRole("textbox", { name: "参数", exact: true });
  const runs = visitor.byTestId("program-instances").getByRole("button");
  for (const name of ["a", "b"]) {
    await words.fill(name);
    await visitor.button("运行").click();
  }
  await visitor.until(async () => (await runs.count()) === 2, "there are not two");
  const shells = await visitor.shellChips().count();
  await runs.filter({ hasText: / a$/ }).click();
  await visitor.button("逐行").click();
  await page.locator(".code-line[data-at=now]").waitFor();
  assert.equal(await visitor.shellChips().count(), shells, "a step began another program");
  assert.equal(await runs.count(), 2);
  await visitor.button("停止").click();
  await visitor.until(async () => (await runs.count()) === 1, "it does not stop");
  // A second press would be for it, too: the other goes on until it is chosen.
  assert.ok(await visitor.button("停止").isDisabled());
  await runs.first().click();
  await visitor.button("停止").click();
  await visitor.until(async () => (await runs.count()) === 0, "the other does not stop");
  await visitor.leave();
}

/** Small panes: buttons and tabs stay, and what is printed is seen or announced. */
async function smallPanes(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP });
  const { page } = visitor;
  for (let more = 0; more < 3; more += 1) await visitor.newShell();
  await visitor.chooseShell("shell 1");
  const row = await box(page.locator(".client-list"));
  for (const tab of await visitor.shellChips().all()) {
    const { left, right } = await box(tab);
    assert.ok(left >= row.left - 1 && right <= row.right + 1, "a shell's chip is out of sight");
  }
  await visitor.type("seq 60");
  await program(visitor, "discovery.go");
  const run = visitor.button("运行");
  const before = await box(run);
  await page.locator(".code").hover();
  await page.mouse.wheel(0, 900);
  const scrolled = () => page.locator(".cm-scroller").evaluate((it) => it.scrollTop > 0);
  await visitor.until(scrolled, "the text does not scroll");
  assert.equal((await box(run)).top, before.top, "the buttons went with the text");

  // Who runs something sees what it prints, wherever one has read before.
  const up = async () => {
    await page.locator(".shell").hover();
    await page.mouse.wheel(0, -3000);
    await visitor.until(() => page.locator(".shell").evaluate((it) => it.scrollTop === 0), "it stays down");
  };
  await up();
  await run.click();
  const below = () => page.locator(".shell").evaluate((it) => it.scrollHeight - it.scrollTop - it.clientHeight < 24);
  await visitor.until(below, "the run is out of sight");
  await up();
  const new_ = page.getByRole("button", { name: /^新输出/ });
  await new_.click();
  await visitor.until(below, "it does not lead down");
  await visitor.until(async () => (await new_.count()) === 0, "nothing is new any more");
  // What `log` writes is no error.
  const line = page.locator('.row[data-log="true"]');
  await visitor.exec("sim freeze discovery.go; sleep 4; sim thaw discovery.go");
  await line.first().waitFor();
  const colour = (it) => getComputedStyle(it).color;
  const plain = await page.locator('.row[data-kind="out"]').last().evaluate(colour);
  assert.equal(await line.first().evaluate(colour), plain);
  await visitor.leave();
}

/** Beside a narrow cluster nothing is cut off, or drawn across a member. */
async function narrowCluster(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP });
  const { page } = visitor;
  for (let more = 0; more < 3; more += 1) await visitor.newShell();
  await visitor.types("etcdctl put a 1", "OK");
  await widenTerminal(visitor);
  const clients = page.locator(".learn-client");
  await visitor.until(async () => (await clients.count()) >= 3, "the shells don't stand at their member");
  assert.deepEqual((await visitor.byTestId("stage").locator(".scene").evaluate(findLayoutProblems)).problems, []);
  await visitor.showTab("log");
  assert.ok(await page.locator(".log-picture").evaluate((it) => it.scrollWidth <= it.clientWidth), "words at the log's edge");
  await visitor.leave();
}

/** The heap has as many places as its heading says, whatever ended how. */
async function heap(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP });
  const { page } = visitor;
  await page.getByRole("tab", { name: /^租约/ }).click();
  // With the clock running, the 2 s lease could expire at any point of the test.
  await visitor.pause();
  const read = () => page.evaluate(() =>
    JSON.stringify([".pile li > button", ".pile li > span"].map((selector) => document.querySelectorAll(selector).length)));
  const shows = async (living, ended) => {
    const wanted = JSON.stringify([living, ended]);
    let shown;
    await visitor.until(async () => (shown = await read()) === wanted, () => `${shown}, not ${wanted}`);
  };
  for (const ttl of [60, 2, 50]) await visitor.type(`etcdctl lease grant ${ttl}`);
  await visitor.type("etcdctl lease revoke $LEASE");
  await shows(2, 1);
  // Once the 2 s lease has expired, etcd pops the ended leases from the top of the heap.
  await visitor.advance(3_000);
  await shows(1, 0);
  await visitor.leave();
}

/** A step is done when its effect is there, also by a program of one's own. */
async function lessonInGo(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...LAPTOP, query: "&lesson=lock&step=5" });
  const { page } = visitor;
  const step = page.locator("#player-title").filter({ hasText: "fencing token（防护令牌）" }).first();
  await step.waitFor();
  await visitor.exec(`cat > late.go <<'EOF'
package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	mine := clientv3.Compare(clientv3.CreateRevision("token"), "=", 1)
	done, err := cli.Txn(context.TODO()).If(mine).Then(clientv3.OpPut("result", "late")).Commit()
	fmt.Println(done.Succeeded, err)
}
EOF`);
  await visitor.types("go run late.go", "false <nil>");
  await page.locator("#step-then").filter({ hasText: "比较保证数据正确" }).waitFor();
  await visitor.leave();
}

export const visits = [
  ["gopher: an example speaks the page's language until it ran", speaks, { full: true }],
  ["gopher: what is missing here is said in Chinese", missing, { full: true }],
  ["gopher: of two runs one is stepped and stopped", stepsOne, { full: true }],
  ["gopher: small panes keep their buttons, tabs and news", smallPanes, { full: true }],
  ["gopher: a narrow cluster cuts nothing off", narrowCluster, { full: true }],
  ["gopher: the heap keeps an ended lease until that is at the top", heap],
  ["gopher: a lesson's step is done by a program", lessonInGo, { full: true }],
];
