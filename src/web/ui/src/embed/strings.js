// What a runnable block says to its reader.

const ENGLISH = {
  output: "Live output",
  running: "Live output · still running",
  noOutput: "(no output)",
  startOver: "Start over",
  stop: "Stop (Ctrl-C)",
  showHere: "Update picture",
  loading: "Please wait…",
  outdated: "A new version of etcdscope is available. Reload the page.",
  notRun: "The simulator could not run this, so the output may differ from the post: ",
  repeated: "Other blocks have run in the meantime. For the original result, select Start over.",
  waitedEarly: "You let a lease expire before this block. If the output differs from the post, select Start over.",
  lesson: "etcdscope lesson",
  figure: "Animated figure",
  paused: "The clock is paused while you read.",
  wait: (/** @type {string} */ time) => `Wait ${time}`,
  left: (/** @type {string} */ time) => `${time} left`,
  seconds: "s",
  minutes: "min",
  lease: "Lease",
  expired: (/** @type {string} */ id, /** @type {string} */ keys) =>
    keys ? `A lease expired, which deleted ${keys}.` : `Lease ${id} expired.`,
  expiredMeanwhile: (/** @type {string} */ id) =>
    `Lease ${id} expired while you were reading. Select Start over, then run this block again.`,
};

/** @type {typeof ENGLISH} */
const CHINESE = {
  output: "实时输出",
  running: "实时输出 · 仍在运行",
  noOutput: "（没有输出）",
  startOver: "重新开始",
  stop: "停止（Ctrl-C）",
  showHere: "更新配图",
  loading: "请稍候……",
  outdated: "etcdscope 有新版本，请重新加载页面。",
  notRun: "模拟器无法运行以下命令，输出可能和文章不同：",
  repeated: "这期间运行过其他代码块。想看最初的结果，请点“重新开始”。",
  waitedEarly: "运行这一段之前，你已经让租约过期了。如果输出和文章不同，请点“重新开始”。",
  lesson: "etcdscope 课程",
  figure: "动图",
  paused: "阅读时，时钟是暂停的。",
  wait: (time) => `等待 ${time}`,
  left: (time) => `还剩 ${time}`,
  seconds: "秒",
  minutes: "分钟",
  lease: "租约",
  expired: (id, keys) => (keys ? `租约已过期，${keys} 随之删除。` : `租约 ${id} 已过期。`),
  expiredMeanwhile: (id) => `租约 ${id} 在你阅读时过期了。请点“重新开始”，再运行这一段。`,
};

/** @param {{isChinese: boolean}} block */
export const stringsOf = (block) => (block.isChinese ? CHINESE : ENGLISH);
