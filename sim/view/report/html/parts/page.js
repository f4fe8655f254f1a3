// The page as a whole: new data, the choice of a run, the address, colour schemes and printing.

// show draws other data, such as the same scenario after a change. The instant, the chosen run and the zoom stay as they are.
function show(data) {
  if (!data?.runs?.length) throw new TypeError("sim.show takes the data of a page with at least one run");
  const first = !page.data, same = (run) => !first && run?.name === page.run.name;
  page.chosen = same(data.runs[page.chosen]) ? page.chosen : Math.max(data.runs.findIndex(same), 0);
  page.data = data;
  page.length = Math.max(...data.runs.map((run) => run.length));
  document.documentElement.classList.add("live");
  drawKnobs();
  drawCompared();
  if (first) page.chosen = addressed().run ?? 0;
  drawRun();
  if (!first) return;
  chart.open();
  stage.go(addressed().at ?? page.run.start);
}

// choose shows another run at the same instant.
function choose(run) {
  page.chosen = run;
  drawRun();
  remember();
}

function drawRun() {
  closeWhy();
  drawStory();
  chart.load();
  stage.load();
  byId("stills").replaceChildren();
  drawDetails();
}

// The address keeps the instant and, if there are several runs, the number of the chosen one: #t=78.3&run=2.
function remember() {
  if (page.hosted) return;
  const run = page.data.runs.length > 1 ? "&run=" + (page.chosen + 1) : "";
  try { history.replaceState(null, "", "#t=" + stage.at / second + run); } catch { /* some viewers do not allow this */ }
}

function addressed() {
  const asked = new URLSearchParams(page.hosted ? "" : location.hash.slice(1)), at = parseFloat(asked.get("t")) * second, run = asked.get("run") - 1;
  return { at: Number.isFinite(at) ? at : null, run: page.data.runs[run] ? run : null };
}

addEventListener("hashchange", () => {
  if (!page.data || page.hosted) return;
  const { at, run } = addressed();
  choose(run ?? page.chosen);
  stage.jump(at ?? stage.at);
});

const themes = ["system", "light", "dark"];
function theme(name) {
  document.documentElement.dataset.theme = name;
  byId("theme").title = byId("theme").ariaLabel = "Colours: " + (name === "system" ? "system setting" : name);
}
let stored = null;
try { stored = localStorage.getItem("theme"); } catch { /* local files may have no storage */ }
theme(themes.includes(stored) ? stored : "system");
byId("theme").addEventListener("click", () => {
  theme(themes[(themes.indexOf(document.documentElement.dataset.theme) + 1) % themes.length]);
  try { localStorage.setItem("theme", document.documentElement.dataset.theme); } catch { /* as above */ }
});

// On paper there are stills, and the chart shows the whole run.
addEventListener("beforeprint", () => {
  if (!page.data || chart.paper) return;
  drawStills();
  const { from, long } = chart;
  chart.paper = 700; // the width of its axis there, in pixels
  chart.look(0, page.length);
  addEventListener("afterprint", () => { chart.paper = null; chart.look(from, long); }, { once: true });
});

window.sim = { show };
const delivered = !page.hosted && JSON.parse(byId("data").textContent);
if (delivered.runs?.length) show(delivered);
