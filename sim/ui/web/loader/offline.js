// What keeps the site for later visits. The service worker stores the pages. This script stores the unpacked simulator, in a cache of its own.

const storeName = `sim ${root.pathname} simulator`; // several sites may share an origin

// store returns the cache of the simulator. There is none from a disk, without HTTPS, or if the user blocks storage.
async function store() {
  try {
    return fromDisk ? null : await caches.open(storeName);
  } catch {
    return null;
  }
}

async function isStored({storedAs, packedAs}) {
  const cache = await store();
  return Boolean(cache && (await cache.match(storedAs) ?? await cache.match(packedAs)));
}

// tidy drops the packed simulator that the service worker fetched for this version, once the unpacked one is stored.
async function tidy({storedAs, packedAs}) {
  const cache = await store();
  if (await cache?.match(storedAs)) await cache.delete(packedAs);
  checkOffline();
}

function serviceWorkers() {
  try {
    return fromDisk ? null : navigator.serviceWorker;
  } catch {
    return null;
  }
}

const service = serviceWorkers();
let registration = null;

async function checkOffline() {
  whole.absent = whole.size > 0 && !await isStored(whole);
  if (!simulator.offline && registration?.active?.state === "activated" && await isStored(first) && !simulator.offline) announce("offline", {offline: true});
  show();
}

function watch(found) {
  if (registration || found?.scope !== root.href) return;
  registration = found;
  const look = () => {
    for (const worker of [found.installing, found.waiting, found.active]) worker?.addEventListener("statechange", look);
    if (found.waiting && found.active) offerUpdate();
    checkOffline();
  };
  found.addEventListener("updatefound", look);
  look();
}

// update switches to the version that waits. Other tabs go on with the version that they have.
function update() {
  if (!registration.waiting) return location.reload();
  registration.waiting.addEventListener("statechange", event => event.target.state === "activated" && location.reload());
  registration.waiting.postMessage("update");
}

function keepPages() {
  service?.register(new URL("sw.js", root), {updateViaCache: "none"}).then(watch, () => {}); // the site then only works online
}

service?.getRegistration(root).then(found => {
  watch(found);
  if (registration && navigator.onLine) registration.update().catch(() => {});
}, () => {});
simulator.addEventListener("ready", keepPages); // not earlier, so that the pages do not slow the download
if (waits && !savesData) afterLoad(keepPages);
