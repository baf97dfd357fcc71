// What each partial wasm module must be able to do, and how large its download may be. play.browser.mjs
// defines the steps, and src/web/ui/src/choice.js chooses the starter for a URL.

/**
 * @typedef {object} Scenario
 * @property {string[]} steps
 * @property {string} [query]
 * @property {string[]} [link] Steps whose session is opened as a share link first.
 * @property {boolean} [inIframe]
 * @property {number} [latency] Every how many frames downloads and other asynchronous results arrive.
 * @property {number} [devices] On how many of the devices it is played. The default is two.
 */

/** The limit for each starter in kB, together with the page, its styles and its scripts. @type {Record<string, number>} */
export const BUDGETS = { start: 735, playground: 735, lesson: 840, puzzle: 660, workbench: 790, link: 900, embed: 600 };

const CORE_LESSONS = ["keys", "revisions", "leases", "watches", "transactions", "locks", "elections", "partitions"].map(
  (name) => `core-${name}`,
);
const LINKED_LESSONS = ["leases", "watch", "election", "partition"];
/** These start on the lesson starter, and then wait for the common module. */
const COMMON_LESSONS = ["core-go", "core-redis", "use-cases", "discovery", "lock", "leader", "queue"];
export const LESSONS = [...CORE_LESSONS, ...LINKED_LESSONS, ...COMMON_LESSONS];
/** The empty name is the map of the levels. */
export const PUZZLES = ["", "one-more-revision"];

/** Three puts and a lease, shared from release f0e717eb. */
const EARLIER_LINK =
  "#v1,ZU47DoMwFNtzCg9sESh5fAIDQwe2bj1BCI9SKQJEwv2btkvVerHkj2yObgpu2xkdDvZsA_dlYeDOGPoQrfdCaqUUUmSF3R9CqhchA6eqix77GWGhU67-U0nIkgpD3ZfzHsH9sGtEo5SQpM1PcYRGnn_eZNfhchsErxNk1RVUt2KxYQEltGbmWs-ubJxGNTYkng";

/** @param {string[]} commands */
const etcdctl = (...commands) => commands.map((command) => `etcdctl ${command}`);
const SIMPLE = etcdctl(
  "put greeting hello",
  "get greeting",
  "get missing",
  "put /config/app/name a-longer-value-than-fits-in-a-label",
  "put greeting 1",
);
const ORDINARY = etcdctl(
  "put a 1",
  "put a 2",
  "lease grant 600",
  "put b 1 --lease=$LEASE",
  "get a --rev=2",
  "put /app/name 'my app'",
  'get "" --prefix --keys-only',
  "get /app --prefix -w json",
  "del a",
  "lease timetolive $LEASE --keys",
  "lease revoke $LEASE",
  "lease grant 2",
  "put c 1 --lease=$LEASE",
);
const SHORT_SESSION = etcdctl(
  "put color red",
  "get color",
  "lease grant 90",
  "put color blue",
  "put owner me --lease=$LEASE",
);
const FIRST_MINUTE = [...SHORT_SESSION, ...etcdctl("get color -w json", "member list -w table", "del color")];
const FAULTS = [
  "sim kill infra1",
  "sleep 3",
  "sim restart infra1",
  "sim partition infra3",
  "etcdctl put d 1",
  "sim heal",
  ...etcdctl("member list", "endpoint status --cluster -w table"),
];
const FURTHER = [
  ...etcdctl(
    "compact 3",
    "get a --rev=2",
    "lease list",
    "endpoint health",
    "put",
    "pot a 1",
    "get a --prefx",
    "del /app --prefix",
  ),
  "echo $LEASE",
  "put a 1",
  "ls",
];
const LEASE_TRANSCRIPT =
  "$ etcdctl lease grant 60\nlease 32695410dcc0ca06 granted with TTL(60s)\n$ etcdctl put a 1 --lease=32695410dcc0ca06\nOK";
