// A cluster of real etcd processes on loopback, in a temporary directory.

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

const START_TIMEOUT_MS = 60_000;

/**
 * @typedef {object} Member
 * @property {string} name
 * @property {string} dataDir
 * @property {string} clientUrl
 * @property {string} peerUrl
 * @property {import("node:child_process").ChildProcess} [process]
 */

/**
 * @typedef {object} Status
 * @property {string} url
 * @property {boolean} isLeader
 * @property {number} bytes
 * @property {number} revision
 * @property {string} clusterId
 */

/**
 * @param {number} count
 * @param {number} [firstPort] The first of `count` consecutive ports. By default, the system picks them.
 * @returns {Promise<string[]>} URLs of distinct unused ports.
 */
export async function unusedUrls(count, firstPort) {
  const servers = Array.from({ length: count }, (_, index) =>
    createServer().listen(firstPort ? firstPort + index : 0, "127.0.0.1"),
  );
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => /** @type {import("node:net").AddressInfo} */ (server.address()).port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports.map((port) => `http://127.0.0.1:${port}`);
}

/**
 * Polls until a condition holds.
 * @param {string} description
 * @param {() => boolean} holds
 */
export async function waitFor(description, holds) {
  const deadline = Date.now() + START_TIMEOUT_MS;
  while (!holds()) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${description}`);
    await delay(200);
  }
}

export class Cluster {
  /** The shell that runs scripts and starts members. */
  shell = "bash";

  /**
   * @param {string} bin The directory that holds etcd, etcdctl and etcdutl.
   * @param {string[]} urls A client URL and a peer URL for each member.
   * @param {string} flags Added to each member's command line.
   */
  constructor(bin, urls, flags) {
    this.directory = mkdtempSync(join(tmpdir(), "etcdscope-procedures-"));
    this.flags = flags;
    /** @type {Member[]} */
    this.members = Array.from({ length: urls.length / 2 }, (_, index) => ({
      name: `m${index + 1}`,
      dataDir: join(this.directory, `m${index + 1}.etcd`),
      clientUrl: urls[2 * index],
      peerUrl: urls[2 * index + 1],
    }));
    this.initialCluster = this.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(",");
    // The caller's ETCDCTL_ variables are left out, so that no command can reach another cluster.
    /** @type {Record<string, string>} */
    this.env = { PATH: `${bin}:${process.env.PATH}`, ETCDCTL_ENDPOINTS: this.members[0].clientUrl };
  }

  /**
   * Returns the arguments with which the shell runs a script.
   * @param {string} script
   */
  #shellArguments(script) {
    // Without -f, zsh reads ~/.zshenv, which may point etcdctl at another cluster.
    return [...(this.shell.endsWith("zsh") ? ["-f"] : []), "-c", script];
  }

  /**
   * Runs a script in the shell.
   * @param {string} script
   * @param {Record<string, string>} [env]
   * @returns {{ok: boolean, stdout: string, output: string}}
   */
  run(script, env = {}) {
    const { status, stdout, stderr } = spawnSync(this.shell, this.#shellArguments(script), {
      cwd: this.directory,
      env: { ...this.env, ...env },
      // With a socket as its input, bash reads ~/.bashrc, which may point etcdctl at another cluster.
      stdio: ["ignore", "pipe", "pipe"],
      encoding: "utf8",
      maxBuffer: 1 << 26,
    });
    return { ok: status === 0, stdout, output: stdout + stderr };
  }

  /**
   * Runs a script that must succeed, and returns its standard output.
   * @param {string} script
   * @param {Record<string, string>} [env]
   */
  must(script, env) {
    const { ok, stdout, output } = this.run(`set -e\n${script}`, env);
    if (!ok) throw new Error(`failed: ${script}\n${output}`);
    return stdout;
  }

  /**
   * Returns the flags that the member's unit or manifest would contain.
   * @param {Member} member
   */
  flagsOf({ name, dataDir, clientUrl, peerUrl }) {
    /** @param {string} url */
    const listenUrl = (url) => url.replace(new URL(url).hostname, "127.0.0.1");
    return (
      `--name=${name} --data-dir=${dataDir} --initial-cluster=${this.initialCluster} --initial-cluster-state=new ` +
      `--initial-advertise-peer-urls=${peerUrl} --listen-peer-urls=${listenUrl(peerUrl)} ` +
      `--advertise-client-urls=${clientUrl} --listen-client-urls=${listenUrl(clientUrl)} ${this.flags}`
    );
  }

  /**
   * Starts a member, by default with its original command line.
   * @param {Member} member
   * @param {string} [command]
   */
  start(member, command) {
    const original = `etcd ${this.flagsOf(member)}`;
    const log = openSync(join(this.directory, `${member.name}.log`), "w");
    member.process = spawn(this.shell, this.#shellArguments(`exec ${command ?? original}`), {
      cwd: this.directory,
      env: { PATH: this.env.PATH },
      stdio: ["ignore", log, log],
    });
    return member.process;
  }

  /** Starts all members and waits until they serve. */
  async startAll() {
    for (const member of this.members) this.start(member);
    await this.waitUntilHealthy();
  }

  async waitUntilHealthy() {
    const env = { ETCDCTL_ENDPOINTS: this.members.map(({ clientUrl }) => clientUrl).join(",") };
    await waitFor("all members to be healthy", () => this.run("etcdctl endpoint health", env).ok);
  }

  /** @param {Member} member */
  async kill({ process }) {
    if (!process || process.exitCode !== null || process.signalCode !== null) return;
    process.kill("SIGKILL");
    await once(process, "exit");
  }

  async killAll() {
    await Promise.all(this.members.map((member) => this.kill(member)));
  }

  async remove() {
    await this.killAll();
    rmSync(this.directory, { recursive: true });
  }

  /**
   * What a member has logged since its last start.
   * @param {Member} member
   */
  log(member) {
    return readFileSync(join(this.directory, `${member.name}.log`), "utf8");
  }

  /**
   * The member's ID in hex, as `member list` prints it.
   * @param {Member} member
   */
  idOf(member) {
    return this.must(`etcdctl member list | grep ', ${member.name},' | cut -d, -f1`).trim();
  }

  /**
   * @param {Record<string, string>} [env]
   * @returns {Status[]}
   */
  status(env) {
    // Member IDs exceed the range in which JSON numbers are exact, so this reads the fields format.
    const blocks = this.must("etcdctl endpoint status --cluster -w fields", env).trim().split("\n\n");
    return blocks.map((block) => {
      /** @param {string} name */
      const field = (name) => new RegExp(`^"${name}" : "?([^"\n]*)`, "m").exec(block)?.[1] ?? "";
      return {
        url: field("Endpoint"),
        isLeader: field("Leader") === field("MemberID"),
        bytes: Number(field("DBSize")),
        revision: Number(field("Revision")),
        clusterId: field("ClusterID"),
      };
    });
  }
}
