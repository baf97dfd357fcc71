// A real cluster on the simulator's ports, with injectable network faults and the compiled programs.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";

import { Cluster, waitFor } from "../../../scripts/procedures/cluster.mjs";

/** @typedef {import("../../../scripts/procedures/cluster.mjs").Member} Member */

export const RELEASE = "3.7.4";
/** The programs use etcd's default ports. In their own network, they cannot reach another etcd. */
export const IN_PRIVATE_NETWORK = ["--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
const CLIENT_PORTS = [2379, 22379, 32379];
/** A member that is behind a proxy listens this far above its advertised port. */
const PROXY_OFFSET = 100;

/** @param {number} port */
const urlOf = (port) => `http://127.0.0.1:${port}`;
/** @param {string} url */
const portOf = (url) => Number(new URL(url).port);

export class Testbed extends Cluster {
  /**
   * @param {string} bin The directory that holds etcd, etcdctl and etcdutl.
   * @param {string} programs The directory that holds the compiled programs.
   * @param {{size?: number, proxyClients?: boolean, electionMs?: number}} options Without `proxyClients`, a dead member
   *   refuses connections, as it would in production.
   */
  constructor(bin, programs, { size = 3, proxyClients = false, electionMs = 1000 }) {
    const urls = CLIENT_PORTS.slice(0, size).flatMap((port) => [urlOf(port), urlOf(port + 1)]);
    super(bin, urls, "");
    this.programs = programs;
    this.electionMs = electionMs;
    this.proxyClients = proxyClients;
    /** @type {import("node:child_process").ChildProcess[]} */
    this.children = [];
    const routes = this.members.flatMap(({ name, clientUrl, peerUrl }) => {
      /** @param {string} url */
      const route = (url) => ({ member: name, port: portOf(url), target: portOf(url) + PROXY_OFFSET });
      return [{ ...route(peerUrl), peerUrl }, ...(proxyClients ? [route(clientUrl)] : [])];
    });
    this.proxy = new Worker(new URL("proxy.mjs", import.meta.url), { workerData: routes });
  }

  /** @param {Member} member */
  start(member) {
    const { name, dataDir, clientUrl, peerUrl } = member;
    const clientPort = portOf(clientUrl) + (this.proxyClients ? PROXY_OFFSET : 0);
    const command =
      `etcd --name=${name} --data-dir=${dataDir} --initial-cluster=${this.initialCluster} ` +
      `--initial-advertise-peer-urls=${peerUrl} --listen-peer-urls=${urlOf(portOf(peerUrl) + PROXY_OFFSET)} ` +
      `--advertise-client-urls=${clientUrl} --listen-client-urls=${urlOf(clientPort)} --election-timeout=${this.electionMs}`;
    return super.start(member, command);
  }

  /** @param {Member} member */
  makeLeader(member) {
    const leaderUrl = this.status().find(({ isLeader }) => isLeader)?.url ?? "";
    if (leaderUrl === member.clientUrl) return;
    this.must(`etcdctl move-leader ${this.idOf(member)}`, { ETCDCTL_ENDPOINTS: leaderUrl });
  }

  /**
   * Replaces all network faults. An empty list heals the network.
   * @param {import("./proxy.mjs").Rule[]} rules
   */
  async setFaults(rules) {
    this.proxy.postMessage(rules);
    await once(this.proxy, "message");
  }

  /**
   * Starts a program. Its stdout and stderr are appended to the output of its earlier runs.
   * @param {string} name
   * @param {string[]} args
   */
  startProgram(name, ...args) {
    const path = join(this.directory, `${name}.out`);
    const file = openSync(path, "a");
    const child = spawn(join(this.programs, name), args, { env: {}, stdio: ["ignore", file, file] });
    this.children.push(child);
    // `go run` reports a failure in the same way.
    const exited = once(child, "exit").then(([code]) => {
      if (code) appendFileSync(path, `exit status ${code}\n`);
    });
    return {
      exited,
      kill() {
        child.kill("SIGKILL");
        return exited;
      },
      /** @param {string} text */
      printed: (text) => waitFor(`${name} to print ${text}`, () => this.output(name).includes(text)),
    };
  }

  /**
   * Everything that a program has printed in all its runs.
   * @param {string} name
   */
  output(name) {
    return readFileSync(join(this.directory, `${name}.out`), "utf8");
  }

  async remove() {
    for (const child of this.children) child.kill("SIGKILL");
    await this.proxy.terminate();
    await super.remove();
  }
}
