// A cluster in one of the setups that people run in production.

import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";

import { Cluster, waitFor } from "./cluster.mjs";
import { HOST_NAME, mount, requireNamespace } from "./namespace.mjs";

/** @typedef {import("./cluster.mjs").Member} Member */
/** @typedef {Partial<Record<"tls" | "hostNames" | "serviceUser" | "mountPoint" | "writes", boolean>>} Setup */

/** @type {Record<string, Setup>} */
export const SETUPS = {
  plain: {},
  tls: { tls: true },
  "host-names": { hostNames: true },
  "service-user": { serviceUser: true },
  "mount-point": { mountPoint: true },
  writes: { writes: true },
  combined: { tls: true, hostNames: true, serviceUser: true, mountPoint: true, writes: true },
};

/** The user and group `nobody`. */
const SERVICE_ID = 65534;

export class Deployment extends Cluster {
  /** @type {import("./gateway.mjs").Credentials | undefined} */
  tls;
  /** @type {Worker | undefined} */
  #writer;
  #acknowledged = new Int32Array(new SharedArrayBuffer(4));
  /** @type {string[]} */
  #mountPoints = [];

  /**
   * @param {string} bin The directory that holds etcd, etcdctl and etcdutl.
   * @param {string[]} urls Plain loopback URLs, which are adapted to the setup.
   * @param {Setup} setup
   * @param {number} quotaBytes
   */
  constructor(bin, urls, setup, quotaBytes) {
    const origin = `${setup.tls ? "https" : "http"}://${setup.hostNames ? HOST_NAME : "127.0.0.1"}`;
    const adapted = urls.map((url) => `${origin}:${new URL(url).port}`);
    super(bin, adapted, `--quota-backend-bytes=${quotaBytes}`);
    this.setup = setup;
    this.quotaBytes = quotaBytes;
  }

  /** Prepares the setup and starts the members. */
  async deploy() {
    const { tls, hostNames, serviceUser, mountPoint, writes } = this.setup;
    if (hostNames || serviceUser || mountPoint) requireNamespace();
    if (tls) this.#enableTls();
    for (const { dataDir } of this.members) {
      mkdirSync(dataDir, { mode: 0o700 });
      if (serviceUser) this.must(`chown ${SERVICE_ID}:${SERVICE_ID} ${dataDir}`);
      if (!mountPoint) continue;
      mount("--bind", dataDir, dataDir);
      this.#mountPoints.push(dataDir);
      mkdirSync(join(dataDir, "lost+found"), { mode: 0o700 });
    }
    // As with /var/lib, the service user can enter the parent directory but can't write to it.
    if (serviceUser) this.must("chmod 755 .");
    await this.startAll();
    if (!writes) return;
    const workerData = { url: this.members[0].clientUrl, tls: this.tls, acknowledged: this.#acknowledged };
    this.#writer = new Worker(new URL("writer.mjs", import.meta.url), { workerData });
    await this.#waitForWrite();
  }

  /** Requires certificates from clients and peers. One self-signed certificate serves all of them. */
  #enableTls() {
    const [cert, key] = ["etcd.crt", "etcd.key"].map((name) => join(this.directory, name));
    this.must(
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=etcd " +
        `-addext subjectAltName=IP:127.0.0.1,DNS:${HOST_NAME} -out ${cert} -keyout ${key}`,
    );
    if (this.setup.serviceUser) this.must(`chown ${SERVICE_ID} ${cert} ${key}`);
    for (const flag of [`cert-file=${cert}`, `key-file=${key}`, `trusted-ca-file=${cert}`, "client-cert-auth"]) {
      this.flags += ` --${flag} --peer-${flag}`;
    }
    Object.assign(this.env, { ETCDCTL_CACERT: cert, ETCDCTL_CERT: cert, ETCDCTL_KEY: key });
    this.tls = { ca: readFileSync(cert, "utf8"), cert: readFileSync(cert, "utf8"), key: readFileSync(key, "utf8") };
  }

  /**
   * Starts a member as its service manager would, under the service user if there is one.
   * @param {Member} member
   * @param {string} [command]
   */
  start(member, command = `etcd ${this.flagsOf(member)}`) {
    const asUser = this.setup.serviceUser ? `setpriv --reuid=${SERVICE_ID} --regid=${SERVICE_ID} --clear-groups ` : "";
    return super.start(member, asUser + command);
  }

  /**
   * Shuts a running member down gracefully.
   * @param {Member} member
   */
  async stop({ process }) {
    assert.ok(process && process.kill("SIGTERM"), "the member is not running");
    await once(process, "exit");
  }

  /**
   * Returns an environment whose PATH has every program except one.
   * @param {string} program
   */
  withoutProgram(program) {
    const links = mkdtempSync(join(this.directory, "path-"));
    const seen = new Set([program]);
    for (const directory of this.env.PATH.split(":").filter((path) => existsSync(path))) {
      for (const name of readdirSync(directory)) {
        if (!seen.has(name)) symlinkSync(join(directory, name), join(links, name));
        seen.add(name);
      }
    }
    return { PATH: links };
  }

  async #waitForWrite() {
    const before = Atomics.load(this.#acknowledged, 0);
    await waitFor("a write to succeed", () => Atomics.load(this.#acknowledged, 0) > before);
  }

  /** Stops the writer, if there is one. Checks that it could still write, and that no acknowledged write is lost. */
  async stopWriter() {
    if (!this.#writer) return;
    await this.#waitForWrite();
    await this.#writer.terminate();
    this.#writer = undefined;
    const keys = new Set(this.must("etcdctl get /writer/ --prefix --keys-only").split("\n"));
    for (let index = 0; index < this.#acknowledged[0]; index++) {
      assert.ok(keys.has(`/writer/${index}`), `acknowledged write ${index} was lost`);
    }
  }

  async remove() {
    await this.#writer?.terminate();
    await this.killAll();
    for (const path of this.#mountPoints) this.must(`umount ${path}`);
    await super.remove();
  }
}
