// Dijkstra-Safra: a token sums the messages sent and received, to detect that a computation has ended.
cluster(3);
assume({ loss: false, duplicates: false, crashes: 0 });
const s = memory({ active: true, budget: 3, count: 0, black: false, token: null, announced: false });
start(() => {
  if (me === "N1") s.token = { sum: 0, black: true };
  after([10, 80], "work");
});
timer("work", () => {
  if (s.budget > 0 && random(4) > 0) {
    s.budget -= 1;
    s.count += 1;
    send(others[random(others.length)], "task");
  }
  s.active = false;
  pass();
});
on("task", () => {
  Object.assign(s, { active: true, count: s.count - 1, black: true });
  after([10, 80], "work");
});
on("token", (token) => {
  s.token = token;
  pass();
});
function pass() {
  if (s.active || s.token === null) return;
  const token = { sum: s.token.sum + s.count, black: s.token.black || s.black };
  Object.assign(s, { token: null, black: false });
  if (me !== "N1") send(nodes[nodes.indexOf(me) - 1], "token", token);
  else if (token.sum === 0 && !token.black) s.announced = true;
  else send(nodes.at(-1), "token", { sum: 0, black: false });
}
const isAnnounced = () => everywhere(() => s.announced)[0];
always("no node works after the announcement", () => !isAnnounced() || !everywhere(() => s.active).includes(true));
eventually("the end is announced", isAnnounced);
