// The presenter view shows one thing at a time. The address has the place, so that it survives a reload.
const slides = all("#slides > section"), shown = byId("slides");
const places = slides.flatMap((slide) => [0, ...all("[data-beat]", slide).map((_, i) => i + 1)].map((beats) => ({ slide, beats })));
let place = -1;

// present shows a place. The run plays on only when the presenter goes on; otherwise its end is shown.
function present(number, plays = false) {
  place = Math.min(Math.max(number, 0), places.length - 1);
  const { slide, beats } = places[place];
  shown.hidden = false;
  document.body.classList.add("presents");
  for (const other of slides) other.classList.toggle("now", other === slide);
  all("[data-beat]", slide).forEach((beat, i) => beat.classList.toggle("shown", i < beats));
  shown.querySelector("progress").value = place / (places.length - 1);
  if (slide.dataset.scene) act(slide, plays);
  else theatre.stop();
  fit(slide);
  history.replaceState(null, "", "#slide-" + (place + 1));
}

// act plays the run up to the caption of a slide, and then shows that.
function act(slide, plays) {
  const earlier = slides[slides.indexOf(slide) - 1], until = +(slide.dataset.until ?? Infinity);
  theatre.load(+slide.dataset.scene, slide.querySelector(".screen"));
  const to = Math.min(until, theatre.scene.length);
  theatre.show(plays ? +(earlier.dataset.until ?? 0) : to);
  slide.classList.add("moving");
  theatre.play(to, () => slide.classList.remove("moving"));
}

// fit makes a slide as large as its place allows.
function fit(slide) {
  const picture = byId("picture"), fits = () => slide.scrollHeight <= slide.clientHeight + 1 && slide.scrollWidth <= slide.clientWidth + 1;
  slide.style.setProperty("--size", 1);
  for (let size = 1; slide.dataset.scene && size > 0.35; size -= 0.05) {
    size = Math.min(size, theatre.scene.size ?? 1); // a run keeps the size that it once needed
    slide.style.setProperty("--picture", size);
    if (fits()) break;
    theatre.scene.size = size - 0.05;
  }
  for (let size = 1; !fits() && size > 0.5; size -= 0.05) slide.style.setProperty("--size", size);
  if (picture && slide.dataset.scene) theatre.picture?.refresh();
}

function hide() {
  shown.hidden = true;
  place = -1;
  document.body.classList.remove("presents");
}

function leave() {
  hide();
  history.replaceState(null, "", "#" + stages[0].id);
  follow();
}

const forward = () => (theatre.frame ? theatre.ends() : present(place + 1, true)), backward = () => present(place - 1);
const keys = {
  ArrowRight: forward, ArrowDown: forward, PageDown: forward, " ": forward, Enter: forward, ArrowLeft: backward, ArrowUp: backward, PageUp: backward, Backspace: backward,
  Home: () => present(0), End: () => present(places.length - 1), Escape: leave, p: leave, b: () => shown.classList.toggle("dark"), ".": () => shown.classList.toggle("dark"),
};
addEventListener("keydown", (e) => {
  if (e.ctrlKey || e.metaKey || e.altKey || e.target.matches("input, textarea")) return;
  if (place < 0) {
    if (e.key === "p") present(0);
    return;
  }
  if ((e.key === " " || e.key === "Enter") && e.target.matches("button, a")) return; // it works the control
  if (!keys[e.key]) return;
  e.preventDefault();
  keys[e.key]();
});
byId("slide-on").addEventListener("click", forward);
byId("slide-back").addEventListener("click", backward);
byId("slide-end").addEventListener("click", leave);

function attend() {
  const to = /^#slide-(\d+)$/.exec(location.hash);
  if (to) present(to[1] - 1);
  else if (place >= 0) hide();
}
addEventListener("hashchange", attend);
for (const event of ["resize", "spoken"]) {
  addEventListener(event, () => {
    for (const scene of data.scenes) delete scene.size;
    if (place >= 0) fit(places[place].slide);
  });
}
attend();
