// Gossip (Demers and others, "Epidemic Algorithms for Replicated Database Maintenance", 1987).
// `broadcast` gives one node a piece of news, and in the end all nodes have it. Rumours are fast but may miss a node;
// anti-entropy is slow but misses none.

// The news by the names of their requests, so that the same value can be news twice.
const known = disk({ news: {} });
const anyOther = () => others[random(others.length)];

ask("broadcast", (value, request) => {
  hear({ value, request });
  answer(request, "ok");
});

// Rumour mongering: a node passes on what is new to it. The rumour ends at the first node that knows it already.
on("rumour", hear);
function hear({ value, request }) {
  if (request in known.news) return;
  known.news[request] = value;
  send(anyOther(), "rumour", { value, request });
}

// Anti-entropy: now and then a node tells another what it has, and gets what it lacks.
start(() => after([200, 400], "compare"));
timer("compare", () => {
  const has = Object.keys(known.news);
  send(anyOther(), "digest", { count: has.length, has });
  after([200, 400], "compare");
});

on("digest", ({ has }) => {
  const lacks = Object.entries(known.news).filter(([request]) => !has.includes(request));
  if (lacks.length > 0) reply("missing", { count: lacks.length, news: Object.fromEntries(lacks) });
});
on("missing", ({ news }) => Object.assign(known.news, news));

always("answered news is never lost", () => {
  const all = everywhere(() => known.news);
  return asked.every((one) => !one.answered || all.some((news) => one.request in news));
});
always("a node knows only what was broadcast", () => {
  const told = Object.fromEntries(asked.map((one) => [one.request, JSON.stringify(one.value)]));
  const all = everywhere(() => Object.entries(known.news)).flat();
  return all.every(([request, value]) => JSON.stringify(value) === told[request]);
});
eventually("every node has all the news", () => {
  return everywhere(() => asked.every((one) => one.request in known.news)).every(Boolean);
});

client(100, "N1", "broadcast", "rain");
client(1000, "N2", "broadcast", "snow");
client(2000, "N3", "broadcast", "sun");

const count = () => Object.keys(known.news).length;
show(() => `knows ${count()}`, count);
