// What decks and handbooks have in place of common.js: one language, and still pictures.
const data = JSON.parse(byId("data").textContent);

/** @type {(name: string) => string} */
const say = (name) => data.words[name]?.[data.language] ?? name;

/**
 * drawStill fills an element with the instant that its attributes data-scene, data-until and data-subject name.
 * @param {HTMLElement} holder
 */
function drawStill(holder) {
  const { scene, until, subject } = holder.dataset;
  const element = holder.appendChild(make("div", { className: "picture" }));
  const picture = pictureOf(element, { ...data.scenes[scene].film, requests: [] }, say, true);
  picture.speed = 0;
  if (subject) picture.choose(subject);
  picture.show(Number(until));
  return picture;
}
