// Follows the leases for the embedding page, and tells an expiry from a revocation.

/** @typedef {{id: string, ttl: number, remaining: number, keys: string[]}} Lease Times are in seconds. */
/** @typedef {{id: string, ttl: number, expires: number | null, keys: string[]}} LeaseState */

export class LeaseTracker {
  /** @type {LeaseState[]} */
  known = [];
  summary = "";

  /**
   * @param {{time: number, leases: {leases: LeaseState[]}}} state The result of `etcdscope.state()`.
   * @param {string} output What commands have printed since the last call.
   * @returns {{leases: Lease[], expired: Lease[], hasChanged: boolean}}
   */
  update({ time, leases: { leases: current } }, output = "") {
    // Without a leader, no lease counts down.
    /** @param {LeaseState} lease */
    const convert = ({ id, ttl, expires, keys }) => ({
      id,
      ttl,
      keys,
      remaining: expires ? Math.max(expires - time, 0) / 1e6 : ttl,
    });
    const ids = new Set(current.map(({ id }) => id));
    const expired = this.known
      .filter(({ id }) => !ids.has(id) && !output.includes(`${id} revoked`))
      .map(convert)
      .filter(({ remaining }) => !remaining);
    const leases = current.map(convert).sort((a, b) => a.remaining - b.remaining);
    const summary = leases.map(({ id, remaining, keys }) => [id, remaining, keys.length]).join();
    const hasChanged = summary !== this.summary;
    [this.known, this.summary] = [current, summary];
    return { leases, expired, hasChanged };
  }
}
