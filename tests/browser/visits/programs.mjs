// Whole Go programs in the page: what they print is what compiled Go printed, and they go along with
// time, links and what was kept.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { api } from "../api.mjs";
import { codeEditor } from "../editor.mjs";
import { ROOT } from "../browser.mjs";
import { Visitor } from "../visitor.mjs";

const program = (name) => readFileSync(join(ROOT, "tests/data/goprograms", name), "utf8");

async function runs(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const fetched = () => visitor.requests.filter((it) => it.includes("gorun")).length;
  assert.equal(fetched(), 0, "nobody has a program yet");
  await visitor.exec(`cat > txn.go <<'EOF'\n${program("txn.go")}EOF`);
  const { stdout, stderr, exitCode } = await visitor.exec("go run txn.go");
  assert.deepEqual([stdout, stderr, exitCode], [program("txn.golden"), "", 0]);
  assert.ok(fetched() > 0);

  await visitor.exec("cat > wrong.go <<EOF\npackage main\nfunc main() { x := 1 }\nEOF");
  const wrong = await visitor.type("go run wrong.go");
  assert.deepEqual(wrong.err, ["# command-line-arguments", "./wrong.go:2:15: declared and not used: x"]);

  // The link brings the program, and what it did.
  await visitor.pause();
  const [hash, link] = [await visitor.hash(), await api(visitor.page).link()];
  const other = await Visitor.open(browser, base, { mode: "workbench", link });
  await other.until(async () => (await other.hash()) === hash, "another hash behind the link");
  await other.leave();
  await visitor.leave();
}

/** The tab with the program: its text, and where the marked line stands. */
async function opened(browser, base, options) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", ...options });
  const { page } = visitor;
  await visitor.openGoEditor();
  await page.locator("select.program-name").selectOption("tutorial.go");
  const field = codeEditor(page, "Source code");
  await field.waitFor();
  const now = page.locator(".code-line[data-at=now]");
  const stands = async (wanted) => {
    let last = "";
    const looks = async () => ((last = (await now.count()) ? await now.innerText() : ""), wanted.test(last));
    await visitor.until(looks, () => `it stands at "${last}", not ${wanted}`);
  };
  return { visitor, page, field, stands };
}

async function steps(browser, base) {
  const { visitor, page, field, stands } = await opened(browser, base);
  await field.fill(`package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	for i := 0; i < 2; i++ {
		resp, err := cli.Put(context.TODO(), "n", fmt.Sprint(i))
		fmt.Println(resp.Header.Revision, err)
	}
}
`);
  const line = visitor.button("Step over");
  await line.click();
  await stands(/cli, _ := clientv3.New/);
  await line.click();
  await line.click();
  await stands(/cli\.Put.*i = 0/);
  // Its member dies between two lines: the call finds nobody.
  await visitor.exec("sim kill infra1");
  await line.click();
  await visitor.button("Calls to etcd").click();
  await page.locator(".program-calls li", { hasText: "no response yet" }).waitFor();
  await visitor.button("Stop").click();
  await visitor.until(async () => (await visitor.shellState()) === "idle", "it does not stop");
  await visitor.leave();
}

