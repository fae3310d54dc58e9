// A log. Each key has one owner, which alone gives out its offsets. The other nodes pass requests on to the owner.
// While an owner is down, its keys wait. To go on without it, the nodes would need consensus: see Multi-Paxos on the shelf.

const store = disk({ logs: {}, committed: {} });

const ownerOf = (key) => nodes[[...key].reduce((sum, letter) => sum + letter.codePointAt(0), 0) % nodes.length];

// What the owner does for each request. The result is the answer.
const serve = {
  send({ key, value }, request) {
    store.logs[key] ??= [];
    // A request that comes again gets the offset that it got before.
    const known = store.logs[key].findIndex((entry) => entry.request === request);
    return known >= 0 ? known : store.logs[key].push({ request, value }) - 1;
  },
  poll: ({ key, from }) => (store.logs[key] ?? []).map(({ value }, offset) => [offset, value]).slice(from),
  commit({ key, offset }) {
    store.committed[key] = Math.max(offset, store.committed[key] ?? 0);
    return null;
  },
  committed: ({ key }) => store.committed[key] ?? null,
};

// Any node may answer a request, so the answer need not go back the same way. If a message is lost, the client asks again.
function handle({ name, value, request }) {
  if (ownerOf(value.key) === me) answer(request, serve[name](value, request));
  else send(ownerOf(value.key), "forward", { name, value, request });
}

for (const name of Object.keys(serve)) ask(name, (value, request) => handle({ name, value, request }));
on("forward", handle);

show(() => `${Object.values(store.logs).flat().length} entries`);

client(100, "N1", "send", { key: "a", value: 7 });
client(300, "N2", "send", { key: "a", value: 8 });
client(900, "N3", "poll", { key: "a", from: 0 });
