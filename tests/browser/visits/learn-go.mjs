// Go in the Learn view: pasted snippets, and a lesson's program.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { PHONE, Student } from "../lessons.mjs";

/** The shapes in which articles print Go, each with a line of its output. */
const SNIPPETS = [
  [
    '// Saves.\nfunc Save(key, value string) {\n\t_, err := cli.Put(context.TODO(), key, value)\n\tfmt.Println("saved", err)\n}',
    "saved <nil>",
  ],
  [
    'func Unclosed(key string, rev int64) {\n\tr, _ := cli.Get(ctx, key, clientv3.WithRev(rev))\n\tfmt.Println("found", r.Count)',
    "found 1",
  ],
  ['var name = flag.String("name", "ready", "")\n\nfunc init() {\n\tfmt.Println(*name)\n}', "ready"],
  ['r, _ := cli.Delete(ctx, "hello")\nfmt.Println("removed", r.Deleted)', "removed 1"],
  [
    'func Follow(key string) {\n\tc := cli.Watch(ctx, key)\n\tfmt.Println("following")\n\tfor {\n\t\tfmt.Println("got", len((<-c).Events))\n\t}\n}',
    "following",
  ],
];

async function pastedSnippets(browser, base) {
  const student = await Student.open(browser, base);
  const editor = student.page.getByRole("region", { name: "Go editor" });
  for (const [snippet, output] of SNIPPETS) {
    await student.paste(snippet);
    await editor.getByRole("button", { name: "Run" }).click();
    await student.printed(output);
  }
  await student.enter("etcdctl put hello world", "OK");
  await student.printed("got 1");
  for (const panel of [".code", ".terminal", ".store"]) assert.equal(await student.inView(panel), 1, panel);
  await student.leave();
}

async function waysIn(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=core-keys" });
  await student.atStep(1);
  await student.page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.activeElement.blur();
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, SNIPPETS[0][0]);
  await student.button("Close the Go editor").click();
  await student.enter("go run main.go", "saved <nil>");
  await student.goButton().click();
  await student.page.locator(".cm-line", { hasText: "func Save" }).waitFor();
  await student.page.goBack();
  await student.atStep(1);
  await student.leave();
}

async function editedLesson(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=article" });
  await student.page.locator(".code-line", { hasText: "/services/" }).waitFor();
  await student.page.getByText("Edit", { exact: true }).click();
  const source = codeEditor(student.page, "Source code");
  const edit = async (from, to) => source.fill((await source.inputValue()).replace(from, to));
  await edit("cli.Get", "cli.Gte");
  await student.mainButton().click();
  await student.page
    .locator(".program-errors")
    .getByText(/^line 13: /)
    .first()
    .waitFor();
  await student.button("Reset example").click();
  await student.button("Reset example").waitFor({ state: "hidden" });
  await edit("%s = %s", "%s is at %s");
  await student.finishStep();
  await student.printed("/services/web/1 is at 10.0.0.11:8080");
  await edit("/services/", "/config/");
  await student.button("Run again").click();
  await student.printed("/config/limit is at 150");
  await student.leave();
}

async function badgeOnPhone(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=core-go", viewport: PHONE });
  await student.finishStep();
  await student.page.locator(".code-effect").getByText("created revision 2").waitFor();
  assert.ok(await student.byTestId("program-code").evaluate((code) => code.scrollWidth <= code.clientWidth));
  await student.leave();
}

export const visits = [
  ["Go in Learn: a lesson's program can be edited and run", editedLesson],
  ["Go in Learn: pasted snippets run", pastedSnippets, { full: true }],
  ["Go in Learn: a paste outside the prompt and a button open the editor", waysIn, { full: true }],
  ["Go in Learn: a phone wraps the code and shows outcomes in it", badgeOnPhone, { full: true }],
];