/** A listing without a `main`, a mistake, and what is there after a reload. */
async function edits(browser, base) {
  const { visitor, page, field } = await opened(browser, base);
  const listing = `package src

import (
	"context"
	"fmt"

	"github.com/coreos/etcd/clientv3"
)

func PutKey(key string, value string) {
	cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	resp, err := cli.Put(context.Background(), key, value)
	fmt.Println(resp.Header.Revision, err)
}
`;
  // By mouse and keys, as one does.
  await visitor.byTestId("program-code").click({ position: { x: 200, y: 60 } });
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(listing);
  await visitor.button("Run").click();
  const answered = async () => (await visitor.lastAnswer()).out.includes("2 <nil>");
  await visitor.until(answered, "the listing does not run");
  assert.equal(await field.inputValue(), listing, "Run leaves the lines, and so the breakpoints, where they are");

  // What lies beneath its call.
  await page.locator(".code-effect", { hasText: "created revision 2" }).click();
  const beneath = visitor.byTestId("beneath");
  const text = await beneath.innerText();
  for (const part of ["clientv3.KV", 'Op{t: tPut key: "hello" val: "world"}', "infra1", "etcdserverpb.KV/Put", "#9", "rev 2", "PrevKv:<nil>"]) {
    assert.ok(text.includes(part), `${part} is missing in\n${text}`);
  }

  const wrong = (await field.inputValue()).replace("fmt.Println(resp.Header.Revision, err)", "x := errr");
  await field.fill(wrong);
  await visitor.button("Run").click();
  await page.locator(".program-errors").getByText("undefined: errr").waitFor();
  await page.locator(".code-line[data-at=wrong]", { hasText: "x := errr" }).waitFor();

  await page.reload();
  await visitor.settled();
  await field.waitFor();
  assert.equal(await field.inputValue(), wrong);
  await visitor.leave();
}

/** A listing goes home as a program: with its `main`, the client of today, and what it needs. */
async function goesHome(browser, base) {
  const { visitor, page, field } = await opened(browser, base);
  await field.fill(`// Puts it: go run put.go
package src

import (
   "context"

   "github.com/coreos/etcd/clientv3"
)

var all = []string{"127.0.0.1:2379", "127.0.0.1:22379"}

func Put(key string) {
   cli,_ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:22379"}})
   cli.Put(context.Background(), key, "") // put it
}
`);
  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: "Export", exact: true }).click();
  const saved = await download;
  assert.equal(saved.suggestedFilename(), "tutorial.zip");
  // Its files are stored as they are.
  const files = readFileSync(await saved.path(), "utf8");
  for (const part of [
    "main.go// Puts it: go run .\npackage main\n\nimport (\n\t\"context\"\n\n\tclientv3 \"go.etcd.io/etcd/client/v3\"\n)\n",
    // Who asks several goes on to; one that a lone etcd isn't is told of.
    'In etcdscope, the program used "127.0.0.1:22379"\nconst endpoint = "127.0.0.1:2379"\n',
    '\nvar all = []string{"127.0.0.1:2379", "127.0.0.1:22379"}\n',
    "\tcli, _ := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}})\n",
    '\nfunc main() {\n\tPut("hello")\n}\n',
    "go.modmodule program\n\ngo 1.27\n\nrequire go.etcd.io/etcd/client/v3 v3.7.4\n",
    "go.sumgithub.com/",
  ]) {
    assert.ok(files.includes(part), `${part} is missing in\n${files}`);
  }
  await visitor.leave();
}

const WORKS = `package main

import (
	"fmt"
	"os"
	"time"
)

func main() {
	for {
		fmt.Println("works", os.Args[1])
		time.Sleep(time.Second)
	}
}
`;

