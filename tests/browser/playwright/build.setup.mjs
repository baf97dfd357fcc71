// Builds the app. Playwright runs each of these only if a selected test depends on it.

import { test } from "@playwright/test";

import { useBuild } from "../build.mjs";

test.setTimeout(0);

test("plain build", () => useBuild(process.env.TEST_BUILD ?? "plain"));

// The published build takes too long for the default tier, which uses a sample of each of its parts.
test("published build", () => useBuild((process.env.TEST_TIER ?? "default") === "default" ? "test" : "published"));
