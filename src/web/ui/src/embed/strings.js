// What a runnable block says to its reader.

const ENGLISH = {
  output: "Live output",
  running: "Live output · still running",
  noOutput: "(no output)",
  startOver: "Start over",
  undoEdits: "Undo my edits",
  stop: "Stop (Ctrl-C)",
  showHere: "Update picture",
  runningEarlier: "Running the earlier blocks first…",
  loading: "Please wait…",
  outdated: "A new version of etcdscope is available. Reload the page.",
  notRun: "The simulator could not run this, so the output may differ from the post: ",
  repeated: "Other blocks have run in the meantime. For the original result, select Start over.",
  editedEarlier: "You have edited an earlier block, so the output may differ from the post.",
  waitedEarly: "You let a lease expire before this block, so the output differs from the post.",
  retry: "Retry without the wait",
  secondsPass: (/** @type {number} */ count) => (count === 1 ? "1 second passes" : `${count} seconds pass`),
  secondsPassed: (/** @type {number} */ count) => `${count} seconds passed while it ran`,
  printedBy: (/** @type {string} */ line) => `Meanwhile, from ${line}`,
  startedBelow: "This program's output and errors appear at its go run, below.",
  excerpt: "This code can't run, and may be only an illustration. The other blocks still run.",
  addedMain: (/** @type {string} */ calls) =>
    calls ? `This code has no main function, so it ran as: ${calls}` : "This code compiles, but has nothing to call.",
  needsFullPackage: (/** @type {string} */ use) =>
    `etcdscope: ${use} needs the full package, etcdscope.zip. This site has etcdscope-kit, which runs code blocks and figures over HTTP.`,
  offline: "a page on a disk or in a sandbox",
  lesson: "etcdscope lesson",
  figure: "Animated figure",
  paused: "Time waits while you read.",
  keptAlive:
    "A keep-alive is renewing its lease, so waiting won't make that one expire. Select Stop in its block first.",
  wait: (/** @type {string} */ time) => `Wait ${time}`,
  left: (/** @type {string} */ time) => `${time} left`,
  seconds: "s",
  minutes: "min",
  lease: "Lease",
  expired: (/** @type {string} */ keys) => (keys ? `A lease expired, which deleted ${keys}.` : "A lease expired."),
  expiredMeanwhile: (/** @type {string} */ id) => `Lease ${id} expired while you were reading.`,
};

/** @type {typeof ENGLISH} */
const CHINESE = {
  output: "实时输出",
  running: "实时输出 · 仍在运行",
  noOutput: "（没有输出）",
  startOver: "重新开始",
  undoEdits: "撤销我的修改",
  stop: "停止（Ctrl-C）",
  showHere: "更新配图",
  runningEarlier: "正在先运行前面的代码块……",
  loading: "请稍候……",
  outdated: "etcdscope 有新版本，请重新加载页面。",
  notRun: "模拟器无法运行以下命令，输出可能和文章不同：",
  repeated: "这期间运行过其他代码块。想看最初的结果，请点“重新开始”。",
  editedEarlier: "你修改过前面的代码块，所以输出可能和文章不同。",
  waitedEarly: "运行这一段之前，你已经让租约过期了，所以输出和文章不同。",
  retry: "不等待，重试",
  secondsPass: (count) => `过了 ${count} 秒`,
  secondsPassed: (count) => `运行期间过了 ${count} 秒`,
  printedBy: (line) => `与此同时，${line} 输出`,
  startedBelow: "这个程序的输出和错误显示在下面的 go run 处。",
  excerpt: "这段代码无法运行，可能仅作示意。其他代码块仍可运行。",
  addedMain: (calls) =>
    calls ? `这段代码没有 main 函数，实际运行的是：${calls}` : "这段代码可以编译，但没有可调用的函数。",
  needsFullPackage: (use) =>
    `etcdscope：${use} 需要完整包 etcdscope.zip。本站使用的是 etcdscope-kit，只能通过 HTTP 运行代码块和动图。`,
  offline: "磁盘或沙箱中的页面",
  lesson: "etcdscope 课程",
  figure: "动图",
  paused: "你阅读时，时间会等你。",
  keptAlive: "keep-alive 正在续租，所以等待不会让它的租约过期。请先在那个代码块里点“停止”。",
  wait: (time) => `等待 ${time}`,
  left: (time) => `还剩 ${time}`,
  seconds: "秒",
  minutes: "分钟",
  lease: "租约",
  expired: (keys) => (keys ? `租约已过期，${keys} 随之删除。` : "租约已过期。"),
  expiredMeanwhile: (id) => `租约 ${id} 在你阅读时过期了。`,
};

/** @param {{isChinese: boolean}} block */
export const stringsOf = (block) => (block.isChinese ? CHINESE : ENGLISH);
