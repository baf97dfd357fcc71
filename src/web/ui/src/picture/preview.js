// The picture that the Share dialog shows on its "Save a picture" button.

import { toSvg } from "./to-svg.js";

/** @returns {string | undefined} A data URL of the store, or else of the first other picture on screen. */
export function previewUrl() {
  const picture = [
    ...document.querySelectorAll(".store"),
    ...document.querySelectorAll(".picture, .learn-cluster"),
  ].find((candidate) => candidate.clientHeight > 0 && getComputedStyle(candidate).visibility !== "hidden");
  if (!picture) return undefined;
  return `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(toSvg(picture, {})))}`;
}
