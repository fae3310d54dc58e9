// A counter that uses every word of protocols.
const kept = disk({ counts: {}, reasons: [] });
const seen = memory({ ticks: 0, acks: [], started: 0 });
const sum = () => Object.values(kept.counts).reduce((a, b) => a + b, 0);

start(() => {
  seen.started = now();
  after([80, 120], "tick");
  after(5000, "never");
});

timer("tick", () => {
  seen.ticks++;
  stop("never");
  send(others[random(others.length)], "copy", { counts: structuredClone(kept.counts) });
  after(100, "tick");
});
timer("never", () => note("this timer was stopped"));

ask("add", ({ by, why }, request) => {
  kept.counts[me] = (kept.counts[me] ?? 0) + by;
  if (why) kept.reasons.push(why);
  send(others, "copy", { counts: kept.counts });
  answer(request, kept.counts[me]);
});
ask("read", (_, request) => answer(request, sum()));

on("copy", ({ counts }) => {
  for (const node of nodes) if (counts[node] > (kept.counts[node] ?? 0)) kept.counts[node] = counts[node];
  reply("ack");
});
on("ack", (_, from) => {
  if (seen.acks.includes(from)) return;
  seen.acks.push(from);
  if (seen.acks.length + 1 === majority) note("a majority has answered", seen.acks);
});

client(100, "N1", "add", { by: 1 });
client(200, "N3", "read");
show(() => `sum ${sum()}`, () => sum());

always("no confirmed addition is lost", () =>
  asked.every(({ name, answered, answer, node }) =>
    name !== "add" || !answered || everywhere(() => kept.counts[node] ?? 0)[nodes.indexOf(node)] >= answer));
always("each request is described", () =>
  asked.every(({ request, value, answered, by, node, waited, began, ended }) =>
    request.startsWith("r") && value !== undefined && (!answered || (by === node && waited >= 0 && began < ended))));
eventually("all nodes agree", () => new Set(everywhere(sum)).size === 1);
