// The theatre plays recorded runs. There is one, which moves to where it is needed.
class Theatre {
  constructor() {
    this.element = byId("theatre");
    this.at = 0;
    this.seconds = { least: 1.5, most: 7 }; // how long a stretch plays
    this.frame = 0; // the handle of the next frame; 0: it stands still
  }

  // load shows the beginning of a run in an element.
  load(number, place) {
    this.stop();
    place.append(this.element);
    this.element.hidden = false;
    if (this.number !== number) {
      this.number = number;
      this.scene = data.scenes[number];
      this.build();
    }
    this.show(0);
  }

  build() {
    const { film, served, length } = this.scene;
    film.requests = served.flatMap((signs, client) => [...signs].flatMap((sign, i) => sign === "-" ? [] : [[client, ((i + (client + 1) / (served.length + 1)) * length) / signs.length, 0, +sign]]));
    film.requests.sort((a, b) => a[1] - b[1]);
    this.picture = pictureOf(byId("picture"), film, say, true);
    this.bars();
  }

  // bars draws when each client was served: a thick bar while it was, and a thin line while it was not.
  bars() {
    const { film, served } = this.scene;
    this.covers = [];
    this.clock = make("time");
    const key = make("small", {}, make("i", { className: "ok", textContent: "■ " }), say("served"), make("i", { className: "failed", textContent: "━ " }), say("unserved"));
    this.element.querySelector(".served").replaceChildren(this.clock, key, ...served.map((signs, i) => {
      const svg = svgNode("svg", { viewBox: `0 0 ${signs.length} 10`, preserveAspectRatio: "none" });
      for (const span of signs.matchAll(/1+|0+/g)) {
        const ok = span[0][0] === "1";
        svg.append(svgNode("rect", { class: ok ? "ok" : "failed", x: span.index, width: span[0].length, y: ok ? 0 : 4, height: ok ? 10 : 2 }));
      }
      this.covers.push(svgNode("rect", { class: "cover", width: signs.length, height: 10 }));
      svg.append(this.covers.at(-1));
      return make("div", {}, make("span", { textContent: film.clients[i].name }), svg);
    }));
  }

  show(at) {
    this.at = Math.min(at, this.scene.length);
    this.picture.show(this.at);
    for (const cover of this.covers) cover.setAttribute("x", (this.at / this.scene.length) * this.scene.served[0].length);
    const s = Math.floor(this.at / 1e6), two = (n) => String(n).padStart(2, "0");
    this.clock.textContent = s < 3600 ? `${Math.floor(s / 60)}:${two(s % 60)}` : `${Math.floor(s / 3600)}:${two(Math.floor(s / 60) % 60)}:${two(s % 60)}`;
  }

  // play plays up to an instant, in a time that people like to watch, and then calls done.
  play(to, done) {
    this.stop();
    this.ends = () => { this.stop(); this.show(to); done(); };
    const takes = Math.min(Math.max((to - this.at) / 1e7, this.seconds.least), this.seconds.most) * 1e3, from = this.at;
    if (still.matches || to <= from) return this.ends();
    this.picture.speed = (to - from) / takes / 1e3;
    let began = 0;
    const frame = (now) => {
      began ||= now;
      const part = (now - began) / takes;
      if (part >= 1) return this.ends();
      this.show(from + part * (to - from));
      this.frame = requestAnimationFrame(frame);
    };
    this.frame = requestAnimationFrame(frame);
  }

  stop() {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
  }
}

const theatre = new Theatre();
addEventListener("spoken", () => {
  if (!theatre.scene) return;
  theatre.build();
  theatre.show(theatre.at);
});
new ResizeObserver(() => theatre.picture?.refresh()).observe(byId("picture"));
