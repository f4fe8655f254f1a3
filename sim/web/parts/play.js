// Runs the scenario, and shows it.
"use strict";
{
  let worker = null;
  app.mark = (at) => chart.point(at);
  app.fail = (error) => app.status(error.what ?? error.message, "bad");

  app.open = (spec, { run = true, at } = {}) => {
    app.spec = spec;
    app.emit("spec", { spec });
    return run ? app.run({ at }) : Promise.resolve(null);
  };

  app.run = async ({ at } = {}) => {
    const { spec } = app;
    try {
      worker ??= simulator.worker();
      app.result = await worker.call("run", { spec });
    } catch (error) {
      app.fail(error, spec);
      return null;
    }
    sim.show(app.result.page);
    stage.go(at ?? page.run.start);
    app.emit("result", { spec, result: app.result });
    return app.result;
  };

  byId("run").onclick = () => app.run();
  app.on("start", () => app.spec || app.open({ main: "primary-crash", seed: "1" }));
}
