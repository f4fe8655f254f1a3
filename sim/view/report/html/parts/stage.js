// The playback. All that it shows depends only on the run and the chosen instant, and only go changes that instant.
// The event "change" follows each drawing, start and stop.
class Stage extends EventTarget {
  at = 0; // it can be beyond the end of a run that is shorter than the others
  playing = 0; // the handle of the next frame
  speed = byId("stage-speed");

  // load shows the chosen run at the same instant.
  load() {
    const { film } = page.run;
    this.picture = pictureOf(byId("picture"), film, page.say);
    byId("thinned").hidden = !film.thinned;
    byId("stage-at").max = page.length;
    drawStrip();
    this.told = null;
    this.read = 0;
    this.draw();
    this.label();
  }

  go(at) {
    this.at = clamp(Math.round(at), 0, page.length);
    this.draw();
    chart.follow(this.at);
  }

  // jump goes to an instant that the reader has chosen.
  jump(at) {
    this.go(at);
    this.stop();
  }

  // visit jumps to an instant, and brings the picture into view.
  visit(at) {
    this.jump(at);
    byId("stage").scrollIntoView({ block: "nearest" });
  }

  draw() {
    const at = Math.min(this.at, page.run.length);
    byId("stage-clock").textContent = clock(this.at);
    Object.assign(byId("stage-at"), { value: this.at, ariaValueText: clock(this.at) });
    this.picture.speed = this.pace();
    this.picture.show(at);
    const next = page.run.moments[last(page.run.moments, this.at) + 1];
    this.picture.aim(next?.about ?? [], next?.in);
    this.caption();
    chart.now();
    this.dispatchEvent(new Event("change"));
  }

  // pace is the speed of playback. It does not reach the next moment before the viewer has had time to read the sentence.
  pace() {
    const { moments, pace, length } = page.run, usual = pace[Math.max(last(pace, this.at), 0)].speed;
    const left = (moments[last(moments, this.at) + 1]?.at ?? length) - this.at;
    return Math.max(Math.min(usual, this.read > 0 ? left / this.read / 1e3 : usual), 0.01) * this.speed.value;
  }

  // caption tells the current moment and the next one.
  caption() {
    const { moments, length } = page.run, place = last(moments, this.at), ended = this.at >= length;
    if (this.told === place + " " + ended) return;
    this.told = place + " " + ended;
    const now = momentsAt(page.run, this.at), next = moments[place + 1];
    const why = (m) => m.seq > 0 && !m.cause && caused(button("linked", null, page.say("Why?")), page.chosen, m.seq);
    byId("stage-caption").replaceChildren(...now.map((m) => sentence(m, why(m))));
    byId("stage-coming").replaceChildren(...next ? [tag("b", "", page.say("Next, at {at}: ", { at: clock(next.at) })), next.text]
      : [page.say(ended ? "The run ended at {at}." : "The run ends at {at}.", { at: clock(length) })]);
    all("#moments li").forEach((item, i) => { item.firstChild.ariaCurrent = now.includes(moments[i]) ? "step" : null; });
  }

  label() {
    byId("stage-play").textContent = page.say(this.playing ? "❚❚ Pause" : "▶ Play");
    this.dispatchEvent(new Event("change"));
  }

  // play starts or pauses. It stops by itself at an instant, or at the end.
  play(until = Infinity) {
    if (this.playing) return this.stop();
    if (this.at >= page.run.length) this.go(page.run.start);
    let before = null;
    this.read = 0;
    const frame = (now) => {
      this.advance(Math.min(now - (before ?? now), 250)); // a hidden tab gets no frames, and must not miss the story
      before = now;
      if (this.at >= Math.min(until, page.run.length)) this.stop();
      else this.playing = requestAnimationFrame(frame);
    };
    this.playing = requestAnimationFrame(frame);
    this.label();
  }

  // advance plays some milliseconds of the viewer's time.
  advance(ms) {
    const { moments, length } = page.run, next = moments[last(moments, this.at) + 1], to = Math.min(Math.round(this.at + ms * 1e3 * this.pace()), length);
    this.read -= ms * this.speed.value;
    if (!next || to < next.at) return this.go(to);
    if (this.read > 0) return this.go(next.at - 1);
    this.read = 800 + 45 * momentsAt(page.run, next.at).reduce((n, m) => n + m.text.length, 0); // about 220 words a minute
    this.go(next.at);
  }

  stop() {
    cancelAnimationFrame(this.playing);
    this.playing = 0;
    this.label();
    remember();
  }

  // turn goes to the next or previous moment. With fine it goes to the next or previous change of the picture.
  turn(by, fine = false) {
    const { film, moments, start, length } = page.run;
    const stops = [0, start, ...(fine ? film.keys : moments).map((p) => p.at), length].sort((a, b) => a - b);
    this.jump((by > 0 ? stops.find((at) => at > this.at) : stops.findLast((at) => at < this.at)) ?? this.at);
  }

  key(e) {
    if (e.ctrlKey || e.metaKey || e.altKey || e.key === " " && e.target.matches("button")) return;
    const faster = { ">": 1, "<": -1 }[e.key];
    if (e.key === " ") this.play();
    else if (e.key === "ArrowRight" || e.key === "ArrowLeft") this.turn(e.key === "ArrowRight" ? 1 : -1, e.shiftKey);
    else if (faster) this.speed.selectedIndex = clamp(this.speed.selectedIndex + faster, 0, this.speed.length - 1);
    else return;
    e.preventDefault();
  }
}

// momentsAt returns the latest moments up to an instant: several if they share theirs.
function momentsAt({ moments }, at) {
  const latest = moments[last(moments, at)];
  return moments.filter((m) => m.at === latest?.at);
}

const sentence = (m, more) => tag("p", "sentence is-" + signOf(m), tag("time", "", clock(m.at)), tag("span", "", unbroken(m.text), " ", more));

const stage = new Stage();
byId("stage-at").addEventListener("input", (e) => stage.jump(+e.target.value));
byId("stage-play").addEventListener("click", () => stage.play());
byId("stage-back").addEventListener("click", () => stage.turn(-1));
byId("stage-next").addEventListener("click", () => stage.turn(1));
addEventListener("keydown", (e) => {
  const atTop = e.target === document.body && byId("stage").getBoundingClientRect().bottom > 0; // further down, Space scrolls
  if (page.data && (atTop || e.target.closest("#stage, #moments"))) stage.key(e);
});
new ResizeObserver(() => stage.picture?.refresh()).observe(byId("picture"));
new ResizeObserver(() => page.data && drawStrip()).observe(byId("strip").parentNode);
new ResizeObserver(([{ target }]) => byId("stage").style.setProperty("--caption", target.offsetHeight + "px"))
  .observe(byId("stage-caption").closest(".caption"));
