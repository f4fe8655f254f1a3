// What the page shows. Only the reader and sim.show change it. Times are in microseconds.
const page = {
  data: null, // see Page in page.go
  chosen: 0, // the index of the run
  length: 1, // of the clock that all runs share
  hosted: !byId("data"), // the report is a part of another page: see Hosted in html.go
  say: (text, named = {}) => text.replace(/\{(\w+)\}/g, (_, name) => named[name] ?? _), // such a page can put its translator here
  get run() { return this.data.runs[this.chosen]; },
};

// tag returns an element with a class. Strings become text, never markup; empty children are left out.
const tag = (name, className, ...children) => make(name, className ? { className } : {}, ...children.flat().filter(Boolean));
const button = (className, onclick, ...children) => Object.assign(tag("button", className, ...children), { type: "button", onclick });
const count = (n, of) => n.toLocaleString("en") + " " + of + (n === 1 ? "" : "s");

// side returns the letter of a run in a comparison.
const side = (run) => page.data.compared && tag("b", "side side-" + "AB"[run], "AB"[run]);

// caused makes an element show the causes of an event when it is clicked.
function caused(element, run, seq) {
  Object.assign(element.dataset, { run, seq });
  return element;
}

// unfold converts columns to events.
function unfold(columns) {
  let seq = 0, at = 0;
  return columns.seq === null ? [] : columns.seq.map((step, i) => {
    seq += step;
    at += columns.at[i];
    return { seq, at, cause: columns.back[i] && seq - columns.back[i], level: +columns.level[i],
      actor: columns.actors[columns.actor[i]], text: columns.texts[columns.text[i]] };
  });
}

// inflate decompresses data that was compressed with deflate and encoded in base64.
async function inflate(packed) {
  const bytes = Uint8Array.from(atob(packed), (c) => c.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  return JSON.parse(await new Response(stream).text());
}

// Events has the events of one run.
class Events {
  constructor(told) {
    this.packed = told.rest;
    this.more = told.more;
    this.set(unfold(told.events));
  }

  set(events) {
    this.events = events;
    this.places = new Map(events.map((e, i) => [e.seq, i]));
    this.led = null;
  }

  // whole adds the compressed events. It returns false if the page does not have them.
  async whole() {
    if (!this.more) return true;
    if (!this.packed) return false;
    this.loading ??= inflate(this.packed).then((columns) => {
      this.more = 0;
      this.set([...this.events, ...unfold(columns)].sort((a, b) => a.seq - b.seq));
    });
    await this.loading;
    return true;
  }

  event(seq) { return this.events[this.places.get(seq)]; }

  // chain returns an event and everything that led to it, the first cause first.
  chain(seq) {
    const chain = [];
    for (let e = this.event(seq); e; e = this.event(e.cause)) chain.unshift(e);
    return chain;
  }

  // effects returns the direct effects of an event.
  effects(seq) {
    if (!this.led) {
      this.led = new Map();
      for (const e of this.events) if (e.cause) this.led.has(e.cause) ? this.led.get(e.cause).push(e) : this.led.set(e.cause, [e]);
    }
    return this.led.get(seq) ?? [];
  }
}

const unfolded = new WeakMap();
function eventsOf(run) {
  const told = page.data.runs[run].events;
  if (!unfolded.has(told)) unfolded.set(told, new Events(told));
  return unfolded.get(told);
}
