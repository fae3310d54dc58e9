// Transactions: every node answers at once, and all come to the same values. So far each node has a store of its own.

const store = memory({ values: {} });

ask("txn", (steps, request) => {
  const done = steps.map(([kind, key, value]) => {
    if (kind === "w") store.values[key] = value;
    return [kind, key, store.values[key] ?? null];
  });
  answer(request, done);
});

show(() => `${Object.keys(store.values).length} keys`);

// Your own requests, for trying it out. The exam leaves them out and makes its own.
client(100, "N1", "txn", [["w", "x", 1]]);
client(100, "N2", "txn", [["w", "x", 2]]);
client(1500, "N3", "txn", [["r", "x", null]]);
