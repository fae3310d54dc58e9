// A register with a primary and two backups. It uses every word of protocols that is new in this release.
cluster({ primary: ["Primary"], backup: ["Left", "Right"] });
assume({ links: "fifo", loss: false, duplicates: false, delay: 100, partitions: false, crashes: 1, restarts: true });
assume({ pauses: false, timers: "punctual", clocks: { drift: 0.05, offset: 200 } });
assume("a backup is up", () => nodesOf("backup").some(isUp));

const state = disk({ value: null, writtenAt: 0 });

ask("put", (value, request) => {
  Object.assign(state, { value, writtenAt: now() });
  send(nodesOf("backup"), "copy", { value });
  answer(request, "ok");
}, { at: "primary" });
ask("get", (_, request) => answer(request, state.value), { at: "Primary" });
on("copy", ({ value }) => Object.assign(state, { value, writtenAt: now() }), { at: ["Left", "Right"] });

client(100, "Primary", "put", 7, { retry: false });
client(900, "Primary", "get", null, { retry: false });
show(() => `${role} ${state.value}`);

always("reads see the last write", () => linearizable(asked, { write: "put", read: "get", initial: null }));
always("time has begun", () => now() >= 0);
