// What both halves of the "Save a picture" dialog use.

const STRINGS = {
  en: {
    title: "Save a picture",
    close: "Close",
    none: "There is no picture on screen. Open a lesson or the playground first.",
    failed: "Couldn't create the PNG file. Try SVG instead.",
    /** @type {(name: string, format: string) => string} */
    save: (name, format) => `Save “${name}” as ${format}`,
    figure: "Animated figure",
    figureHelp: "One small HTML file that replays what you did, for a post or a slide. It needs no simulator.",
    needsCommands: "To make one, run some commands in the playground first.",
    show: "Show",
    subjects: ["The store", "The cluster", "Both"],
    from: "From",
    to: "To",
    now: "Now",
    appUrl: "“Try it yourself” opens your whole session at this URL (leave empty for no link)",
    record: "Record",
    recording: "Recording…",
    backward: "“From” must not be after “To”.",
    tooLong: "A figure can hold 30 commands and events, and 100 kB compressed. Choose a shorter stretch.",
    badUrl: "The URL must start with https://, http:// or /.",
    noLink: "This session can't be shared as a link, so the figure has no “Try it yourself”.",
    download: "Download the figure",
    howTo: "How to put it in a post",
  },
  zh: {
    title: "保存图片",
    close: "关闭",
    none: "当前页面上没有图。请先打开一节课或自由练习。",
    failed: "无法生成 PNG 文件，请改用 SVG。",
    /** @type {(name: string, format: string) => string} */
    save: (name, format) => `将“${name}”保存为 ${format}`,
    figure: "动图",
    figureHelp: "一个很小的 HTML 文件，回放你刚才的操作，可以放进文章或幻灯片，不需要模拟器。",
    needsCommands: "请先在自由练习里运行几条命令。",
    show: "内容",
    subjects: ["存储", "集群", "两者"],
    from: "起点",
    to: "终点",
    now: "现在",
    appUrl: "“自己试试”会在这个 URL 打开你的整个会话（留空则不加链接）",
    record: "录制",
    recording: "正在录制……",
    backward: "起点不能晚于终点。",
    tooLong: "一张动图最多包含 30 条命令和事件，压缩后不超过 100 kB。请缩短范围。",
    badUrl: "URL 必须以 https://、http:// 或 / 开头。",
    noLink: "这个会话无法生成链接，所以动图里没有“自己试试”。",
    download: "下载动图",
    howTo: "怎样放进文章",
  },
};

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Element} parent @param {Tag} tag @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export const addElement = (parent, tag, properties = {}) =>
  parent.appendChild(Object.assign(document.createElement(tag), properties));

export const dialogLanguage = () => (document.documentElement.lang.startsWith("zh") ? "zh" : "en");
export const dialogStrings = () => STRINGS[dialogLanguage()];
