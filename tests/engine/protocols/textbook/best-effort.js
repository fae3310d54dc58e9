// Best-effort broadcast, checked for the agreement of reliable broadcast. Perfect links, crash-stop.
cluster(3);
assume({ loss: false, crashes: 1, restarts: false });
const s = disk({ delivered: false });
start(() => after(100, "go"), { at: "N1" });
timer("go", () => send(nodes, "m"));
on("m", () => {
  s.delivered = true;
});
eventually("agreement", () => new Set(everywhere(() => s.delivered).filter((_, i) => isUp(nodes[i]))).size === 1);