/** A program that is pasted at a prompt opens in the editor; what that shows is what runs. */
const pasted = (lang) => async (browser, base) => {
  const words = {
    en: { text: "Source code", again: "Reset example" },
    zh: { text: "源代码", again: "还原示例" },
  }[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  const { page } = visitor;
  const text = 'package main\n\nimport "fmt"\n\nfunc main() {\n\tfmt.Println("one")\n}\n';
  await visitor.paste(text);
  const field = codeEditor(page, words.text);
  await field.waitFor();
  assert.equal(await field.inputValue(), text);
  await visitor.types("go run main.go", "one");
  await field.fill(text.replace("one", "two"));
  await visitor.types("go run main.go", "two");
  await visitor.type("echo 'package main' > main.go");
  await visitor.until(async () => (await field.inputValue()) === "package main\n",
    "the editor shows another text than the file");
  // One that says how it is run is called that, though an example has the same name.
  await visitor.prompt().focus();
  await visitor.paste(`// go run tutorial.go -id=a\n${text.replace("one", "three")}`);
  await visitor.until(async () => (await field.inputValue()).includes("three"), "it does not show");
  await visitor.types("go run tutorial.go", "three");
  // Back to the example: one's own text is another program from now on.
  await visitor.button(words.again).click();
  await visitor.until(async () => !(await field.inputValue()).includes("three"), "it stays");
  const programs = page.locator("select.program-name");
  await programs.focus();
  await programs.selectOption("tutorial2.go");
  await visitor.until(async () => (await field.inputValue()).includes("three"), "it is lost");
  await visitor.leave();
};

/** One file runs three times, each with words of its own, and is stopped by itself. */
async function instances(browser, base) {
  const { visitor, page, field } = await opened(browser, base);
  await visitor.button("New").click();
  await visitor.until(async () => (await field.inputValue()).includes("clientv3.New"), "no new program");
  await field.fill(WORKS);
  const words = page.getByRole("textbox", { name: "arguments", exact: true });
  const runs = visitor.byTestId("program-instances").getByRole("button");
  for (const [nth, name] of ["a", "b", "c"].entries()) {
    await words.fill(name);
    if (nth) await visitor.button("Run").click();
    else await words.press("Enter");
    if (nth) await visitor.until(async () => (await runs.count()) === nth + 1, `${name} doesn't run`);
  }
  // A service has no answer that one could jump to.
  await api(page).advance(20_000);
  assert.equal(await visitor.button("Jump to the response").count(), 0);
  const second = runs.filter({ hasText: / b$/ });
  await second.click();
  await visitor.until(async () => !/works [ac]/.test(await page.getByRole("log").innerText()), "another program's output shows");
  assert.match(await page.getByRole("log").innerText(), /works b/);
  // It alone stands still, and goes on.
  await visitor.button("Freeze").click();
  await visitor.button("Thaw").click();
  await visitor.button("Disconnect").click();
  await visitor.button("Reconnect").click();
  await visitor.button("Stop").click();
  await visitor.until(async () => (await runs.count()) === 2, "it does not stop");
  assert.doesNotMatch((await runs.allInnerTexts()).join(), / b/);

  // Another name goes with it, also among the visit's files. A sample has this name too.
  const name = page.getByRole("textbox", { name: "File name", exact: true });
  await name.fill("service");
  await name.press("Enter");
  await visitor.until(async () => /service\.go/.test((await visitor.exec("ls")).stdout), "no such file");
  assert.doesNotMatch((await visitor.exec("ls")).stdout, /main\.go/);
  assert.equal(await field.inputValue(), WORKS);
  await visitor.leave();
}

async function fileNames(browser, base) {
  const { visitor, page, field } = await opened(browser, base);
  const name = page.getByRole("textbox", { name: "File name", exact: true });
  const rename = async (text) => {
    await name.fill(text);
    await name.press("Enter");
    return name.evaluate((input) => input.validationMessage);
  };
  const isSelected = (file) => visitor.until(
    async () => (await page.locator("select.program-name").inputValue()) === file, `${file} is not selected`);
  await visitor.button("New").click();
  await field.fill("package main // mine\n");
  assert.equal(await rename("service"), "");
  await isSelected("service.go");
  assert.equal(await field.inputValue(), "package main // mine\n");

  await visitor.button("New").click();
  await isSelected("main.go");
  assert.equal(await rename("service"), "You already have a program called “service.go”.");
  assert.match(await rename("a/b"), /use only letters, digits/);
  assert.equal(await rename("main"), "");

  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["package main\n\nfunc main() {}\n"], "tutorial.go"));
    document.querySelector("[data-testid=terminal]")
      .dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await isSelected("tutorial.go");
  assert.match(await field.inputValue(), /func main\(\) \{\}/);
  await visitor.leave();
}

export const visits = [
  ["a Go file can take a sample's name, but not another program's", fileNames],
  ["a pasted Go program opens in the editor, which shows what runs", pasted("en"), { full: true }],
  ["one program runs three times, and each is stopped by itself", instances, { full: true }],
  ["a Go program prints what compiled Go printed, here and behind a link", runs, { replay: true }],
  ["a Go program is stepped line by line", steps],
  ["a listing goes home as a program for a real etcd", goesHome],
  ["a listing gets a main, its mistakes stand at their lines, and it is kept", edits, { full: true }],
];
