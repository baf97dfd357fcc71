// The Go shell, and a request in five tongues beside it.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const NAMES = {
  en: {
    newGo: "New Go shell: run clientv3 calls one line at a time",
    copyGo: "Copy: Go (clientv3)",
    revision: "current revision when the request was handled",
  },
  zh: {
    newGo: "新建 Go 终端：逐行运行 clientv3 调用",
    copyGo: "复制：Go（clientv3）",
    revision: "处理请求时的当前 revision",
  },
};

/** A put in Go prints what Go prints, and its explanation shows the request in every notation. */
async function goAndTongues(browser, base, lang, options = {}) {
  const names = NAMES[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, ...options });
  await visitor.chooseFromMenu(names.newGo);
  const put = await visitor.type('cli.Put(ctx, "hello", "world")');
  assert.match(put.out[0], /^&\{Header:cluster_id:17237436991929493444 .* PrevKv:<nil>\}$/);
  const refused = await visitor.type("cli.Put(ctx)");
  assert.equal(refused.err[0], "not enough arguments in call to cli.Put");
  await visitor.type('PutKey("hello", "again")');
  const get = await visitor.type('GetKeyByVersion("hello", 2)');
  assert.match(get.out[0], /^请求key:hello,请求版本:2,获取结果：&\{Header:.*value:"world"/);
  const last = await visitor.type('cli.Put(ctx, "hello", "more")');
  assert.equal(last.err.length, 0);

  await visitor.showRequest();
  const text = (id) => visitor.byTestId(`tongue-${id}`).innerText();
  assert.match(await text("etcdctl"), /etcdctl put hello more/);
  assert.match(await text("go"), /cli\.Put\(ctx, "hello", "more"\)/);
  assert.match(await text("grpc"), /etcdserverpb\.KV\/Put \{[^]*"key": "aGVsbG8="/);
  assert.match(await text("curl"), /curl -X POST http:\/\/127\.0\.0\.1:2379\/v3\/kv\/put -d/);
  assert.ok((await text("answer")).includes(names.revision));
  assert.ok(await visitor.button(names.copyGo).isVisible());
  const wide = await visitor.page.evaluate(() =>
    document.documentElement.scrollWidth - document.documentElement.clientWidth);
  assert.ok(wide <= 0, `the page is ${wide} px too wide`);
  await visitor.leave();
}

/** A watch holds its tab until it is interrupted. */
async function goWatch(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.chooseFromMenu(NAMES.en.newGo);
  const watch = await visitor.type('WatchKey("hello")');
  assert.equal(watch.state, "holding");
  await visitor.prompt().focus();
  await visitor.page.keyboard.press("Control+c");
  await visitor.until(async () => (await visitor.shellState()) === "idle", "it does not end");
  await visitor.leave();
}

export const visits = [
  ["the Go shell and the five tongues, in English", (b, u) => goAndTongues(b, u, "en")],
  ["the Go shell and the five tongues, on a phone", (b, u) =>
    goAndTongues(b, u, "en", { viewport: { width: 390, height: 844 } }), { full: true }],
  ["a watch in the Go shell", goWatch, { full: true }],
];
