// Ricart-Agrawala: reliable links in any order, no crashes.
cluster(3);
assume({ loss: false, duplicates: false, crashes: 0 });
const s = memory({ clock: 0, state: "idle", stamp: 0, oks: [], deferred: [], entered: 0 });
start(() => after([10, 60], "want"));
timer("want", () => {
  s.state = "wanted";
  s.stamp = ++s.clock;
  s.oks = [];
  send(others, "may-i", { stamp: s.stamp });
});
on("may-i", ({ stamp }, from) => {
  s.clock = Math.max(s.clock, stamp);
  const first = s.stamp < stamp || (s.stamp === stamp && me < from);
  if (s.state === "held" || (s.state === "wanted" && first)) s.deferred.push(from);
  else reply("ok");
});
on("ok", (_, from) => {
  if (s.state !== "wanted" || s.oks.includes(from)) return;
  s.oks.push(from);
  if (s.oks.length === others.length) {
    s.state = "held";
    s.entered += 1;
    after(30, "leave");
  }
});
timer("leave", () => {
  s.state = "idle";
  send(s.deferred, "ok");
  s.deferred = [];
  if (s.entered < 3) after([10, 60], "want");
});
always("mutual exclusion", () => everywhere(() => s.state === "held").filter(Boolean).length <= 1);
eventually("everyone gets in", () => everywhere(() => s.entered === 3).every(Boolean));
