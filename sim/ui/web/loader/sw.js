// The service worker. It answers from the files of one version, so that the site works offline and never mixes versions. Package web puts "site"
// before this script: {version, pack, files, simulator, suffixes}. The pack has the files one after the other, compressed with Brotli, and each
// entry of files is [name, size]. The name of the simulator with each suffix is a program.

const root = new URL(".", location);
const prefix = `sim ${root.pathname} `;
const pages = prefix + site.version;
const simulators = prefix + "simulator";
const addressOf = file => new URL(file, root).href;

const types = {html: "text/html", js: "text/javascript", css: "text/css", json: "application/json", svg: "image/svg+xml", png: "image/png"};

async function fetched(file) {
  const response = await fetch(addressOf(file), {cache: "no-store"});
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  return response;
}

async function keepPages() {
  if (!knowsBrotli()) importScripts("brotli.js");
  const unpack = knowsBrotli() ? new DecompressionStream("brotli") : await decoderOf(self.simulatorDecoder.wasm);
  const pack = await new Response((await fetched(site.pack)).body.pipeThrough(unpack)).blob();
  const cache = await caches.open(pages), headers = guards(await fetched("index.html"));
  let at = 0;
  await Promise.all(site.files.map(([name, size]) => {
    const type = (types[name.split(".").pop()] ?? "text/plain") + "; charset=utf-8";
    return cache.put(addressOf(name), new Response(pack.slice(at, at += size), {headers: {...headers, "Content-Type": type}}));
  }));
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
    const file = site.simulator + suffix + ".bin";
    const had = kept.filter(url => /sim-[0-9a-f]+([^/]*)\.\w+$/.exec(url)?.[1] === suffix);
    if (had.length > 0 && !had.some(url => url.startsWith(addressOf(site.simulator)))) await cache.put(addressOf(file), await fetched(file));
  }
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
const known = new Map([...site.files.map(([file]) => [addressOf(file), pages]), ...programs.map(file => [addressOf(file), simulators])]);

addEventListener("install", event => event.waitUntil(keepPages().then(keepSimulator)));
addEventListener("activate", event => event.waitUntil(activate()));
addEventListener("message", event => event.data === "update" && skipWaiting());
addEventListener("fetch", event => {
  const file = event.request.method === "GET" && fileOf(event.request.url);
  if (file) event.respondWith(caches.match(file, {cacheName: known.get(file)}).then(kept => kept ?? fetch(event.request)));
});
