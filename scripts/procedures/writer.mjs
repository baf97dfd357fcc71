// A worker thread that writes /writer/0, /writer/1 and so on, and counts the acknowledged writes.

import { setInterval } from "node:timers/promises";
import { workerData } from "node:worker_threads";

import { putAll } from "./gateway.mjs";

const WRITE_INTERVAL_MS = 25;

/** @type {{url: string, tls?: import("./gateway.mjs").Credentials, acknowledged: Int32Array}} */
const { url, tls, acknowledged } = workerData;

for await (const value of setInterval(WRITE_INTERVAL_MS, "x")) {
  // Writes fail during elections and alarms. The next round retries the same key.
  const result = await putAll(url, tls, [`/writer/${Atomics.load(acknowledged, 0)}`], value).catch(() => undefined);
  if (result?.ok) Atomics.add(acknowledged, 0, 1);
}
