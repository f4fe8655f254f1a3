// Still pictures: three for paper, and one to share. They are laid out off the screen at a fixed width, so that the size of the window does not matter.

// stillAt adds the cluster at an instant to an element that is in the document.
function stillAt(within, at) {
  const element = tag("div", "picture");
  within.append(tag("div", "holder", element));
  const picture = Object.assign(pictureOf(element, page.run.film), { speed: 0 });
  picture.choose(stage.picture.subject);
  picture.show(Math.min(at, page.run.length));
}

function drawStills() {
  const { start, worst, length } = page.run;
  byId("stills").replaceChildren();
  for (const [name, at] of [["Before", start], ["During", worst], ["After", length]]) {
    const told = name === "During" ? momentsAt(page.run, at).map((m) => m.text).join(" ") : "";
    stillAt(byId("stills").appendChild(tag("figure", "", tag("figcaption", "", tag("b", "", `${name}, at ${clock(at)}`), " ", told))), at);
  }
}

// image returns a canvas with the headline and the cluster. Before the first fault there is nothing to see, so it then shows the worst moment,
// which is the last loss if there is one.
function image() {
  const { run } = page, at = stage.at <= run.start ? stage.picture.losses.at(-1)?.lost ?? run.worst : stage.at, sharp = 2;
  const card = document.body.appendChild(tag("div", "card", tag("p", "subject", subject(run)), tag("div", "outcome", outcome(run.outcome, "div"))));
  stillAt(card, at);
  card.append(...momentsAt(run, at).map((m) => sentence(m)), tag("p", "note", `Simulated, and shown at ${clock(Math.min(at, run.length))}: ${run.details.reproduce}`));
  const box = card.getBoundingClientRect(), canvas = make("canvas", { width: box.width * sharp, height: Math.floor(box.height) * sharp }), pen = canvas.getContext("2d");
  pen.scale(sharp, sharp);
  pen.translate(-box.left, -box.top);
  const elements = [card, ...all(":not(svg, svg *)", card)].filter((e) => e.getClientRects().length && !e.closest(".missing")), raised = (e) => e.matches(".thing, .actor, h3");
  for (const e of elements) if (!raised(e)) paintBox(pen, e);
  for (const path of all(".links path", card)) paintPath(pen, path);
  for (const e of elements) if (raised(e)) paintBox(pen, e);
  for (const e of elements) paintText(pen, e);
  for (const path of all(".flow path", card)) paintPath(pen, path);
  card.remove();
  return canvas;
}

// The painters copy what the browser has laid out. Drawing the elements themselves through an SVG image is not allowed in all browsers.
function paintBox(pen, element) {
  const box = element.getBoundingClientRect(), style = getComputedStyle(element), border = parseFloat(style.borderTopWidth);
  pen.beginPath();
  pen.roundRect(box.left, box.top, box.width, box.height, Math.min(parseFloat(style.borderTopLeftRadius), box.height / 2));
  Object.assign(pen, { fillStyle: style.backgroundColor, strokeStyle: style.borderTopColor, lineWidth: style.boxShadow === "none" ? border : 2.5 });
  pen.setLineDash(style.borderTopStyle === "dashed" ? [4, 3] : []);
  pen.fill();
  if (border) pen.stroke();
}

function paintPath(pen, path) {
  const origin = path.ownerSVGElement.getBoundingClientRect(), style = getComputedStyle(path);
  pen.save();
  pen.translate(origin.left, origin.top);
  pen.setLineDash(style.strokeDasharray.split(",").map(parseFloat).filter(Boolean));
  Object.assign(pen, { fillStyle: style.fill, strokeStyle: style.stroke, globalAlpha: style.opacity, lineWidth: parseFloat(style.strokeWidth) });
  for (const paint of ["fill", "stroke"]) if (style[paint] !== "none") pen[paint](new Path2D(path.getAttribute("d")));
  pen.restore();
}

function paintText(pen, element) {
  const style = getComputedStyle(element), range = new Range();
  Object.assign(pen, { fillStyle: style.color, font: `${style.fontWeight} ${style.fontSize} ${style.fontFamily}` });
  for (const node of element.childNodes) {
    if (node.nodeType !== Node.TEXT_NODE) continue;
    for (const { segment, index } of new Intl.Segmenter().segment(node.data)) { // letter by letter, because a line can break anywhere
      range.setStart(node, index);
      range.setEnd(node, index + segment.length);
      const box = [...range.getClientRects()].at(-1);
      if (box) pen.fillText(segment, box.left, box.top + pen.measureText(segment).fontBoundingBoxAscent);
    }
  }
}

byId("share").addEventListener("click", () => {
  make("a", { href: image().toDataURL("image/png"), download: page.run.name.replace(/[^\p{L}\p{N}.=]+/gu, "-").replace(/-$/, "") + ".png" }).click();
  byId("said").textContent = "The image is saved";
});
