// Plays the page's run, and returns it as an SVG without a script: frames side by side, which move past the window. Without motion it shows the last.
(() => {
  const picture = byId("picture"), wide = Math.round(picture.offsetWidth), frameMs = 160, shapes = new Map(), looks = new Map(), frames = [];
  const text = (raw) => raw.replace(/[<&]/g, (c) => `&#${c.charCodeAt(0)};`), numbered = (map, key) => map.get(key) ?? map.set(key, map.size).get(key);
  const look = (css) => `class="l${numbered(looks, css)}"`, use = (shape) => `<use href="#s${numbered(shapes, shape)}"/>`;
  let high = 0;
  picture.querySelector(".subjects").hidden = true; // nobody can click in an image
  stage.picture.refresh();
  function frame(caption) {
    const origin = picture.getBoundingClientRect(), at = (box, down = 0) => `x="${Math.round(box.left - origin.left)}" y="${Math.round(box.top - origin.top + down)}"`;
    const elements = all(":not(svg, svg *)", picture).filter((e) => e.checkVisibility({ visibilityProperty: true })), raised = (e) => e.matches(".thing, .actor, h3");
    const rect = (e) => {
      const box = e.getBoundingClientRect(), s = getComputedStyle(e), border = parseFloat(s.borderTopWidth);
      return !border && s.backgroundColor === "rgba(0, 0, 0, 0)" ? "" : `<rect ${at(box)} width="${Math.round(box.width)}" height="${Math.round(box.height)}" ` +
        `rx="${Math.min(parseFloat(s.borderTopLeftRadius), box.height / 2) | 0}" ${look(`fill:${s.backgroundColor};stroke:${border ? s.borderTopColor : "none"}`)}/>`;
    };
    const words = (e) => [...e.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).flatMap((node) => [...node.data.matchAll(/\S+/g)].map((word) => {
      const range = new Range(), s = getComputedStyle(e);
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      const box = range.getBoundingClientRect();
      return `<text ${at(box, 0.8 * box.height)} textLength="${Math.round(box.width)}" ${look(`fill:${s.color};font-size:${s.fontSize};font-weight:${s.fontWeight}`)}>${text(word[0])}</text>`;
    })).join("");
    const path = (e) => {
      const s = getComputedStyle(e), d = e.getAttribute("d").replace(/-?\d+\.\d+/g, Math.round);
      return d && `<path d="${d}" ${look(`fill:${s.fill};stroke:${s.stroke};stroke-width:${s.strokeWidth};stroke-dasharray:${s.strokeDasharray};opacity:${s.opacity}`)}/>`;
    };
    high = Math.max(high, Math.round(origin.height));
    const layout = [...elements.filter((e) => !raised(e)).map(rect), ...all(".links path", picture).map(path), ...elements.filter(raised).map(rect), ...elements.map(words)];
    frames.push({ caption, drawn: [layout.join(""), ...all(".flow path", picture).map(path)].filter(Boolean).map(use).join("") });
  }
  const { start, moments, outcome } = page.run, opening = start - 2 * second;
  for (stage.go(opening); stage.at < start; stage.go(stage.at + frameMs * 1e3)) frame("3 Raft peers. Each square is a write.");
  for (; stage.at < moments.at(-1).at + second; stage.advance(frameMs)) {
    frame(momentsAt(page.run, stage.at).filter((m) => m.at > start).map((m) => m.text).join(" ") || frames[0].caption);
  }
  frames.push(...Array(20).fill({ ...frames.at(-1), caption: outcome.headline }));
  const { backgroundColor, color } = getComputedStyle(document.body), end = `translateX(${-wide * (frames.length - 1)}px)`;
  const film = frames.map((f, i) => `<g transform="translate(${i * wide})">${f.drawn}${use(`<text x="${wide / 2}" y="${high + 24}" class="caption">${text(f.caption)}</text>`)}</g>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${wide} ${high + 44}" width="${wide}" font-family="system-ui, sans-serif"><style>` +
    [...looks].map(([css, i]) => `.l${i}{${css}}`).join("") + `.caption{fill:${color};font-size:18px;font-weight:600;text-anchor:middle}#film{transform:${end}}` +
    `@media(prefers-reduced-motion:no-preference){#film{animation:play ${frames.length * frameMs}ms steps(${frames.length},jump-none) infinite}}` +
    `@keyframes play{from{transform:none}to{transform:${end}}}</style>\n<defs>\n${[...shapes].map(([shape, i]) => `<g id="s${i}">${shape}</g>\n`).join("")}</defs>` +
    `<rect width="100%" height="100%" rx="10" fill="${backgroundColor}"/><g id="film">\n${film.join("\n")}</g></svg>\n`;
})();
