// What the simulator tells the user: one line about its state, an offer of a new version, and a question about a long run.

const phrases = {
  absent: ["The simulator is a download of {size} MB.", "模拟器需要下载 {size} MB。"],
  download: ["Download it", "下载"],
  loading: ["Downloading the simulator", "正在下载模拟器"],
  received: ["{received} of {size} MB", "{received} / {size} MB"],
  starting: ["Starting the simulator", "正在启动模拟器"],
  offline: ["Works offline now.", "现在可以离线使用了。"],
  mostlyOffline: ["Works offline now, except for Check yours, drills, alerts and operators.", "现在可以离线使用了，但“检查配置”、演练、告警和 Operator 除外。"],
  storeWhole: ["Get those too ({whole} MB)", "一并下载（{whole} MB）"],
  loadingWhole: ["Downloading the rest of the simulator", "正在下载模拟器的其余部分"],
  needsWhole: ["This needs the rest of the simulator ({whole} MB).", "这需要模拟器的其余部分（{whole} MB）。"],
  old: ["This browser cannot run the simulator. Open the page in a current Chrome, Edge, Firefox or Safari, with WebAssembly turned on.",
    "此浏览器无法运行模拟器。请用较新的 Chrome、Edge、Firefox 或 Safari 打开，并启用 WebAssembly。"],
  network: ["The simulator could not be downloaded. Check your connection.", "模拟器下载失败，请检查网络连接。"],
  missing: ["This copy of the site lacks the simulator. Reload the page, or copy the whole folder again.", "这份站点缺少模拟器。请刷新页面，或重新复制整个文件夹。"],
  damaged: ["The simulator arrived damaged.", "收到的模拟器文件已损坏。"],
  compile: ["This browser could not start the simulator. It may be short of memory: close other tabs.", "浏览器未能启动模拟器，可能是内存不足：请关闭其他标签页。"],
  retry: ["Try again", "重试"],
  update: ["A new version is ready.", "新版本已就绪。"],
  reload: ["Reload", "刷新"],
  later: ["Later", "稍后"],
  long: ["A run of the scenario has taken over a minute.", "场景的一次运行已经超过一分钟。"],
  longCheck: ["One step of the check of your manifests has taken over a minute.", "检查你的清单时，有一步已经超过一分钟。"],
  longSeeds: ["The run with one of the 20 seeds has taken over a minute.", "20 个种子中，有一个的运行已经超过一分钟。"],
  longCures: ["Trying the cures has taken over a minute.", "试验各种解法已经超过一分钟。"],
  longSolve: ["Checking your solution has taken over a minute.", "检查你的解答已经超过一分钟。"],
  longRead: ["Reading your files has taken over a minute.", "读取你的文件已经超过一分钟。"],
  wait: ["Keep waiting", "继续等待"],
  stop: ["Stop it", "停止"],
  stopped: ["The run was stopped.", "运行已停止。"],
  died: ["The simulator crashed. That is a bug in sim, or the browser ran out of memory.", "模拟器崩溃了：这是 sim 的缺陷，或者浏览器内存不足。"],
};

function phrase(key, bytes = {}) {
  bytes = {size: build.size, whole: build.wholeSize, ...bytes};
  return phrases[key][document.documentElement.lang.startsWith("zh") ? 1 : 0].replace(/\{(\w+)\}/g, (_, name) => (bytes[name] / 1e6).toFixed(1));
}

const made = (tag, properties) => Object.assign(document.createElement(tag), properties);
const corner = made("div", {className: "simulator-corner"});
const lines = new Map(); // by topic: {element, says}

// notice shows one line for a topic: a phrase and buttons, given as {key of a phrase: what it does}. Without a phrase it removes the line.
function notice(topic, key, buttons = {}) {
  const old = lines.get(topic), says = key && phrase(key);
  if (old?.says === says) return old?.element;
  old?.element.remove();
  lines.delete(topic);
  if (!key) return;
  const element = made("p", {className: "simulator-notice"});
  element.dataset.says = key;
  element.append(made("span", {textContent: says, role: Object.keys(buttons).length > 0 ? "alert" : "status"}),
    ...Object.entries(buttons).map(([label, onclick]) => made("button", {type: "button", textContent: phrase(label), onclick})));
  lines.set(topic, {element, says});
  const place = document.getElementById("simulator-" + topic) ?? (topic === "offline" ? document.body : document.body.appendChild(corner));
  place.append(element);
  return element;
}

let news = false; // whether to say that the site works offline
let offered = false, declined = false;
const asked = new Map(); // the workers that have run for long, with {name, wait, stop}; name is that of the call

// jobs has the question for each call that is more than a run.
const jobs = {
  check: "longCheck", checkTask: "longCheck", checkSave: "longCheck", checkWatch: "longCheck", summary: "longSeeds", cures: "longCures", solve: "longSolve",
  open: "longRead", attempt: "longRead", checkDropped: "longRead",
};

function showState() {
  const {state, received, size, error} = simulator;
  if (state === "failed") return notice("state", error.reason, {retry: load});
  if (state === "absent") return notice("state", savesData && !waits ? "absent" : undefined, {download: load});
  if (state === "loading") return showDownload("loading", received, size);
  if (whole.received !== null) return showDownload("loadingWhole", whole.received, whole.size);
  if (wholeFailed && !whole.module) return notice("state", wholeFailed.reason, {retry: storeWhole});
  notice("state");
}

// Nobody has asked for this news, so it is part of the page and never lies over it.
function showOffline() {
  if (!simulator.offline || !news || lines.has("state")) return notice("offline");
  whole.absent ? notice("offline", "mostlyOffline", {storeWhole}) : notice("offline", "offline");
}

let wholeFailed = null; // the error of a download that the user asked for

function storeWhole() {
  wholeFailed = null;
  loadWhole().then(tellOffline, error => { wholeFailed = error; }).then(show);
}

function showDownload(key, received, size) {
  if (received >= size) return notice("state", "starting");
  const line = notice("state", key);
  if (line.children.length === 1) line.append(made("progress", {max: size, ariaLabel: phrase(key)}), made("small"));
  line.children[1].value = received;
  line.children[2].textContent = phrase("received", {received, size}); // outside the status, or screen readers would read out every figure
}

function show() {
  if (!document.body) return;
  showState();
  showOffline();
  notice("update", offered && !declined ? "update" : undefined, {reload: update, later() { declined = true; show(); }});
  notice("question", asked.size > 0 ? jobs[[...asked.values()][0].name] ?? "long" : undefined, {wait: () => answer("wait"), stop: () => answer("stop")});
}

function tellOffline() {
  news = true;
}

function offerUpdate() {
  offered = true;
  show();
}

function ask(worker, choices) {
  asked.set(worker, choices);
  show();
}

function withdraw(worker) {
  if (asked.delete(worker)) show();
}

function answer(choice) {
  const all = [...asked.values()];
  asked.clear();
  for (const choices of all) choices[choice]();
  show();
}

document.head.append(made("link", {rel: "stylesheet", href: new URL("simulator.css", root)}));
simulator.addEventListener("change", show);
simulator.addEventListener("offline", () => wasServed || tellOffline());
const wasServed = Boolean(service?.controller); // then the user has heard it on an earlier visit
new MutationObserver(show).observe(document.documentElement, {attributeFilter: ["lang"]});
afterLoad(show);
