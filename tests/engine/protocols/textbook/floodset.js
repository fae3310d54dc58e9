// FloodSet: F + 1 synchronous rounds. A round's messages leave in separate steps, so a crash can come between them.
const F = 1,
  ROUNDS = F + 1;
cluster(4);
assume({ crashes: F, restarts: false, loss: false, delay: 50, timers: "punctual", pauses: false, partitions: false });
const s = memory({ seen: [], round: 0, out: [], todo: [], decided: null });
const begin = () => {
  s.round += 1;
  s.out = [...s.seen];
  s.todo = [...others];
  after(1, "next");
  after(100, "round");
};
start(() => {
  s.seen = [nodes.indexOf(me)];
  begin();
});
timer("next", () => {
  if (!s.todo.length) return;
  send(s.todo.shift(), "values", s.out);
  if (s.todo.length) after(1, "next");
});
on("values", (values) => {
  for (const v of values) if (!s.seen.includes(v)) s.seen.push(v);
});
timer("round", () => {
  if (s.round < ROUNDS) begin();
  else s.decided = Math.min(...s.seen);
});
always("agreement", () => new Set(everywhere(() => s.decided).filter((d) => d !== null)).size <= 1);
eventually("termination", () => everywhere(() => !isUp(me) || s.decided !== null).every(Boolean));