const WATCH = ["$ etcdctl watch --prefix a", "exec etcdctl put a 3"];
/** @param {string} step @param {string[]} lines */
const each = (step, lines) => lines.map((line) => `${step} ${line}`);
const API_PUT = ["probe etcdctl put hello world", "wait 3000", "exec etcdctl get hello", "look"];
/**
 * Some code, such as that for keyframes, first runs after a while, even if nothing is entered. Idle time
 * passes only on a fast device, and any four devices in a row include one.
 */
const LATE_PUT = ["wait 70000", `$ ${SIMPLE[0]}`];
const WHY = ["wait 1000", "click .entry__why[tabindex='0']", "click .why .panel__head > :last-child"];
const [PLAYGROUND, WORKBENCH] = ["?mode=playground", "?mode=workbench"];

/** The common module also has everything that the starters have. @type {Record<string, Scenario[]>} */
export const SCENARIOS = {
  common: [
    { steps: ["finish"] },
    {
      query: "?stage=12",
      steps: [
        "press",
        "click .header a:nth-child(2)",
        "click .header a:nth-child(3)",
        "click .header a:nth-child(4)",
        "click .header a:nth-child(2)",
        "click [data-act=messages]",
        "click #tab-log",
        "click #tab-heap",
      ],
    },
    {
      steps: [
        "click .header [lang]",
        "click [popovertarget=menu]",
        "click [data-act=theme]",
        "click [popovertarget=menu]",
        "click .header a:nth-child(3)",
        "click [data-testid=lesson-core-keys]",
        "press",
        ...each("$", SIMPLE),
      ],
    },
    ...[...CORE_LESSONS, ...LINKED_LESSONS].map((name) => ({
      query: `?lesson=${name}`,
      steps: ["skip", "finish"],
      devices: 1,
    })),
    ...COMMON_LESSONS.map((name) => ({ query: `?lesson=${name}`, steps: ["wait 1000", "press", "look"] })),
    { query: PLAYGROUND, steps: ["$ # A caption", `$ ${SIMPLE[0]}`, "$ # A question?", "look"] },
    // The first explanations: a put, a read through a follower, an expiry and an election.
    {
      query: PLAYGROUND,
      steps: [
        ...etcdctl("put a 1", "put a 2 --endpoints=127.0.0.1:22379", "get a").flatMap((line) => [`$ ${line}`, ...WHY]),
        ...each("$", etcdctl("lease grant 2", "put b 1 --lease=$LEASE")),
        "wait 4000",
        ...WHY,
        "click [data-act=kill-leader]",
        "wait 8000",
        ...WHY,
        // Looking around presses Escape, which closes the explanation.
        "click .entry__why[tabindex='0']",
        "look",
      ],
    },
    // The playground's first minute, so that it waits for code at most once.
    ...[1, 2, 3].map((scene) => ({
      query: PLAYGROUND,
      steps: [
        `click .scenes .card:nth-child(${scene})`,
        "click [data-testid^=rev-]",
        "look",
        ...each("$", SHORT_SESSION),
        "click [data-act=undo]",
        "wait 3000",
      ],
    })),
    {
      query: PLAYGROUND,
      steps: [
        ...each("$", etcdctl("watch a", "lease grant 5", "put a 1 --lease=$LEASE")),
        "wait 9000",
        "click [data-job] .learn-client__label",
        "click [data-act=stop-job]",
        "click [data-entry=command] button.entry__margin",
        "click [data-act=kill-leader]",
        "wait 5000",
      ],
    },
    {
      query: "?lesson=leases",
      steps: [
        "click .guide__tools [aria-pressed]",
        "press",
        "click [data-testid=step-3] button",
        "click [data-act=catalog]",
      ],
    },
    { query: "?mode=learn&lesson=partition&goto=3", inIframe: true, steps: ["press"] },
    ...[PLAYGROUND, WORKBENCH].map((query) => ({
      query,
      steps: [...each("$", [...ORDINARY, ...FAULTS, ...FURTHER]), ...WATCH, "key ^c", "key ArrowUp", "link"],
    })),
    {
      query: "?view=none",
      inIframe: true,
      steps: [
        ...each("block", [...FAULTS, "etcdctl watch a", ...ORDINARY]),
        ...["both", "cluster", "log", "leases", "terminal"].flatMap((view) => [`view ${view}`, "wait 500"]),
      ],
    },
    // A script can use the API before a lesson has loaded, or afterward.
    ...[0, 3000].map((ms) => ({ query: "?lesson=discovery", steps: [`wait ${ms}`, ...API_PUT] })),
  ],
  start: [
    { steps: ["press", "look", "press"], devices: 4 },
    { steps: ["wait 6000", "look", "skip", "wait 6000"] },
    { steps: API_PUT, devices: 4 },
    { steps: ["wait 200", ...API_PUT] },
    ...[20, 40, 100].map((ms) => ({ steps: [`wait ${ms}`, API_PUT[0], "wait 1000"] })),
    { steps: [...each("$", SIMPLE), "look"] },
  ],
  playground: [
    { query: `${PLAYGROUND}&lang=en&theme=dark`, steps: [...each("$", [...SIMPLE, ...FIRST_MINUTE]), "look"] },
    { query: PLAYGROUND, steps: LATE_PUT, devices: 4 },
    ...[0, 40, 200].map((ms) => ({
      query: PLAYGROUND,
      steps: [`wait ${ms}`, ...each("probe", [SIMPLE[0], ...FIRST_MINUTE]), "wait 3000"],
    })),
  ],
  lesson: [
    ...[...CORE_LESSONS, ...LINKED_LESSONS].map((name) => ({
      query: `?lesson=${name}`,
      steps: ["press", "press", "press", "wait 2000"],
    })),
    { query: "?lesson=core-keys&lang=zh&theme=light", steps: ["wait 5000", "look", "skip", "look"] },
    { query: "?mode=learn&lesson=core-leases&lang=en&theme=dark", inIframe: true, steps: ["press", "look"] },
    ...["core-keys", "leases"].map((name) => ({
      query: `?lesson=${name}`,
      steps: ["click .guide__tools button:not([aria-pressed])", "wait 6000"],
    })),
    { query: "?mode=lessons", steps: ["wait 500", "look", "click [data-testid=lesson-core-keys]", "press"] },
  ],
  puzzle: [
    {
      query: "?puzzle=one-more-revision",
      steps: ["$ etcdctl put hi etcd", "look", "$ put hi etcd", "$ get hi", "$ del hi"],
      devices: 4,
    },
    { query: "?puzzle=one-more-revision", steps: ["wait 3000", "$ put a 1"], devices: 4 },
    { query: "?puzzle", steps: ["wait 500", "look"] },
  ],
  workbench: [
    { query: WORKBENCH, steps: [...API_PUT, "state"], devices: 8 },
    { query: WORKBENCH, steps: ["wait 200", ...API_PUT] },
    { query: "?view=cluster", inIframe: true, steps: ["wait 1000"], devices: 1 },
    {
      query: `${WORKBENCH}&lang=en&theme=dark`,
      steps: ["wait 3000", "look", "click .first-line", "wait 6000", ...each("$", SIMPLE), "look"],
    },
    { query: WORKBENCH, steps: ["$ ", "$ put a 1", "$ get a", ...each("$", SHORT_SESSION)], devices: 4 },
    { query: WORKBENCH, steps: LATE_PUT, devices: 4 },
    // A slow device needs this long to animate both commands.
    { query: WORKBENCH, steps: [...each("$", [SIMPLE[0], "etcdctl lease grant 60"]), "wait 20000"], devices: 4 },
  ],
  link: [
    // A link of an earlier release is upgraded when it is read.
    { query: EARLIER_LINK, steps: ["wait 1000", ...API_PUT] },
    {
      link: each("exec", SHORT_SESSION),
      steps: ["state", "wait 500", "state", "look", ...each("$", [SIMPLE[0], "", SIMPLE[1], ""])],
      devices: 8,
    },
    { link: [...each("$", ORDINARY), ...WATCH], steps: ["wait 4000", "state", "look"] },
    { link: ["click .header a:nth-child(2)", ...each("$", [...SIMPLE, ...FAULTS])], steps: ["wait 2000", "look"] },
    {
      query: `${PLAYGROUND}&demo=1`,
      link: [
        "click .header a:nth-child(2)",
        "$ # What happens?",
        ...each("$", [...SHORT_SESSION, FAULTS[0]]),
        "wait 3000",
      ],
      steps: [...Array(6).fill(["click [data-act=demo-next]", "wait 3000"]).flat(), "click [data-act=demo-back]"],
    },
    // On a slow device, the app shows a new cluster until the link has been decoded.
    ...[2, 3, 8].map((latency) => ({
      link: each("exec", SHORT_SESSION),
      latency,
      steps: ["state", "wait 3000", "state"],
    })),
    { link: each("exec", SHORT_SESSION), steps: ["state", "wait 200", ...API_PUT], devices: 4 },
    { query: "?run=etcdctl+put+a+1%0Aetcdctl+get+a", steps: ["wait 2000"] },
    // This takes several frames to replay, as even a short link does on a slow device.
    { link: each("exec", [...SHORT_SESSION, "sleep 300"]), steps: ["wait 9000", "state"], devices: 3 },
    // A link opens paused, and runs for the next command.
    {
      link: ["wait 15000", ...each("exec", SHORT_SESSION)],
      steps: ["wait 3000", `$ ${SIMPLE[1]}`, "wait 3000"],
      devices: 4,
    },
    // A keyframe that falls inside a command copies its job. With this many in a row, some keyframes do.
    ...[["put a 1"], ["get a"], ["lease grant 90", "lease revoke $LEASE"]].map((commands) => ({
      link: each("exec", etcdctl(...Array(150).fill(commands).flat())),
      steps: ["wait 9000", "state"],
      devices: 1,
    })),
  ],
  embed: [
    {
      query: "?view=store&lang=en&theme=light&at=1&clock=manual",
      inIframe: true,
      steps: ["view store", ...each("block", [...SIMPLE, "etcdctl get greeting --print-value-only"]), "look"],
      devices: 4,
    },
    {
      query: "?view=store&lang=en&theme=light&at=1&clock=manual",
      inIframe: true,
      steps: ["view store", ...each("loneBlock", [...SIMPLE, "$ etcdctl get greeting"])],
    },
    {
      query: "?view=store&lang=zh&theme=dark&at=1&clock=running",
      inIframe: true,
      steps: ["wait 300", "view store", ...each("block", ORDINARY), "wait 3000"],
    },
    {
      query: "?view=members&clock=manual&at=1",
      inIframe: true,
      steps: [
        "view members",
        ...each("block", [`# etcdscope: view=cluster\n${SIMPLE[0]}`, LEASE_TRANSCRIPT]),
        "view store",
        "wait 500",
      ],
    },
    {
      query: "?view=none&lang=en&at=1&clock=manual",
      inIframe: true,
      steps: [
        `block ${SIMPLE.join("\n")}`,
        "block $ etcdctl put a 1\nOK\n# A comment\n$ etcdctl get a\na\n1\n",
        "view store",
        "wait 4000",
      ],
    },
    // The page measures the picture after each block, and requests the leases before the next one.
    {
      query: "?view=store&lang=en&theme=light&at=1&clock=manual",
      inIframe: true,
      steps: [SIMPLE[0], `${SIMPLE[1]} --print-value-only`].flatMap((line) => [
        "view store",
        `loneBlock ${line}`,
        "request measure",
        "request play",
      ]),
    },
  ],
};
