// The store of saved sessions, in IndexedDB. src/web/ui-base/src/platform/storage/sessions.rs is its Rust interface.
//
// It is written in JavaScript so that it loads while the wasm module downloads, and so that a transaction
// never waits for missing code. Each session has a summary, which is a query string, and opaque contents.

import { openDB } from "idb";

import * as locks from "./locks.js";

/** @typedef {{summary?: string, contents?: string}} Change Without a summary, it deletes the session. */
/** @typedef {{id: string, contents: string, isOwned: boolean}} Opened */

const STORES = ["summaries", "contents", "meta"];
/** Exists once a session has been saved. choice.js and first.js can't wait for the database. */
const HAS_SESSIONS_KEY = "etcdscope.has-sessions";
/** Changes with each *Next student*, in `localStorage` and in the database. A busy tab sees the former late. */
const TURN_KEY = "etcdscope.turn";
/** A browser may abort the transactions of a page that unloads, so that page also leaves its changes here. */
const HANDOVER_PREFIX = "etcdscope.unsaved.";
/** After a reload, the previous page may hold its locks for a moment. */
const RELOAD_LOCK_WAIT_MS = 500;
/** If the database doesn't respond, the app starts without it. */
const STARTUP_TIMEOUT_MS = 15_000;

/** @param {string | undefined} query @param {string} name */
const field = (query, name) => new URLSearchParams(query).get(name);
/** @param {"time" | "saved"} time @param {string | undefined} left @param {string | undefined} right Two summaries. */
const compare = (time, left, right) => Number(field(left, time)) - Number(field(right, time));

/** Returns `undefined` if web storage is blocked or full. @template T @param {() => T} access */
function attempt(access) {
  try {
    return access();
  } catch {
    return undefined;
  }
}

const webStorages = () => [() => localStorage, () => sessionStorage].flatMap((get) => attempt(get) ?? []);

/** @param {import("idb").IDBPTransaction<unknown, string[], "readwrite">} transaction @param {string} id @param {Change} change */
function apply(transaction, id, { summary, contents }) {
  const [summaries, texts] = STORES.map((name) => transaction.objectStore(name));
  if (summary === undefined) return [summaries.delete(id), texts.delete(id)];
  return [...(contents === undefined ? [] : [texts.put(contents, id)]), summaries.put(summary, id)];
}

export class SessionStore {
  /** @type {import("idb").IDBPDatabase | undefined} */
  #database;
  /** @type {Promise<import("idb").IDBPDatabase> | undefined} */
  #connecting;
  /** @type {Map<string, string>} */
  #summaries = new Map();
  /** The changes that the database has not confirmed. @type {Map<string, Change>} */
  #unsaved = new Map();
  /** The IDs of those that it has refused. @type {Set<string>} */
  #failed = new Set();
  /** @type {Opened[]} */
  #opened = [];
  #channel = attempt(() => new BroadcastChannel("etcdscope.sessions"));
  #turn = attempt(() => localStorage.getItem(TURN_KEY));
  /** The database's turn when this page first connected. @type {string | undefined} */
  #databaseTurn;
  #isLeaving = false;
  #isUnloading = false;
  #tabKey;

