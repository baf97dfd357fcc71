// TCP proxies on loopback that can stall or delay traffic. This runs as a worker thread, because
// the scenarios block their own thread while they run etcdctl.

import { connect, createServer } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";

/**
 * @typedef {object} Route
 * @property {number} port The port that the proxy listens on.
 * @property {number} target The port that the member listens on.
 * @property {string} member
 * @property {string} [peerUrl] Set if this route leads to the member's peer port.
 */

/**
 * Applies to the bytes that `from` sends to `to`. Each is a member's name, "client" or "*".
 * @typedef {object} Rule
 * @property {string} from
 * @property {string} to
 * @property {number | "stall"} delayMs
 */

const POLL_MS = 20;

/** @type {Route[]} */
const routes = workerData;
/** @type {Rule[]} */
let rules = [];
parentPort?.on("message", (newRules) => {
  rules = newRules;
  parentPort?.postMessage("applied");
});

/**
 * @param {string} from
 * @param {string} to
 */
function delayOf(from, to) {
  const matches = (/** @type {Rule} */ rule) => [from, "*"].includes(rule.from) && [to, "*"].includes(rule.to);
  return rules.find(matches)?.delayMs ?? 0;
}

/**
 * Copies one direction of a connection, in order.
 * @param {import("node:net").Socket} source
 * @param {import("node:net").Socket} sink
 * @param {() => Rule["delayMs"]} currentDelay
 */
function forward(source, sink, currentDelay) {
  let queue = Promise.resolve();
  /** @param {() => void} deliver */
  const enqueue = (deliver) => {
    const sentAt = Date.now();
    const isDue = () => {
      const delayMs = currentDelay();
      return delayMs !== "stall" && Date.now() >= sentAt + delayMs;
    };
    queue = queue.then(async () => {
      while (!isDue()) await delay(POLL_MS);
      deliver();
    });
  };
  source.on("data", (bytes) => enqueue(() => sink.write(bytes)));
  source.on("close", () => enqueue(() => sink.end()));
  // A reset is followed by "close".
  source.on("error", () => {});
}

for (const { port, target, member, peerUrl } of routes) {
  createServer({ noDelay: true }, (incoming) => {
    const outgoing = connect({ port: target, host: "127.0.0.1", noDelay: true });
    let caller = peerUrl ? "unknown peer" : "client";
    // Each request that carries Raft messages names its sender in this header.
    incoming.on("data", (bytes) => {
      const sender = /^X-PeerURLs: (\S+)/im.exec(bytes.toString("latin1"))?.[1];
      if (sender) caller = routes.find((route) => route.peerUrl === sender)?.member ?? caller;
    });
    forward(incoming, outgoing, () => delayOf(caller, member));
    forward(outgoing, incoming, () => delayOf(member, caller));
  }).listen(port, "127.0.0.1");
}
