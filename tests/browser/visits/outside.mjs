// Programs of this machine at the page's members, through `etcdscope-serve`.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

import { api } from "../api.mjs";
import { distPath } from "../build.mjs";
import { allowError } from "../page-errors.mjs";
import { nativeBinary } from "../tools.mjs";
import { Visitor } from "../visitor.mjs";

/** The program with free ports: where its members, its control and its page are. */
export async function served() {
  const free = ["--ports=0,0,0", "--control-port=0", "--app-port=0"];
  const child = spawn(nativeBinary("etcdscope-serve"), [...free, `--app-dir=${distPath()}`]);
  process.once("exit", () => child.kill());
  const addresses = [];
  for await (const line of createInterface(child.stdout)) {
    if (line === "ready") break;
    addresses.push(line.match(/http:\S+/)[0]);
  }
  const [infra1, infra2, infra3, control, page] = addresses;
  return { child, members: [infra1, infra2, infra3], control, page };
}

/** A program outside: it writes and reads as any client of the JSON gateway does. */
export const post = async (member, path, body) => {
  const answer = await fetch(`${member}/v3/${path}`, { method: "POST", body: JSON.stringify(body) });
  return answer.json();
};

async function outside(browser) {
  const { child, members, control, page } = await served();
  const base = new URL("/", page).href;
  const visitor = await Visitor.open(browser, base, { mode: "workbench", link: `${page}&lang=en` });
  assert.ok(!visitor.page.url().includes("key="), "the secret stays in the address");
  const put = await post(members[1], "kv/put", { key: "YQ==", value: "MQ==" });
  assert.equal(put.header.revision, "2");
  // It is drawn where it asks, under its program's name, and so is its request.
  // The server reads that name from /proc.
  if (process.platform === "linux") await visitor.page.locator(".learn-client__name", { hasText: /^node$/ }).first().waitFor();

  // Time stands: a call waits, and the page says so.
  await visitor.button(visitor.names.pause).click();
  const waits = post(members[0], "kv/put", { key: "YQ==", value: "Mg==" });
  const notice = visitor.byTestId("outside");
  await visitor.until(async () => (await notice.count()) && /1 external request is waiting/.test(await notice.innerText()), "no notice");
  await visitor.button(visitor.names.play).click();
  assert.equal((await waits).header.revision, "3");

  // What is shared never leads to this machine.
  await visitor.button("Share").click();
  const dialog = visitor.page.locator("#share");
  await dialog.getByRole("status").getByText(/only works on this machine/).waitFor();
  assert.ok(!(await dialog.innerHTML()).includes(new URL(base).host), "it leads to this machine");
  await (await visitor.exportItem("Save script")).waitFor();
  await visitor.page.keyboard.press("Escape");
  await visitor.page.keyboard.press("Escape");

  // Whoever looks at the past finds no member at home; the present has them again.
  await api(visitor.page).seek(1000);
  const refused = () => fetch(`${members[0]}/version`).then(() => false, () => true);
  await visitor.until(refused, "the past answers");
  await api(visitor.page).seek();
  await visitor.until(async () => !(await refused()), "the present doesn't answer");
  assert.equal((await post(members[0], "kv/range", { key: "YQ==" })).kvs[0].value, "Mg==");

  // A second page leaves the members to the first.
  const second = await visitor.context.newPage();
  await second.goto(`${base}?lang=en`);
  await second.getByTestId("outside").getByText("another browser tab").waitFor();
  await second.close();

  // A watch ends with its client, so the next command can run.
  const client = new AbortController();
  const watch = fetch(control, { method: "POST", body: "etcdctl watch a", signal: client.signal });
  await visitor.until(async () => (await api(visitor.page).output("control"))?.status === "holding", "the watch does not start");
  client.abort();
  await assert.rejects(watch);
  const said = await fetch(control, { method: "POST", body: "sim kill infra1" });
  assert.equal(said.status, 200);
  await visitor.until(refused, "a killed member answers");
  assert.equal((await fetch(control, { method: "POST", body: "sim reset" })).status, 200);
  await visitor.until(async () => !(await refused()), "the reset did not restart the member");
  assert.equal((await post(members[0], "kv/range", { key: "YQ==" })).header.revision, "1");
  child.kill();
  await visitor.until(async () => /has stopped/.test(await notice.innerText().catch(() => "")), "nobody ended");
  // It looks for its program, which is gone.
  allowError(/ws:|WebSocket|ERR_CONNECTION_REFUSED/);
  await visitor.leave();
}

export const visits = [["programs outside the page ask its members", outside]];
