// Plays each case's moves against real etcd, and rewrites output.golden.

import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

import { Testbed } from "../lesson-programs/testbed.mjs";

// As in the game, each move takes a fixed time.
const MOVE_MS = 400;
const WAIT_MS = 16_000;

const [bin, programs, casesPath] = process.argv.slice(2);
const testbed = new Testbed(bin, programs, { electionMs: 5000 });

function startClient(client) {
  const { title, name, member } = client;
  const child = spawn(join(programs, title), [name, testbed.members[member].clientUrl], {
    stdio: ["pipe", "pipe", "ignore"],
  });
  client.child = child;
  child.stdout.on("data", (text) => (client.output += text));
  // A step for a process that has exited shows up as missing output.
  child.stdin.on("error", () => {});
  testbed.children.push(child);
  return client;
}

async function play(moves, clients, offset) {
  const cuts = new Set();
  for (const move of moves) {
    const [verb, target, other] = move.split(" ");
    const client = clients.find(({ name }) => name === target);
    const child = client?.child;
    const links = [`m${target} m${other}`, `m${other} m${target}`];
    if (verb === "step") child.stdin.write("\n");
    else if (verb === "rerun") startClient(client);
    else if (verb === "compaction") testbed.must(`etcdctl compaction ${Number(target) + offset}`);
    else if (child) child.kill(verb === "pause" ? "SIGSTOP" : "SIGCONT");
    else if (verb === "cut") links.forEach((link) => cuts.add(link));
    else if (verb === "heal") links.forEach((link) => cuts.delete(link));
    else if (verb !== "wait") throw new Error(`the recorder cannot play "${move}"`);
    await testbed.setFaults(
      [...cuts].map((link) => link.split(" ")).map(([from, to]) => ({ from, to, delayMs: "stall" })),
    );
    await delay(verb === "wait" ? WAIT_MS : MOVE_MS);
  }
}

async function record({ title, setup, members, moves }) {
  await testbed.setFaults([]);
  await testbed.waitUntilHealthy();
  testbed.makeLeader(testbed.members[0]);
  const offset = JSON.parse(testbed.must('etcdctl del "" --from-key -w json')).header.revision - 1;
  for (const command of setup) testbed.must(`etcdctl ${command}`);
  const clients = members.map((member, index) => startClient({ title, name: "ABCD"[index], member, output: "" }));
  await delay(MOVE_MS);
  await play(moves, clients, offset);
  for (const { child } of clients) child.kill("SIGKILL");
  const renumber = (text) =>
    text
      .replace(/[0-9a-f]{16}/g, "ID")
      .replace(/(\(mod |^compaction |^watch )([1-9]\d*)/gm, (_, start, revision) => start + (revision - offset));
  return `# ${title}: ${moves.join(", ")}\n${clients.map(({ name, output }) => renumber(output).replace(/^(?=.)/gm, `${name} `)).join("")}`;
}

try {
  await testbed.startAll();
  let text = "";
  for (const entry of JSON.parse(readFileSync(casesPath, "utf8"))) text += await record(entry);
  writeFileSync(new URL("output.golden", import.meta.url), text);
} finally {
  await testbed.remove();
}
