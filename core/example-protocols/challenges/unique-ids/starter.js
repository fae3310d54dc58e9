// Unique ids: no two requests may get the same id, whichever nodes they ask.

const ids = memory({ given: 0 });

ask("generate", (_, request) => {
  ids.given += 1;
  answer(request, ids.given);
});

show(() => `${ids.given} given`);

// Your own requests, for trying it out. The exam leaves them out and makes its own.
client(100, "N1", "generate");
client(300, "N2", "generate");
client(500, "N1", "generate");
