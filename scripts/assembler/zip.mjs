// Packs files into a zip file that has the build's date.

import { zipSync } from "fflate";

/** Web servers derive ETags from file dates, so each build needs its own. SOURCE_DATE_EPOCH makes it reproducible. */
const DATE = new Date(Math.max(Number(process.env.SOURCE_DATE_EPOCH) * 1000 || Date.now(), Date.UTC(1980, 0)));
/** A zip file has no time zone, and fflate writes local time. Without its `Z`, the UTC time is read as local. */
const mtime = DATE.toISOString().slice(0, -1);

/** @param {[path: string, content: Uint8Array][]} files */
export const zip = (files) => zipSync(Object.fromEntries(files), { level: 9, mtime });
