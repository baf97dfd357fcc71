// Ends a run with the lines that scripts/step-runner reads.

/** @implements {import("@playwright/test/reporter").Reporter} */
export default class SummaryReporter {
  onBegin(_config, suite) {
    this.suite = suite;
  }

  onEnd() {
    // A build is reported only if it fails.
    const isTest = (test) => !test.location.file.endsWith(".setup.mjs") || test.outcome() === "unexpected";
    const tests = this.suite?.allTests().filter(isTest) ?? [];
    const [passed, failed, flaky, skipped] = ["expected", "unexpected", "flaky", "skipped"].map((outcome) =>
      tests.filter((test) => test.outcome() === outcome),
    );
    for (const [label, group] of Object.entries({ skipped, flaky, failed })) {
      for (const { title } of group) console.log(`${label}: ${title}`);
    }
    console.log(`${passed.length} passed, ${failed.length} failed, ${flaky.length} flaky, ${skipped.length} skipped`);
  }
}
