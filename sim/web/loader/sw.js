// The service worker. It answers from the files of one version, so that the site works offline and never mixes versions. Package web puts "site"
// before this script: {version, files, simulator, suffixes}. The name of the simulator with each suffix is a program.

const root = new URL(".", location);
const prefix = `sim ${root.pathname} `;
const pages = prefix + site.version;
const simulators = prefix + "simulator";
const addressOf = file => new URL(file, root).href;

async function keep(cache, file) {
  const response = await fetch(`${addressOf(file)}?${site.version}`, {cache: "no-store"}); // past every cache that has an older version
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  // A copy, because a navigation refuses a response that was redirected, and many hosts redirect "index.html".
  await cache.put(addressOf(file), new Response(response.body, {headers: {"Content-Type": response.headers.get("Content-Type") ?? "", ...guards(response)}}));
}

// guards returns the headers with which the host protects a page.
function guards(response) {
  return Object.fromEntries([...response.headers].filter(([name]) => /^(content-security-policy|x-frame-options|x-content-type-options|cross-origin-|(referrer|permissions)-policy)/.test(name)));
}

// An update takes over when the last tab closes. Whoever had a simulator must have the new one by then, or the site would stop working offline.
async function keepSimulator() {
  if (navigator.connection?.saveData) return; // the page asks first
  const cache = await caches.open(simulators);
  const kept = (await cache.keys()).map(request => request.url);
  for (const suffix of site.suffixes) {
    const had = kept.filter(url => /sim-[0-9a-f]+([^/]*)\.\w+$/.exec(url)?.[1] === suffix);
    if (had.length > 0 && !had.some(url => url.startsWith(addressOf(site.simulator)))) await keep(cache, site.simulator + suffix + ".bin");
  }
}

async function install() {
  const cache = await caches.open(pages);
  const left = [...site.files];
  await Promise.all(Array.from({length: 4}, async () => {
    while (left.length > 0) await keep(cache, left.pop());
  }));
  await keepSimulator();
}

async function activate() {
  for (const name of await caches.keys()) {
    if (name.startsWith(prefix) && name !== pages && name !== simulators) await caches.delete(name);
  }
  const cache = await caches.open(simulators);
  for (const request of await cache.keys()) {
    if (!request.url.startsWith(addressOf(site.simulator))) await cache.delete(request);
  }
  await clients.claim();
}

// fileOf returns the file of the site that an address means. Hosts serve "a/" for "a/index.html", and some "a" for "a.html".
function fileOf(address) {
  const {origin, pathname} = new URL(address);
  const plain = origin + pathname;
  return [plain, plain + "index.html", plain + ".html"].find(file => known.has(file));
}

const programs = site.suffixes.flatMap(suffix => [".bin", ".wasm"].map(extension => site.simulator + suffix + extension));
const known = new Map([...site.files.map(file => [addressOf(file), pages]), ...programs.map(file => [addressOf(file), simulators])]);

addEventListener("install", event => event.waitUntil(install()));
addEventListener("activate", event => event.waitUntil(activate()));
addEventListener("message", event => event.data === "update" && skipWaiting());
addEventListener("fetch", event => {
  const file = event.request.method === "GET" && fileOf(event.request.url);
  if (file) event.respondWith(caches.match(file, {cacheName: known.get(file)}).then(kept => kept ?? fetch(event.request)));
});