  /** @param {string} tabKey Where `sessionStorage` has the list of this tab's or iframe's open sessions. */
  constructor(tabKey) {
    this.#tabKey = tabKey;
    this.#channel?.addEventListener("message", ({ data: { id, summary } }) => {
      if (!this.#unsaved.has(id)) this.#list(id, summary);
    });
    addEventListener("pagehide", () => {
      this.#isUnloading = true;
      this.#unsaved.forEach((change, id) => this.#handOver(id, change));
      locks.releaseAll();
    });
    // The page comes from the back/forward cache, and other tabs may have taken its sessions.
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
    addEventListener("storage", ({ key, newValue }) => {
      if (key?.startsWith(HANDOVER_PREFIX) && newValue) this.#recover();
      if (key === TURN_KEY && this.hasTurnEnded()) this.#leave();
    });
  }

  async #connect() {
    this.#connecting ??= openDB("etcdscope", 1, {
      upgrade: (database) => STORES.forEach((name) => database.createObjectStore(name)),
      blocking: () => this.#disconnect(),
      terminated: () => this.#disconnect(),
    }).then(async (database) => {
      this.#databaseTurn ??= (await database.get("meta", TURN_KEY)) ?? "";
      return (this.#database = database);
    });
    this.#connecting.catch(() => this.#disconnect());
    return this.#connecting;
  }

  #disconnect() {
    this.#database?.close();
    this.#database = this.#connecting = undefined;
  }

  /** @param {string} id @param {string | undefined} summary */
  #list(id, summary) {
    if (summary === undefined) this.#summaries.delete(id);
    else this.#summaries.set(id, summary);
    // The app may be the caller, and must not be entered again before it returns.
    queueMicrotask(() => dispatchEvent(new Event("etcdscope-sessions")));
  }

  /** Resolves when the summaries are known, and the sessions to start with have been read. */
  start() {
    const load = async () => {
      await this.#recover();
      for (const summary of await (await this.#connect()).getAll("summaries")) {
        const id = field(summary, "id") ?? "";
        if (!this.#unsaved.has(id)) this.#summaries.set(id, summary);
      }
      await this.openForStartup();
    };
    return new Promise((resolve) => {
      load().then(resolve, resolve);
      setTimeout(resolve, STARTUP_TIMEOUT_MS);
    });
  }

  /** Reads this tab's sessions. A new tab gets the latest one, the user's playground and their tour. */
  async openForStartup() {
    const tab = this.tab();
    const work = this.summaries().filter((summary) => field(summary, "work"));
    work.sort((left, right) => compare("time", right, left));
    const own = ["playground", "tour"].map((name) => work.find((summary) => field(summary, "activity") === name));
    const latest = window === parent ? [work[0], ...own].flatMap((summary) => field(summary, "id") ?? []) : [];
    const ids = new Set(tab === undefined ? latest : new URLSearchParams(tab).getAll("session"));
    const opened = await Promise.all([...ids].map((id) => this.open(id, tab ? RELOAD_LOCK_WAIT_MS : 0)));
    this.#opened = opened.filter((session) => session !== undefined);
  }

  takeOpened = () => this.#opened.splice(0);
  summaries = () => [...this.#summaries.values()];
  /** @param {string} id */
  summary = (id) => this.#summaries.get(id);
  hasFailed = () => this.#failed.size > 0;
  claim = locks.acquire;
  release = locks.release;
  tab = () => attempt(() => sessionStorage.getItem(this.#tabKey)) ?? undefined;

  /** An outdated list would bring back the wrong session, so none remains if storage is full. @param {string} [text] */
  setTab(text) {
    attempt(() => {
      sessionStorage.removeItem(this.#tabKey);
      if (text !== undefined && !this.hasTurnEnded()) sessionStorage.setItem(this.#tabKey, text);
    });
  }

  /** Reads a session, and takes its lock if no other tab has it. @param {string} id @param {number} [waitMs] */
  async open(id, waitMs) {
    const isOwned = await locks.acquire(id, waitMs);
    await this.#recover();
    const contents = await this.read(id);
    return contents === undefined ? undefined : { id, contents, isOwned };
  }

  /** @param {string} id */
  read = async (id) => (this.#summaries.has(id) ? (this.#unsaved.get(id)?.contents ?? this.readBack(id)) : undefined);

  /** Returns what the database itself has, after the earlier writes. @param {string} id @returns {Promise<string | undefined>} */
  readBack = (id) =>
    this.#connect()
      .then((database) => database.get("contents", id))
      .catch(() => undefined);

  /**
   * Saves a session, changes only its summary, or deletes it. Also retries the changes that have failed.
   * @param {string} id @param {string} [summary] @param {string} [contents]
   */
  async write(id, summary, contents) {
    if (this.hasTurnEnded()) return;
    const change = { summary, contents: summary && (contents ?? this.#unsaved.get(id)?.contents) };
    this.#unsaved.set(id, change);
    this.#list(id, summary);
    if (field(summary, "work")) attempt(() => localStorage.setItem(HAS_SESSIONS_KEY, "1"));
    if (this.#isUnloading) this.#handOver(id, change);
    await Promise.all([...new Set([id, ...this.#failed])].map((other) => this.#commit(other)));
  }

  /** @param {string} id */
  async #commit(id) {
    try {
      const database = this.#database ?? (await this.#connect());
      const change = this.#unsaved.get(id);
      if (!change) return;
      const transaction = database.transaction(STORES, "readwrite");
      transaction.done.catch(() => {}); // These promises may be rejected before they are awaited.
      const turn = this.#isUnloading ? undefined : transaction.objectStore("meta").get(TURN_KEY);
      turn?.catch(() => {});
      const requests = apply(transaction, id, change);
      for (const request of requests) request.catch(() => {});
      if (turn && ((await turn) ?? "") !== this.#databaseTurn) {
        transaction.abort();
        return this.#leave();
      }
      transaction.commit();
      await transaction.done;
      if (this.#unsaved.get(id) === change) this.#unsaved.delete(id);
      this.#failed.delete(id);
      this.#channel?.postMessage({ id, summary: change.summary });
    } catch {
      this.#failed.add(id);
    }
  }

  /** @param {string} id @param {Change} change */
  #handOver(id, change) {
    if (!change.contents || this.hasTurnEnded()) return;
    const text = JSON.stringify({ id, change, turn: this.#databaseTurn });
    // If `localStorage` is full, the tab's own storage still covers a reload.
    webStorages().some((storage) => attempt(() => (storage[HANDOVER_PREFIX + id] = text)));
  }

  /** Stores what unloading pages have left, unless the database has it already. */
  async #recover() {
    for (const storage of webStorages()) {
      for (const key of Object.keys(storage).filter((key) => key.startsWith(HANDOVER_PREFIX))) {
        const text = storage.getItem(key);
        if (text && (await this.#accept(JSON.parse(text))) && storage.getItem(key) === text) storage.removeItem(key);
      }
    }
  }

  /** Resolves to whether the handed-over copy is no longer needed. @param {{id: string, change: Change, turn?: string}} copy */
  async #accept({ id, change, turn }) {
    try {
      const transaction = (await this.#connect()).transaction(STORES, "readwrite");
      transaction.done.catch(() => {});
      const stored = await transaction.objectStore("summaries").get(id);
      const isNewer =
        (turn ?? this.#databaseTurn) === this.#databaseTurn && compare("saved", change.summary, stored) > 0;
      await Promise.all([...(isNewer ? apply(transaction, id, change) : []), transaction.done]);
      if (!this.#unsaved.has(id)) this.#list(id, isNewer ? change.summary : stored);
      return true;
    } catch {
      if (!this.#unsaved.has(id)) this.write(id, change.summary, change.contents);
      return false;
    }
  }

  hasTurnEnded = () => this.#isLeaving || this.#turn !== (attempt(() => localStorage.getItem(TURN_KEY)) ?? this.#turn);

  /** Another tab has cleared the student's work, which this one still shows. Its URL may contain some too. */
  #leave() {
    if (this.#isLeaving) return;
    this.#isLeaving = true;
    this.setTab();
    location.replace(window === parent ? location.pathname : location.href.split("#")[0]);
  }

  /** Deletes every session, and makes the other tabs start over. No open page saves again. Rejects if it fails. */
  async clear() {
    const keys = attempt(() => Object.keys(localStorage)) ?? [];
    for (const key of keys.filter((key) => key.startsWith(HANDOVER_PREFIX) || key === HAS_SESSIONS_KEY))
      localStorage.removeItem(key);
    const turn = String(Math.random());
    attempt(() => localStorage.setItem(TURN_KEY, turn));
    this.#isLeaving = true;
    this.#unsaved.clear();
    this.setTab();
    // Without a database, nothing was stored.
    const transaction = (await this.#connect().catch(() => undefined))?.transaction(STORES, "readwrite");
    const requests = STORES.map((name) => transaction?.objectStore(name).clear());
    await Promise.all([...requests, transaction?.objectStore("meta").put(turn, TURN_KEY), transaction?.done]);
  }
}
