// The global `checking` has the parts of the view "check". This one spreads the tasks of a check over workers: see "sim check" in sim/ui/web/worker/doc.go.
"use strict";
const checking = {};
{
  // A worker takes up to some 250 MB, and all together should leave three quarters of the memory alone. Only Chromium says how much there is.
  checking.suitableWorkers = () => {
    const cores = navigator.hardwareConcurrency || 2, gigabytes = navigator.deviceMemory ?? 4;
    const handheld = matchMedia("(pointer: coarse) and (hover: none)").matches;
    return Math.max(1, Math.min(cores > 2 ? cores - 1 : cores, Math.floor(gigabytes), handheld ? 2 : 8));
  };

  // A job is one check. It keeps every answer, so it can go on after Stop, and with any worker.
  checking.Job = class {
    answers = [];
    #workers;

    constructor(order, workers, first = simulator.worker()) {
      this.order = order;
      this.#workers = [first, ...Array.from({ length: workers - 1 }, () => simulator.worker())];
    }

    get size() { return this.#workers.length; }

    // ask makes a call about the order and the answers so far.
    ask(name, args) { return persist(this.#workers[0], name, { order: this.order, answers: this.answers, ...args }); }

    // run does all tasks, and returns the last state. flags() gives further arguments of the call "check". show gets each state before the last.
    async run(flags, show) {
      if (!this.answers.length) this.#warmUp();
      try {
        for (;;) {
          const state = await this.ask("check", flags());
          if (!state.tasks.length) return state;
          show(state);
          await this.#round(state, flags, show);
        }
      } catch (error) {
        this.stop();
        throw error;
      } finally {
        for (const worker of this.#workers.slice(1)) worker.stop(); // the first stays for questions
      }
    }

    stop() {
      for (const worker of this.#workers) worker.stop();
    }

    // Each worker has to start the manifests once. They do it side by side, and the first one reports what is wrong with them.
    #warmUp() {
      for (const worker of this.#workers.slice(1)) worker.call("check", { order: this.order }).catch(() => {});
    }

    #round(state, flags, show) {
      const queue = [...state.tasks], answers = this.answers[state.step] ??= [], order = state.order ?? this.order;
      const grows = state.step === 0 && state.stage === "drills";
      return Promise.all(this.#workers.map(async (worker, nth) => {
        while (queue.length) {
          const task = queue.shift();
          answers.push({ task, found: await persist(worker, "checkTask", { order, task }) });
          show(state = { ...state, done: state.done + 1 });
          if (grows && nth === 0 && queue.length) {
            const { card, pending } = await this.ask("check", flags());
            show(state = { ...state, card, pending });
          }
        }
      }));
    }
  };
  // persist makes a call, and once more if the worker died: the browser may have ended it for lack of memory.
  const persist = (worker, name, args) => worker.call(name, args).catch((error) => error.bug ? worker.call(name, args) : Promise.reject(error));
}
