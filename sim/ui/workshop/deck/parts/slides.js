// Shows one slide, and plays its picture.
const root = document.documentElement;
const slides = all("#slides > article");
theatre.seconds = { least: 5, most: 12 }; // a room needs longer than a single reader

/**
 * What the audience's window and the speaker's have in common.
 * @typedef {object} State
 * @property {number} slide Its index.
 * @property {boolean} plays Whether the picture moves.
 * @property {?number} at The picture's instant in microseconds; null for the end of the slide's clip.
 * @property {boolean} blank
 * @property {Record<number, number>} deadlines By slide: when its running countdown ends, as Date.now().
 * @type {State}
 */
const state = { slide: 0, plays: false, at: null, blank: false, deadlines: {} };

/** @type {(index: number) => ?HTMLElement} */
const screenOf = (index) => slides[index].querySelector(".screen");

/**
 * shrink lowers a CSS variable until the content of an element fits.
 * @param {HTMLElement} element
 * @param {string} variable
 * @param {number} size The value to begin with.
 */
function shrink(element, variable, size) {
  const overflows = () => element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1;
  element.style.setProperty(variable, size);
  while (overflows() && size > 0.3) element.style.setProperty(variable, size *= 0.96);
  return size;
}

const largestPicture = 1.25;

/** @type {Map<string, number>} By run and width, because finding a size takes many layouts. */
const pictureSizes = new Map();

/** @param {HTMLElement} slide */
const fitText = (slide) => shrink(slide.querySelector(".content"), "--size", 1);

/**
 * fitPicture finds one size for all slides of a run, so that the picture does not jump between them.
 * @param {HTMLElement} screen
 */
function fitPicture(screen) {
  const { scene, subject } = screen.dataset;
  const run = `.screen[data-scene="${scene}"][data-subject="${subject}"]`, key = `${run} ${screen.clientWidth}`;
  let size = pictureSizes.get(key) ?? largestPicture;
  for (const { dataset } of pictureSizes.has(key) ? [screen] : all(run)) {
    for (const at of [(Number(dataset.from) + Number(dataset.until)) / 2, Number(dataset.until)]) {
      theatre.show(at);
      size = shrink(screen, "--picture", size);
    }
  }
  pictureSizes.set(key, size);
  theatre.picture.refresh();
}

/** @param {HTMLElement} screen */
function project(screen) {
  const { scene, subject, until } = screen.dataset;
  theatre.load(Number(scene), screen);
  if (subject) theatre.picture.choose(subject);
  theatre.picture.speed = 0; // nothing may fly or fall while the picture is measured
  fitPicture(screen);
  theatre.show(state.at ?? Number(until));
  if (!state.plays) return;
  theatre.play(Number(until), () => {
    Object.assign(state, { plays: false, at: null });
    screen.closest("article").classList.remove("moving");
  });
}

function render() {
  theatre.stop();
  root.classList.toggle("blank", state.blank);
  slides.forEach((slide, i) => {
    slide.classList.toggle("now", i === state.slide);
    slide.classList.toggle("moving", i === state.slide && state.at !== null);
  });
  fitText(slides[state.slide]);
  if (screenOf(state.slide)) project(screenOf(state.slide));
  history.replaceState(null, "", "#" + (state.slide + 1));
  countDown();
  dispatchEvent(new Event("rendered"));
}

/** @param {Partial<State>} changes */
function change(changes) {
  if (state.plays) state.at = theatre.at;
  Object.assign(state, changes);
  dispatchEvent(new Event("changed"));
  render();
}

/**
 * @param {number} index
 * @param {boolean} [plays] Whether its picture plays from the beginning.
 */
function go(index, plays = false) {
  const slide = Math.min(Math.max(index, 0), slides.length - 1), screen = plays ? screenOf(slide) : null;
  change({ slide, plays: Boolean(screen), at: screen && Number(screen.dataset.from), blank: false });
}

/** @type {(seconds: number) => string} */
const stopwatch = (seconds) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;

/** A countdown goes on while the speaker shows other slides. */
function toggleCountdown() {
  const { slide, deadlines } = state;
  const deadline = deadlines[slide] ? 0 : Date.now() + slides[slide].dataset.minutes * 60_000;
  change({ deadlines: { ...deadlines, [slide]: deadline } });
}

function countDown() {
  const shown = slides[state.slide].querySelector(".countdown");
  if (!shown) return;
  shown.dataset.planned ??= shown.textContent;
  const deadline = state.deadlines[state.slide];
  const left = Math.max(Math.ceil((deadline - Date.now()) / 1000), 0);
  shown.textContent = deadline ? stopwatch(left) : shown.dataset.planned;
}
setInterval(countDown, 250);
