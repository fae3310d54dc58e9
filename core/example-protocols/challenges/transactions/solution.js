// Transactions. All writes of a transaction get one stamp, and for each key the highest stamp wins at every node.
// The stamps are a Lamport clock, so a transaction comes after all that it has seen.

const store = disk({ clock: 0, cells: {} });

ask("txn", (steps, request) => {
  // No two nodes make the same stamp.
  const stamp = (Math.floor(store.clock / nodes.length) + 1) * nodes.length + nodes.indexOf(me);
  store.clock = stamp;
  const written = {};
  const done = steps.map(([kind, key, value]) => {
    if (kind === "w") store.cells[key] = written[key] = { stamp, value };
    return [kind, key, store.cells[key]?.value ?? null];
  });
  // Only the last write to each key leaves the node.
  if (Object.keys(written).length > 0) send(others, "cells", written);
  answer(request, done);
});

on("cells", (cells) => {
  for (const [key, cell] of Object.entries(cells)) {
    if (cell.stamp > (store.cells[key]?.stamp ?? 0)) store.cells[key] = cell;
    store.clock = Math.max(store.clock, cell.stamp);
  }
});

// Gossip repairs what a partition or a crash has kept from a node.
start(() => after([1, 1000], "gossip"));
timer("gossip", () => {
  send(others, "cells", store.cells);
  after([900, 1100], "gossip");
});

show(() => `${Object.keys(store.cells).length} keys`);

client(100, "N1", "txn", [["w", "x", 1]]);
client(100, "N2", "txn", [["w", "x", 2]]);
client(1500, "N3", "txn", [["r", "x", null]]);
