// The brush shows the whole run, and which part of it is visible in the chart.
const brush = byId("brush");

function drawBrush() {
  byId("brush-window").setAttribute("x", percent(chart.from, page.length));
  byId("brush-window").setAttribute("width", percent(chart.long, page.length));
  brush.setAttribute("aria-valuenow", Math.round((100 * chart.from) / page.length));
  brush.setAttribute("aria-valuetext", byId("range").textContent);
}

// Dragging inside the window moves it. Dragging elsewhere selects a new part.
let drag = null;
const brushInstant = (e) => {
  const box = brush.getBoundingClientRect();
  return clamp((e.clientX - box.left) / box.width, 0, 1) * page.length;
};
brush.addEventListener("pointerdown", (e) => {
  const at = brushInstant(e);
  drag = { at, hold: chart.long < page.length && chart.shows(at) ? at - chart.from : null, long: chart.long };
  brush.setPointerCapture(e.pointerId);
});
brush.addEventListener("pointermove", (e) => {
  if (!drag) return;
  const at = brushInstant(e);
  if (drag.hold !== null) chart.look(at - drag.hold, drag.long);
  else if (Math.abs(at - drag.at) > page.length / 200) chart.look(Math.min(at, drag.at), Math.abs(at - drag.at));
});
brush.addEventListener("pointerup", (e) => {
  if (drag?.hold === null && Math.abs(brushInstant(e) - drag.at) <= page.length / 200) chart.look(drag.at - drag.long / 2, drag.long);
  drag = null;
});
brush.addEventListener("keydown", (e) => {
  const share = { ArrowLeft: -0.2, ArrowRight: 0.2, PageUp: -1, PageDown: 1, Home: -Infinity, End: Infinity }[e.key];
  if (share) chart.pan(share);
  else if (e.key === "+" || e.key === "=") chart.zoom(1.6);
  else if (e.key === "-") chart.zoom(1 / 1.6);
  else return;
  e.preventDefault();
});
