// A log: all nodes must tell of the same entries at the same offsets. So far each node has logs of its own.

const store = memory({ logs: {}, committed: {} });

ask("send", ({ key, value }, request) => {
  store.logs[key] ??= [];
  store.logs[key].push(value);
  answer(request, store.logs[key].length - 1);
});

ask("poll", ({ key, from }, request) => {
  const entries = (store.logs[key] ?? []).map((value, offset) => [offset, value]);
  answer(request, entries.slice(from));
});

ask("commit", ({ key, offset }, request) => {
  store.committed[key] = Math.max(offset, store.committed[key] ?? 0);
  answer(request);
});

ask("committed", ({ key }, request) => answer(request, store.committed[key] ?? null));

show(() => `${Object.values(store.logs).flat().length} entries`);

// Your own requests, for trying it out. The exam leaves them out and makes its own.
client(100, "N1", "send", { key: "a", value: 7 });
client(300, "N2", "send", { key: "a", value: 8 });
client(900, "N3", "poll", { key: "a", from: 0 });
