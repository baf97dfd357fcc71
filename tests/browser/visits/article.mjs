// An article held against etcd: pasted by keyboard, its outputs marked, its commands run in the
// terminal; it travels with the visit's link, and stays text whatever it holds.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Visitor } from "../visitor.mjs";

const TEXT = `# Keys <img src=x onerror="document.title='broken'">

\`\`\`
$ etcdctl put tea green
OK
$ etcdctl get tea
tea
black
\`\`\`

Once there were folders:

\`\`\`
$ etcdctl ls /
\`\`\`

\`\`\`
$ etcdctl lease grant 200
lease 694d71ddacfda227 granted with TTL(200s)
$ etcdctl put session on --lease=694d71ddacfda227
OK
\`\`\`
`;

const WORDS = {
  en: {
    open: "Check an article", check: "Check article", run: "Run all",
    counts: ["3 matching", "1 different", "1 cannot run"], leave: "Close article",
  },
  zh: {
    open: "检查一篇文章", check: "开始检查", run: "全部运行",
    counts: ["3 与 etcd 一致", "1 不一致", "1 无法运行"], leave: "关闭文章",
  },
};

/** The article that shows, once all of it is known. */
async function checked(visitor) {
  const article = visitor.byTestId("article");
  await article.locator('.verdicts[data-over="true"]').waitFor();
  return article;
}

const paste = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  const { page } = visitor;
  await visitor.types("etcdctl put mine 1", "OK");
  await visitor.openLessons();
  await visitor.button(words.open).press("Enter");
  const field = page.locator("#article-text");
  await field.fill(TEXT);
  await visitor.button(words.check).press("Enter");
  const article = await checked(visitor);
  assert.ok((await article.boundingBox()).width > 0.9 * page.viewportSize().width, "the report fills the window");
  const counts = await article.locator(".verdicts li").allInnerTexts();
  assert.deepEqual(counts.map((it) => it.replace("≠", "").trim()), words.counts);
  const different = article.locator('.finding[data-verdict="different"]');
  assert.deepEqual(await different.locator("dd").allInnerTexts(), ["black", "green"]);
  assert.match(await different.locator("dt").first().innerText(), /\b8\b/);
  const old = article.locator('.finding[data-verdict="impossible"]');
  assert.match(await old.innerText(), /etcdctl get \/ --prefix --keys-only/);
  assert.equal(await article.locator("img").count(), 0, "the text stays text");

  await visitor.button(words.run).click();
  await visitor.until(
    async () => (await visitor.transcript()).some(([, text]) => text.includes("put session")),
    "the last command did not run",
  );
  // While commands run the same button stops them.
  await visitor.button(words.run).waitFor();
  const got = await visitor.exec("etcdctl get session");
  assert.equal(got.stdout, "session\non\n", "the lease is the one of this cluster");
  const link = await api(page).link();
  await visitor.button(words.leave).click();
  await visitor.openPlayground();
  await visitor.types("etcdctl get mine", "mine", "1");
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench", link });
  await checked(other);
  assert.equal((await other.exec("etcdctl get tea")).stdout, "tea\ngreen\n");
  await other.leave();
};

/** A text of 5,000 lines: the page goes on answering while it is checked. */
async function long(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const part = (at) => `Step ${at}.\n\n\`\`\`\n$ etcdctl put key${at} v${at}\nOK\n\`\`\`\n`;
  const text = Array.from({ length: 720 }, (_, at) => part(at)).join("\n");
  const file = visitor.page.getByLabel("Choose a file…");
  await file.setInputFiles({ name: "long.md", mimeType: "text/markdown", buffer: Buffer.from(text) });
  const article = visitor.byTestId("article");
  await article.locator(".verdicts").waitFor();
  await visitor.button("Show console").click();
  await visitor.types("etcdctl put meanwhile 1", "OK");
  await checked(visitor);
  assert.match(await article.locator(".verdicts li").first().innerText(), /720 matching/);
  await visitor.leave();
}

export const visits = [
  ["an article pasted, in English", paste("en")],
  ["an article of 5,000 lines", long, { full: true }],
];
