// Unique ids. The node's name tells the nodes apart, and a count tells its own ids apart. No node has to ask another.

// The count is on the disk before the answer leaves, so a node that restarts never repeats itself.
const ids = disk({ given: 0 });

ask("generate", (_, request) => {
  ids.given += 1;
  answer(request, `${me}-${ids.given}`);
});

show(() => `${ids.given} given`);

client(100, "N1", "generate");
client(300, "N2", "generate");
client(500, "N1", "generate");
