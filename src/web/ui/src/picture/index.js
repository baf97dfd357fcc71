// The entry point of pictures.js, which the app loads when a picture is first saved or captured.

export * from "./capture.js";
export { previewUrl } from "./preview.js";
export { openDialog } from "./save-picture.js";
