// The whole course has so many figures that each is drawn only when the reader gets near it, or prints.
// Their width is fixed, so what was drawn for the screen also suits paper.
const figures = all("[data-scene]");

/** @param {HTMLElement} figure */
function drawOnce(figure) {
  if (!figure.firstChild) drawStill(figure);
}

const nearby = new IntersectionObserver((entries) => {
  for (const entry of entries) if (entry.isIntersecting) drawOnce(entry.target);
}, { rootMargin: "100%" });
for (const figure of figures) nearby.observe(figure);
addEventListener("beforeprint", () => figures.forEach(drawOnce));
