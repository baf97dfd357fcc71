// Keeps a whole build of the page for when there is no network. scripts/assembler/publish.mjs puts the build's
// name and its files, each with its digest, before this: BUILD and FILES. NAMED lists the
// hashed names that the build's index.html has.
//
// A build is kept whole or not at all. Pages are asked of the network first, so that a new build
// shows at the next load, and one that was bad is gone once the one before it is published again.
// Everything else has an address that belongs to one build.

/** Other pages may live on the same host. */
const OURS = `etcdscope ${registration.scope} `;
/** So long a slow network is waited for where there is a kept page. */
const PATIENCE_MS = 3000;

async function install() {
  // After a rollback, the cache exists already, and open tabs may be using it.
  const isNew = !(await caches.has(OURS + BUILD));
  await keep().catch(async (error) => {
    if (isNew) await caches.delete(OURS + BUILD);
    throw error;
  });
  await skipWaiting();
}

async function keep() {
  const cache = await caches.open(OURS + BUILD);
  // A file of another build, from a host that is being written to, fails all of it.
  // Some hosts add a script to every HTML page, so pages have no digest.
  const request = ([file, digest]) => new Request(file, { integrity: /(\/|\.html)$/.test(file) ? "" : digest, cache: "no-cache" });
  await cache.addAll(FILES.filter(([file]) => file !== "./").map(request));
  const page = await fetch(request(["./"]));
  const text = await page.clone().text();
  if (!NAMED.every((name) => text.includes(name))) throw new Error("index.html belongs to another build");
  // The page goes in last, so a cache that has it is complete.
  await cache.put("./", page);
  await Promise.all((await cache.keys()).map((it) => straighten(cache, it)));
}

/** Some hosts lead from `x.html` to `x`. No page may be opened with an answer that came by such a way:
    it is kept as one that came straight, under both addresses. */
async function straighten(cache, request) {
  const answer = await cache.match(request);
  if (!answer.redirected) return;
  await cache.put(answer.url, new Response(answer.clone().body, answer));
  await cache.put(request, new Response(answer.body, answer));
}

/** Pages of the build before may still be open, and fetch more of it. */
async function forget() {
  const ours = (await caches.keys()).filter((it) => it.startsWith(OURS) && it !== OURS + BUILD);
  // An installation that the browser interrupted has left an incomplete cache.
  const pages = await Promise.all(ours.map((cacheName) => caches.match("./", { cacheName })));
  const previous = ours.findLast((_, index) => pages[index]);
  await Promise.all(ours.filter((it) => it !== previous).map((it) => caches.delete(it)));
  await clients.claim();
}

async function kept(request, options) {
  const cache = await caches.open(OURS + BUILD);
  const found = await cache.match(request, options);
  if (found) return found;
  for (const name of await caches.keys()) {
    const older = name.startsWith(OURS) && (await (await caches.open(name)).match(request, options));
    if (older) return older;
  }
}

/** What has one address in every build: from the network, or else as it was. */
async function newest(request) {
  const { pathname } = new URL(request.url);
  const address = pathname.endsWith("/index.html") ? "./" : request;
  const old = await kept(address, { ignoreSearch: true });
  if (!old) return fetchAndKeep(request);
  const late = new Promise((done) => setTimeout(done, PATIENCE_MS));
  const answer = await Promise.race([fetchAndKeep(request).catch(() => null), late]);
  // Where a host leads elsewhere, the browser goes there and asks again.
  return answer?.ok || answer?.type === "opaqueredirect" ? answer : old;
}

/** Fetches a file. An article and its pictures are too large to keep in advance, so they are kept once read. */
async function fetchAndKeep(request) {
  const answer = await fetch(request);
  if (answer.status === 200 && !answer.redirected && request.url.startsWith(`${registration.scope}lessons/`)) {
    const [cache, copy] = [await caches.open(OURS + BUILD), answer.clone()];
    // The files of the build stay as they were checked.
    if (!FILES.some(([file]) => request.url.split("?")[0] === new URL(file, registration.scope).href)) cache.put(request, copy).catch(() => {});
  }
  return answer;
}

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(forget()));
addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(registration.scope)) return;
  const marked = /-[0-9a-f]{8,16}|\.woff2$/.test(new URL(request.url).href.slice(registration.scope.length));
  event.respondWith(marked ? kept(request).then((it) => it ?? fetchAndKeep(request)) : newest(request));
});
