// The side panel shows what led to an event.
const why = byId("why"), whyBody = byId("why-body");
let cameFrom = null;

// link returns a button for an event.
const link = (run, e, text = e.text) => caused(button("", null, tag("time", "", precise(e.at)), tag("i", "", e.actor), tag("span", "", text)), run, e.seq);

// explain shows the causes and the effects of an event.
async function explain(run, seq) {
  const story = eventsOf(run);
  if (!story.event(seq)) await story.whole();
  const e = story.event(seq);
  if (!e) {
    byId("said").textContent = "This was there from the beginning, or this page does not have all events.";
    return;
  }
  const chain = story.chain(seq), effects = story.effects(seq);
  const list = make("ol", { className: "chain" }, ...chain.map((one) => make("li", { className: one === e ? "here" : "" }, link(run, one))));
  whyBody.replaceChildren(make("p", { className: "note", textContent: chain.length > 1 ? `${chain.length} events, from the first cause to the one chosen` : "It has no cause but the beginning of the run" }), list);
  if (effects.length) {
    const most = 12;
    whyBody.append(make("h3", { textContent: effects.length > most ? `It led to ${effects.length} events; the first ${most}` : "It led to" }),
      make("ol", { className: "chain effects" }, ...effects.slice(0, most).map((next) => make("li", {}, link(run, next)))));
  }
  if (why.hidden) cameFrom = document.activeElement;
  why.hidden = false;
  list.lastChild.scrollIntoView({ block: "nearest" });
  list.lastChild.querySelector("button").focus({ preventScroll: true });
  point(run, e);
}

// point highlights an event in the chart and in the list.
function point(run, e) {
  for (const lit of all(".lit, .lines .here")) lit.classList.remove("lit", "here");
  for (const thing of all(`[data-run="${run}"][data-seq="${e.seq}"]`)) {
    if (thing.closest("#lanes")) thing.classList.add("lit");
    else if (thing.closest(".lines")) thing.parentNode.classList.add("here");
  }
  chart.point(e.at);
}

function closeWhy() {
  if (why.hidden) return;
  why.hidden = true;
  chart.point(null);
  for (const lit of all(".lit, .lines .here")) lit.classList.remove("lit", "here");
  if (cameFrom?.isConnected) cameFrom.focus({ preventScroll: true });
}

byId("why-close").addEventListener("click", closeWhy);
addEventListener("keydown", (e) => { if (e.key === "Escape") { closeWhy(); hideTip(); } });
addEventListener("click", (e) => {
  const thing = e.target.closest("[data-seq]");
  if (thing && +thing.dataset.seq) explain(+thing.dataset.run, +thing.dataset.seq);
});

// The tip describes what is under the pointer, or what has the focus.
const tip = byId("tip");
function showTip(text, x, y) {
  tip.textContent = text;
  tip.hidden = false;
  const box = tip.getBoundingClientRect();
  tip.style.left = Math.max(4, Math.min(x + 12, innerWidth - box.width - 8)) + "px";
  tip.style.top = (y + 18 + box.height > innerHeight ? y - box.height - 10 : y + 18) + "px";
}
function hideTip() { tip.hidden = true; }

// tipOf describes a thing in the chart. For a client it describes the requests at that instant.
function tipOf(thing, clientX) {
  if (!thing.matches(".bars")) return thing.getAttribute("aria-label");
  const run = page.data.runs[thing.dataset.run];
  const { bars, about } = run.clients[thing.dataset.client], long = run.length / bars.length;
  const i = clamp(Math.floor(chart.instantAt(clientX) / long), 0, bars.length - 1), [ok, failed, unknown, lost, median] = bars[i];
  const parts = [`${ok} succeeded` + (ok ? `, half of them within ${(median / 1e3).toFixed(1)} ms` : ""), failed && `${failed} failed`, unknown && `${unknown} never answered`, lost && `${lost} confirmed and lost`];
  return `${about}\n${clock(i * long)} – ${clock((i + 1) * long)}\n` + parts.filter(Boolean).join("\n");
}
lanes.addEventListener("pointermove", (e) => {
  const thing = e.target.closest(".span, .mark, .bars, .band");
  thing ? showTip(tipOf(thing, e.clientX), e.clientX, e.clientY) : hideTip();
});
lanes.addEventListener("pointerleave", hideTip);
lanes.addEventListener("focusin", (e) => {
  const box = e.target.getBoundingClientRect();
  showTip(tipOf(e.target, box.left + box.width / 2), box.left, box.bottom - 10);
});
lanes.addEventListener("focusout", hideTip);
