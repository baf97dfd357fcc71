// The screens and sizes that scripts/shots shows.

/**
 * @typedef {object} Screen
 * @property {string} url Relative to the build.
 * @property {string[]} [steps] In the format of scripts/startup/play.browser.mjs. Only the app can play them.
 */

/** @type {Record<string, import("playwright-core").BrowserContextOptions>} */
export const DEVICES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
  projector: { viewport: { width: 1920, height: 1080 } },
};

/** Versions of a JSON value, a deletion, two leases and a watch. */
const FEW_KEYS = [
  `exec etcdctl put /config/app '{"timeout":30,"pool":10,"debug":false}'`,
  `exec etcdctl put /config/app '{"timeout":60,"pool":10,"debug":true}'`,
  "exec etcdctl put /config/old 1; etcdctl del /config/old",
  "exec etcdctl watch /services/ --prefix >/dev/null &",
  "exec for ttl in 60 300; do id=$(etcdctl lease grant $ttl | cut -d' ' -f2); etcdctl put /services/订单/$ttl up --lease=$id; done",
  "$ etcdctl get /config/ --prefix",
];
const MANY_KEYS = [...FEW_KEYS, `exec for i in {1..40}; do etcdctl put /users/$i "{\\"id\\":$i}"; done`];
const DEAD_LEADER = [...FEW_KEYS, "$ sim kill infra1", "$ etcdctl put /config/app late"];
const PLAYGROUND = "?mode=playground";
const WORKBENCH = "?mode=workbench";

/** @type {Record<string, Screen>} */
export const SCREENS = {
  gallery: { url: "?gallery" },
  dialog: { url: "?gallery", steps: ["click [popovertarget=gallery-dialog]"] },
  "header-menu": { url: PLAYGROUND, steps: ["click [popovertarget=menu]"] },
  tour: { url: "?mode=learn" },
  "tour-write": { url: "?mode=learn", steps: ["press"] },
  "tour-late": { url: "?mode=learn&stage=8" },
  playground: { url: PLAYGROUND },
  "playground-used": { url: PLAYGROUND, steps: FEW_KEYS },
  "playground-40-keys": { url: PLAYGROUND, steps: MANY_KEYS },
  "playground-dead-leader": { url: PLAYGROUND, steps: DEAD_LEADER },
  "playground-typo": { url: PLAYGROUND, steps: ["$ etcdctl gte a"] },
  "playground-five-members": { url: "?mode=learn&members=5" },
  menu: { url: WORKBENCH, steps: ["click [popovertarget=menu]"] },
  catalog: { url: "?mode=lessons" },
  "catalog-teaching": { url: "?door=teach" },
  lesson: { url: "?lesson=core-revisions&goto=2" },
  "lesson-task": { url: "?lesson=core-keys&goto=4" },
  "lesson-partition": { url: "?lesson=core-partitions&goto=2" },
  "lesson-clients": { url: "?lesson=core-watches&goto=2" },
  "lesson-go": { url: "?lesson=core-go" },
  puzzles: { url: "?puzzle" },
  puzzle: { url: "?puzzle=two-crowns" },
  "puzzle-program": { url: "?puzzle=last-ticket" },
  challenge: { url: "?task=replace-17" },
  "lab-sheet": { url: "?sheet=leader" },
  homework: { url: "?homework=core-elections" },
  submissions: { url: "?submissions" },
  "my-work": { url: "?work" },
  report: { url: PLAYGROUND, steps: ["click [popovertarget=menu]", "click [popovertarget=report]"] },
  editor: { url: "?editor" },
  error: { url: "?error=no-space" },
  lectures: { url: "?present" },
  presentation: { url: "?lesson=core-partitions&goto=2&present" },
  workbench: { url: WORKBENCH },
  "workbench-dead-leader": { url: WORKBENCH, steps: DEAD_LEADER },
  "workbench-leases": { url: `${WORKBENCH}&view=leases`, steps: FEW_KEYS },
  share: { url: WORKBENCH, steps: ["exec etcdctl put a 1", "click [popovertarget=share]"] },
  article: { url: "lessons/core-leases.LANGUAGE.html" },
  manual: { url: "manual/getting-started.LANGUAGE.html" },
};

export const THEMES = ["light", "dark"];

/** The name of every screenshot, as `screen.device.language.theme`. */
export const ALL_NAMES = Object.keys(SCREENS).flatMap((screen) =>
  Object.keys(DEVICES).flatMap((device) =>
    ["en", "zh"].flatMap((language) => THEMES.map((theme) => `${screen}.${device}.${language}.${theme}`)),
  ),
);

/** The screenshots in tests/screenshots. Every update stays in the git history, so keep the list short. */
export const STORED_NAMES = [
  "tour.laptop.en.light",
  "tour.phone.en.light",
  "tour-late.laptop.en.light",
  "playground.laptop.en.light",
  "playground-used.laptop.en.light",
  "playground-used.phone.en.light",
  "playground-dead-leader.laptop.en.dark",
  "catalog.laptop.en.light",
  "catalog.phone.en.light",
  "lesson.laptop.en.light",
  "lesson-clients.laptop.en.light",
  "lesson-clients.phone.en.light",
  "lesson-task.laptop.en.light",
  "lesson-go.laptop.en.light",
  "challenge.laptop.en.light",
  "puzzle.laptop.en.light",
  "puzzle.phone.en.light",
  "presentation.laptop.en.light",
  "workbench.laptop.en.light",
  "workbench-leases.laptop.en.dark",
];
