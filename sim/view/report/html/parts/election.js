// The election picture: a row for each member, with its term, its timer or tally, and the end of its log.
{
  /**
   * @typedef {object} Elector See filmElector in film_election.go.
   * @property {string} pod
   * @property {string} office
   * @property {Words} title
   * @property {Words} [status]
   * @property {number} term
   * @property {number} [timeout]
   * @property {number} [heard]
   * @property {number} [votes]
   * @property {number} voters
   * @property {number} quorum
   * @property {[number, number][]} [terms]
   */
  /** @typedef {{at: number, stored: number, committed: number, applied: number}} Progress */

  const columns = 14;
  const stages = ["missing", "stored", "committed", "applied"]; // as story.EntryStage
  const emptyLog = { at: 0, stored: 0, committed: 0, applied: 0 };
  const labels = {
    term: { en: "term", zh: "任期" },
    index: { en: "log index", zh: "日志索引" },
    entry: { en: "log entries, with their terms:", zh: "日志条目（数字是任期）：" },
    timer: { en: "election timer", zh: "选举计时器" },
    vote: { en: "vote", zh: "选票" },
    quorum: { en: "quorum", zh: "法定人数" },
  };

  /** @type {(term?: number) => string} */
  const colourOf = (term) => term ? "by-" + (term + 2) % authors : "by-none";

  /** @param {Elector} member */
  const tallyOf = ({ votes, voters, quorum }) => {
    const seat = (_, i) => make("i", { className: i < votes ? "seat won" : "seat" });
    const seats = Array.from({ length: Math.max(voters, votes) }, seat);
    return block("tally", ...seats.slice(0, quorum), make("i", { className: "quorum" }), ...seats.slice(quorum));
  };

  class MemberRow {
    /** @param {Elector} member */
    constructor(member) {
      this.member = member;
      const term = block("term", make("small", {}, worded(labels.term)), String(member.term));
      this.ring = block("ring " + colourOf(member.term), term);
      this.silence = make("b", { className: "silence" });
      this.cells = Array.from({ length: columns }, () => make("i"));
      const name = stands(make("b", {}, member.pod), "pod", member.pod);
      const title = make("span", { className: "title" }, worded(member.title));
      const about = block("about", block("who", name, title, member.votes ? tallyOf(member) : ""),
        block("standing", worded(member.status), " ", this.silence));
      this.element = block("elector as-" + member.office, this.ring, about, block("entries", ...this.cells));
    }

    /** @type {(at: number, log: Progress, first: number, end: number) => void} */
    show(at, log, first, end) {
      const { heard, timeout, terms = [] } = this.member;
      if (heard !== undefined) {
        this.silence.textContent = ((at - heard) / 1e6).toFixed(2) + " s";
        this.ring.style.setProperty("--spent", Math.min((at - heard) / timeout, 1));
      }
      this.cells.forEach((cell, i) => {
        const index = first + i;
        const stage = [log.stored, log.committed, log.applied].filter((reached) => index <= reached).length;
        const term = stage ? terms.find(([start]) => start <= index)?.[1] : undefined;
        cell.className = index > end ? "" : `entry-${stages[stage]} ${colourOf(term)}`;
        cell.textContent = term ?? "";
      });
    }
  }

  class Electorate {
    /** @param {object} election See filmElection in film_election.go. */
    constructor(election) {
      this.election = election;
      this.element = block("electorate");
      this.element.style.setProperty("--members", Math.max(...election.keys.map((key) => key.members.length)));
      this.indexes = Array.from({ length: columns }, () => make("small"));
      /** @type {Progress[][]} By the place of the member. */
      this.logs = [];
      let at = 0;
      for (const [step, place, stored, committed, applied] of election.progress) {
        const log = this.logs[place] ??= [emptyLog], was = log.at(-1);
        at += step;
        log.push({
          at, stored: was.stored + stored, committed: was.committed + committed, applied: was.applied + applied,
        });
      }
    }

    /** @param {number} at */
    show(at) {
      const { set, keys, electors } = this.election, key = keys[Math.max(last(keys, at), 0)];
      if (key !== this.key) {
        this.key = key;
        this.rows = key.members.map((i) => new MemberRow(electors[i]));
        const headline = block(key.led ? "lead" : "lead vacant", make("b", {}, set), " ", worded(key.headline));
        const axis = block("entries indexes", make("span", {}, worded(labels.index)), ...this.indexes);
        this.element.replaceChildren(block("elector heading", headline, axis), ...this.rows.map((row) => row.element));
      }
      const logs = this.rows.map((_, place) => this.logs[place]?.[last(this.logs[place], at)] ?? emptyLog);
      const end = Math.max(0, ...logs.map((log) => log.stored)), first = Math.max(end - columns, 0) + 1;
      const every = end < 100 ? 1 : end < 10000 ? 2 : 5; // longer numbers need more room
      this.indexes.forEach((label, i) => { label.textContent = (first + i) % every ? "" : first + i; });
      this.rows.forEach((row, place) => row.show(at, logs[place], first, end));
    }
  }

  diagrams.election = (element, { elections = [] }) => {
    const shown = elections.map((election) => new Electorate(election));
    const electors = elections.flatMap((election) => election.electors), votes = electors.some((m) => m.votes);
    const stageKeys = [1, 2, 3, 0].map((stage) => {
      const says = elections.map((election) => election.stages[stage]).find(Boolean);
      return { look: "entry-" + stages[stage], text: worded(says), used: Boolean(says) };
    });
    element.append(block("electorates", ...shown.map((one) => one.element)), legendOf([
      { look: "timer", text: worded(labels.timer), used: electors.some((m) => m.heard !== undefined) },
      { look: "seat won", text: worded(labels.vote), used: votes },
      { look: "quorum", text: worded(labels.quorum), used: votes },
      { look: "", text: worded(labels.entry), used: stageKeys.some((key) => key.used) },
      ...stageKeys,
    ]));
    return { show: (at) => shown.forEach((one) => one.show(at)) };
  };
}
