// Runs in the app's page for visits/split-app.mjs. Each function returns what the user saw at each step.

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function observe(step, arrivesAt) {
  if (step === arrivesAt) window.releasePatches();
  await wait(100);
  // A link has the session's state hash.
  return [document.querySelector("main").textContent, (await (await window.etcdscopeReady).link()).split("#")[1]];
}

const finish = async (seen) => ({
  seen,
  pauses: performance.getEntriesByName("etcdscope-pause").length,
  hash: await (await window.etcdscopeReady).hash(),
});

export async function playLesson(arrivesAt) {
  const seen = [];
  await wait(1000);
  while (!document.querySelector(".player:has([data-testid^=step-][aria-current]:last-child) [data-finished=true]")) {
    if (seen.length > 300) throw new Error("the lesson does not end");
    document.getElementById("tour-button").click();
    seen.push(await observe(seen.length, arrivesAt));
  }
  return finish(seen);
}

export async function playCommands(arrivesAt, commands) {
  const seen = [];
  await wait(1000);
  for (const [step, command] of commands.entries()) {
    // A command can wait forever, for example for a lock.
    const report = await Promise.race([
      (await window.etcdscopeReady).exec(command, { shell: `shell ${1 + step}` }).catch(String),
      wait(500),
    ]);
    seen.push([report, ...(await observe(step, arrivesAt))]);
  }
  return finish(seen);
}
