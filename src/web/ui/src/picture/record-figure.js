// Records an animated figure: it moves the playhead through a stretch of the session, and converts the
// app's own pictures at each stop. figure-player.js plays the result.
//
// A write takes milliseconds and a lease takes many seconds, so the stops are dense around each
// command and event, and sparse in between. All times are simulated µs.

import { WIDTHS, describe, rendered, resize, toThemedSvg } from "./capture.js";

/** @typedef {{time: number, label: string, isCommand: boolean}} Moment */
/** @typedef {{element: HTMLElement, kind: string}} Subject */
/** @typedef {{time: number, caption: string, isSparse?: boolean, isKey?: boolean, position?: Position}} Stop */
/** @typedef {{time: number, past: boolean}} Position */

export const MAX_MOMENTS = 30;
/** The time in which the messages of a write or an election arrive. */
const EXCHANGE_TIME = 40_000;
/** An event this soon after a command belongs to the command. Also the heartbeat interval. */
const COMMAND_TIME = 100_000;
const [MAX_STOPS, MAX_STOPS_PER_SPAN] = [260, 24];
const [SPARSE_FRAME_MS, FRAME_MS, KEY_FRAME_MS] = [100, 170, 1300];
/** @type {Record<string, number>} */
const SIDE_BY_SIDE_WIDTHS = { cluster: 330, store: 440 };

/** @returns {Promise<{position(): Promise<Position>, seek(to?: number | Position): Promise<Position>}>} */
const api = () => Reflect.get(globalThis, "etcdscopeReady");

/** Returns the commands and events up to the playhead, in order. The last moment is the playhead. @param {string} nowLabel */
export async function listMoments(nowLabel = "") {
  const { time: now } = await (await api()).position();
  /** @type {Moment[]} */
  const all = await Reflect.get(globalThis, "etcdscopeMoments")();
  let commandTime = -Infinity;
  const moments = all
    .sort((a, b) => a.time - b.time)
    .filter(({ time, isCommand }) => {
      if (isCommand) commandTime = time;
      return time <= now && (isCommand || time > commandTime + COMMAND_TIME);
    });
  return [...moments, { time: now, label: nowLabel, isCommand: false }];
}

/** Chooses the stops from one moment to another. @param {Moment[]} moments @param {number} first @param {number} last */
export function planStops(moments, first, last) {
  const count = Math.max(2, Math.min(Math.floor(MAX_STOPS / (2 * (last - first + 1))), MAX_STOPS_PER_SPAN));
  /** @type {Stop[]} */
  const stops = [
    {
      time: Math.max(moments[first].time - (moments[first].isCommand ? 1 : EXCHANGE_TIME), 0),
      caption: "",
      isKey: true,
    },
  ];
  let caption = "";
  /** @type {string[]} */
  const commands = [];
  /** @param {number} end @param {boolean} isSparse */
  const approach = (end, isSparse) => {
    const { time: start } = stops[stops.length - 1];
    // Whole heartbeat intervals keep the election timers from flickering.
    const unit = isSparse ? COMMAND_TIME : 1000;
    const step = Math.ceil((end - start) / count / unit) * unit;
    for (let time = start + step; step > 0 && time <= end; time += step) stops.push({ time, caption, isSparse });
  };
  for (let index = first; index <= last; index += 1) {
    const { time, label, isCommand } = moments[index];
    const next = moments.at(index + 1);
    const limit = next ? Math.max(next.time - 1, time) : time;
    // Commands that take no time, such as faults, share their frames and caption with the next one.
    if (isCommand) commands.push(label);
    if (next?.time === time && index < last) continue;
    const isEvent = next && !isCommand;
    approach(time - (isEvent ? EXCHANGE_TIME : 1), true);
    if (isEvent)
      stops.push({ time: Math.max(time - EXCHANGE_TIME, stops[stops.length - 1].time), caption, isSparse: true });
    // The last command did not cause a later event, such as a lease's expiry.
    if (commands.length) caption = `$ ${commands.splice(0).join("; ")}`;
    else if (isEvent) caption = "";
    if (next) approach(Math.min(isCommand ? time + EXCHANGE_TIME : time, limit), false);
    stops.push({ time: Math.min(time + COMMAND_TIME, limit), caption, isKey: true });
  }
  return stops;
}

/** @param {Stop} stop */
async function goTo({ time, isSparse, position }) {
  document.documentElement.dataset.recording = isSparse ? "sparse" : "dense";
  await (await api()).seek(position ?? time);
  await rendered();
}

/** Gives the pictures a height that fits every key frame. @param {Subject[]} subjects @param {Stop[]} stops @param {"wide" | "narrow"} size */
async function fitSubjects(subjects, stops, size) {
  const isSideBySide = size === "wide" && subjects.length > 1;
  const heights = subjects.map(() => 0);
  for (const stop of [...stops.filter(({ isKey }) => isKey), stops[0]]) {
    await goTo(stop);
    for (const [index, { element, kind }] of subjects.entries()) {
      heights[index] = await (isSideBySide
        ? resize(element, kind, SIDE_BY_SIDE_WIDTHS[kind], Math.max(...heights))
        : resize(element, kind, WIDTHS[size], heights[index]));
    }
  }
}

/**
 * Leaves the playhead where it was. `atEnd` runs while it is at the last stop.
 * @param {Subject[]} subjects @param {Stop[]} stops
 * @param {(fraction: number) => void} [onProgress] Can throw to cancel the recording.
 * @returns {Promise<import("./figure-player.js").AnimatedFigure>}
 */
export async function recordFigure(subjects, stops, onProgress, atEnd = async () => {}) {
  const position = await (await api()).position();
  /** @type {Map<string, number>} */
  const pieces = new Map();
  /** @type {Record<string, string>} */
  const styles = {};
  /** @param {string} piece */
  const indexOf = (piece) => pieces.get(piece) ?? pieces.set(piece, pieces.size).size - 1;
  /** @type {import("./figure-player.js").Frame[]} */
  const frames = stops.map(({ time, caption, isSparse, isKey = false }) => ({
    seconds: Math.round((time - stops[0].time) / 1e4) / 100,
    caption,
    isKey,
    ms: isKey ? KEY_FRAME_MS : isSparse ? SPARSE_FRAME_MS : FRAME_MS,
    summary: "",
    wide: [],
    narrow: [],
  }));
  try {
    for (const [pass, size] of /** @type {const} */ (["narrow", "wide"]).entries()) {
      await fitSubjects(subjects, stops, size);
      let previous = "";
      for (const [index, stop] of stops.entries()) {
        onProgress?.((pass + index / stops.length) / 2);
        await goTo(stop);
        const markup = subjects.map(({ element }) => element.innerHTML).join() + stop.isSparse;
        frames[index].summary = subjects.map(({ element }) => describe(element)).join("\n");
        frames[index][size] =
          markup === previous
            ? frames[index - 1][size]
            : subjects.flatMap(({ element, kind }) =>
                toThemedSvg(element, `figure-${kind}-`, styles)
                  .outerHTML.split(/(?=<[^/])/)
                  .map(indexOf),
              );
        previous = markup;
      }
    }
    await atEnd();
  } finally {
    for (const { element } of subjects) element.removeAttribute("style");
    delete document.documentElement.dataset.recording;
    await (await api()).seek(position.past ? position : undefined);
  }
  frames[0].ms /= 2;
  const changes = frames.filter(({ isKey, wide }, index) => isKey || wide.join() !== frames[index - 1].wide.join());
  return { pieces: [...pieces.keys()], styles, frames: changes };
}
