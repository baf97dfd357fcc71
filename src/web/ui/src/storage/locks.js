// Decides which tab may write a session. A tab keeps a lock until it releases it, closes or crashes.

/** The function that releases each lock of this tab, by session ID. @type {Map<string, () => void>} */
const held = new Map();

/**
 * Sites without HTTPS have no Web Locks. A flag stays set after a crash, and its session then continues in a copy.
 * @param {string} name
 */
function takeFlag(name) {
  if (localStorage.getItem(name)) return undefined;
  localStorage.setItem(name, "1");
  return () => localStorage.removeItem(name);
}

/** @param {string} name @param {LockOptions} options @returns {Promise<(() => void) | undefined>} */
const takeWebLock = (name, options) =>
  new Promise((resolve) => {
    /** @param {Lock | null} lock */
    const hold = (lock) => (lock ? new Promise((release) => resolve(() => release(undefined))) : resolve(undefined));
    navigator.locks.request(name, options, hold).catch(() => resolve(undefined));
  });

/**
 * Resolves to whether this tab has the session's lock.
 * @param {string} id @param {number} [waitMs] How long to wait for a page that is still unloading.
 */
export async function acquire(id, waitMs) {
  if (held.has(id)) return true;
  const name = `etcdscope.writing.${id}`;
  try {
    const release = navigator.locks
      ? ((await takeWebLock(name, { ifAvailable: true })) ??
        (waitMs ? await takeWebLock(name, { signal: AbortSignal.timeout(waitMs) }) : undefined))
      : takeFlag(name);
    if (release) held.set(id, release);
  } catch {
    // Storage is blocked or full.
  }
  return held.has(id);
}

/** @param {string} id */
export function release(id) {
  held.get(id)?.();
  held.delete(id);
}

export const releaseAll = () => [...held.keys()].forEach(release);
