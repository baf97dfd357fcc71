// A service as somebody runs it who writes Go for a living: a pasted listing of some length, three
// runs of it with words of their own, one that dies; and what of that is there after a reload.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const LAPTOP = { viewport: { width: 1366, height: 768 } };
const PHONE = { viewport: { width: 390, height: 844 } };

/** Registers under a lease, or watches who is there. */
const SERVICE = `// Runs three times:
//
//	go run service.go -role=watch
//	go run service.go -id=a
package main

import (
	"context"
	"flag"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var (
	role = flag.String("role", "service", "service or watch")
	id   = flag.String("id", "a", "the service's name")
	addr = flag.String("addr", "10.0.0.1:8080", "where it is, a word that is long enough to leave no room beside this line")
)

func main() {
	flag.Parse()
	ctx := context.Background()
	cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:22379"}, DialTimeout: 5 * time.Second})
	if *role == "watch" {
		for resp := range cli.Watch(ctx, "/s/", clientv3.WithPrefix()) {
			for _, event := range resp.Events {
				fmt.Printf("%s %s\\n", event.Type, event.Kv.Key)
			}
		}
	}
	grant, _ := cli.Grant(ctx, 5)
	cli.Put(ctx, "/s/"+*id, *addr, clientv3.WithLease(grant.ID))
	kept, _ := cli.KeepAlive(ctx, grant.ID)
	for range kept {
	}
}
`;

async function pasted(browser, base, options) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...options });
  await visitor.paste(SERVICE);
  await visitor.byTestId("program-code").waitFor();
  return visitor;
}

/** What people type behind a program's name is read whole. */
async function words(browser, base) {
  for (const options of [LAPTOP, PHONE]) {
    const visitor = await pasted(browser, base, options);
    const field = visitor.page.getByRole("textbox", { name: "arguments", exact: true });
    await field.fill("-name=a -addr=10.0.0.1:8080");
    const hidden = await field.evaluate((it) => it.scrollWidth - it.clientWidth);
    assert.ok(hidden <= 0, `${hidden} pixels of it are out of sight`);
    await visitor.leave();
  }
}

/** Three runs: their rows say who is who, all look well, and a reload leaves them in sight. */
async function three(browser, base) {
  const visitor = await pasted(browser, base, LAPTOP);
  const { page } = visitor;
  const field = page.getByRole("textbox", { name: "arguments", exact: true });
  for (const line of ["-role=watch", "-id=order-1", "-id=order-2"]) {
    await field.fill(line);
    await visitor.button("Run").click();
    await visitor.until(async () => (await visitor.shellState()) !== "idle", `${line} does not run`);
    await visitor.advance(1000);
  }
  const tabs = async () => (await page.locator("[data-job] .learn-client__name").allInnerTexts()).map((text) => text.trim());
  const named = async () => /watch.*,.*order-1,.*order-2$/s.test((await tabs()).join());
  await visitor.until(named, async () => `they are called ${await tabs()}`);
  assert.equal(await page.locator("[data-act=stop-job]").count(), 3);
  assert.equal(await page.locator(".spinner").count(), 0, "one looks as if it waited");
  // One dies, and the watcher stands beside the other.
  await visitor.exec("sim kill service.go -id=order-1");
  await visitor.advance(8000);
  await page.locator("[data-job] .learn-client__name").filter({ hasText: /watch/ }).click();
  await page.getByText("DELETE /s/order-1").waitFor();
  await page.reload();
  await visitor.settled();
  await page.getByText("DELETE /s/order-1").waitFor();
  await visitor.byTestId("program-code").waitFor();
  await visitor.leave();
}

/** What variables hold stands behind the code, never over it, and in a row of its own. */
async function values(browser, base) {
  const visitor = await pasted(browser, base, LAPTOP);
  const { page } = visitor;
  const line = visitor.button("Step over");
  const now = page.locator(".code-line[data-at=now]");
  await visitor.until(async () => {
    await line.click();
    await visitor.keepDrawing(100);
    return (await now.count()) > 0 && /cli\.Put/.test(await now.innerText());
  }, "it does not come to its long line");
  const value = now.locator(".code-value");
  await value.waitFor();
  const coversCode = await value.evaluate((it) => {
    const [range, own] = [document.createRange(), it.getBoundingClientRect()];
    range.setStart(it.parentElement, 0);
    range.setEndBefore(it);
    const meets = (box) => box.right > own.left + 1 && box.left < own.right && box.bottom > own.top + 2 && box.top < own.bottom - 2;
    return [...range.getClientRects()].some(meets);
  });
  assert.ok(!coversCode, "it covers code");
  const row = page.getByRole("group", { name: "Variables", exact: true });
  assert.match(await row.innerText(), /ctx = /);
  await visitor.leave();
}

export const visits = [
  ["a program's arguments are read whole, on a telephone too", words],
  ["three runs of a program look well, say who they are, and are there after a reload", three, { full: true }],
  ["a program's values don't cover its code", values, { full: true }],
];
