// The figures have a fixed width, so what is drawn once also suits paper.
all("[data-scene]").forEach(drawStill);
