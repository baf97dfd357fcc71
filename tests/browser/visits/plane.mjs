// A control plane's node: a backup, a restore, and the manifest that the kubelet follows.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { codeEditor } from "../editor.mjs";
import { Visitor } from "../visitor.mjs";

const SHOWN = "--endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt "
  + "--cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key";
const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const NAMES = {
  en: { save: "Save" },
  zh: { save: "保存" },
};

const exam = (lang, options) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, {
    mode: "workbench",
    lang, query: "&world=kubeadm=true", leader: /controlplane/, ...options,
  });
  // The small Kubernetes in it is fetched.
  await visitor.health("revision", /r1\d{3}/);
  const meet = await visitor.page.evaluate(() => {
    const boxes = (what) => [...document.querySelectorAll(what)].map((it) => it.getBoundingClientRect());
    const buttons = boxes("header button");
    return boxes(".health .fact").some((fact) => buttons.some((button) => button.width
      && fact.left < button.right && button.left < fact.right
      && fact.top < button.bottom && button.top < fact.bottom));
  });
  assert.equal(meet, false, "a figure lies over a button");
  const pods = async () => (await visitor.type("kubectl get pods -A")).out.join("\n");
  assert.match(await pods(), /etcd-controlplane +1\/1 +Running[^]*web-/);
  const saved = await visitor.type(`etcdctl ${SHOWN} snapshot save /opt/a.db`);
  assert.equal(saved.out[0], "Snapshot saved at /opt/a.db");
  await visitor.type(`etcdctl ${SHOWN} del /registry/pods/shop --prefix`);

  // The old way is refused; its help is folded, and the line that works stands below.
  await visitor.type("etcdctl snapshot restore /opt/a.db --data-dir /var/lib/b");
  assert.equal(await visitor.page.locator("details.usage:not([open])").count(), 1);
  const offered = visitor.page.locator('[data-kind="hint"] button').last();
  assert.match(await offered.innerText(), /etcdutl snapshot restore/);
  await visitor.type("etcdutl snapshot restore /opt/a.db --data-dir /var/lib/b");

  await visitor.prompt().focus();
  await visitor.page.keyboard.type(`vi ${MANIFEST}`);
  await visitor.page.keyboard.press("Enter");
  const editor = codeEditor(visitor.page, MANIFEST);
  await editor.waitFor();
  const text = await editor.inputValue();
  const wanted = text.replace("path: /var/lib/etcd\n", "path: /var/lib/b\n");
  if (options?.hasTouch) {
    await editor.tap();
    await visitor.page.getByText("-- INSERT --").waitFor();
    await editor.fill(wanted);
    await visitor.button(NAMES[lang].save).click();
  } else {
    const { keyboard } = visitor.page;
    await keyboard.type("GddoX");
    await visitor.page.getByText("-- INSERT --").waitFor();
    await keyboard.press("Escape");
    await keyboard.type("uu:%s#path: /var/lib/etcd$#path: /var/lib/b#\n");
    assert.equal(await editor.inputValue(), wanted);
    await keyboard.type(":wq\n");
  }
  await visitor.prompt().waitFor();
  await visitor.type("sleep 15");
  await visitor.until(async () => /web-/.test(await pods()), "the shop's Pods are not back");
  await visitor.leave();
};

/** The exam's variants: a name, and the lines that go with it. */
const TASKS = readFileSync(new URL("../../native/session/control_plane/tasks.txt", import.meta.url), "utf8")
  .replaceAll("MARK", `etcdctl ${SHOWN} del /registry/pods/shop --prefix`)
  .split("== ").slice(1)
  .map((task) => [task.slice(0, task.indexOf("\n")), task.slice(task.indexOf("\n") + 1).trimEnd()]);

/** Types the lines one by one, or pastes all and runs them; then the shop's Pods are back. */
const variant = (text, pasted, lang, options) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, {
    mode: "workbench",
    lang, query: "&world=kubeadm=true", leader: /controlplane/, ...options,
  });
  await visitor.health("revision", /r1\d{3}/);
  // What an exam waits for is not what is tried.
  await visitor.type("sim speed 20");
  if (pasted) {
    await visitor.paste(text);
    await visitor.page.locator("#run-lines").waitFor();
    await visitor.page.keyboard.press("Enter");
    const last = text.split("\n").at(-1).replace(/^sudo /, "");
    await visitor.until(async () => (await visitor.lastAnswer()).command?.includes(last)
      && (await visitor.shellState()) !== "running", "the last line does not run");
  } else {
    for (const line of text.replaceAll("\\\n", "").split("\n")) {
      const { err } = await visitor.type(line);
      assert.deepEqual(err.filter((it) => /error|refused|not available|not supported/i.test(it)), [], line);
    }
  }
  const pods = async () => (await visitor.exec("kubectl get pods -A")).stdout;
  await visitor.until(async () => /etcd-controlplane +1\/1 +Running[^]*web-/.test(await pods()),
    "the shop's Pods are not back");
  await visitor.leave();
};

/** Each is typed and pasted, in both languages, once on a desktop and once on a telephone. */
const variants = TASKS.flatMap(([name, text], at) => {
  const [one, other] = at % 2 ? ["zh", "en"] : ["en", "zh"];
  return [
    [`plane: typed: ${name}`, variant(text, false, one, at % 4 < 2 ? {} : PHONE), { full: true, matrix: at % 2 === 1 }],
    [`plane: pasted: ${name}`, variant(text, true, other, at % 4 < 2 ? PHONE : {}), { full: true, matrix: at % 2 === 0 }],
  ];
});

export const visits = [
  ...variants,
  ["plane: save, restore and the manifest", exam("en")],
  ["plane: the same in Chinese, on a telephone", exam("zh", PHONE), { full: true }],
];
