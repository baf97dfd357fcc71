// The notice that is shown while the user waits for a download.

const noticeBox = /** @type {HTMLElement} */ (document.querySelector(".boot-wait"));
// The app clears the body when it starts.
document.documentElement.append(noticeBox);
noticeBox.querySelector("[data-act=reload]")?.addEventListener("click", () => location.reload());

export const notice = {
  element: noticeBox,

  /** @param {boolean} isWaiting @param {string[]} lines The commands that have not run yet. */
  show(isWaiting, lines) {
    document.documentElement.toggleAttribute("data-waits", isWaiting);
    noticeBox.querySelector("pre")?.replaceChildren(
      lines
        .slice(-5)
        .map((line) => `$ ${line.slice(0, 200).split("\n")[0]}`)
        .join("\n"),
    );
  },

  /** @param {"loading" | "failed" | "missing" | "outdated"} state */
  setState(state) {
    if (noticeBox.dataset.state === state) return;
    noticeBox.dataset.state = state;
    // The iframe of an embedded block can be hidden.
    if (window !== parent) parent.postMessage({ etcdscope: 1, type: "download", state }, "*");
  },

  /** @param {number} share */
  setProgress(share) {
    const progress = noticeBox.querySelector("progress");
    if (progress && Math.abs(share - progress.value) > 0.02) progress.value = share;
  },
};
