// Calls etcd's JSON gateway, which is much cheaper than one etcdctl process per write, and can raise alarms.

import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";

/** @typedef {{ca: string, cert: string, key: string}} Credentials */

const TIMEOUT_MS = 10_000;

/**
 * Sets all `keys` to `value` in one transaction. Throws if the member can't be reached.
 * @param {string} url
 * @param {Credentials | undefined} tls
 * @param {string[]} keys
 * @param {string} value
 */
export function putAll(url, tls, keys, value) {
  const success = keys.map((key) => ({ requestPut: { key: btoa(key), value: btoa(value) } }));
  return post(`${url}/v3/kv/txn`, tls, { success });
}

/** @param {string} url @param {Credentials | undefined} tls @param {object} message */
export async function post(url, tls, message) {
  const settings = { method: "POST", agent: false, signal: AbortSignal.timeout(TIMEOUT_MS), ...tls };
  const request = (tls ? https : http).request(url, settings);
  const [response] = await once(request.end(JSON.stringify(message)), "response");
  return { ok: response.statusCode === 200, body: await text(response) };
}
