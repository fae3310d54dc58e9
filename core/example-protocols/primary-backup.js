// Primary/backup (Alsberg and Day, 1976), with a view service. The primary answers only when its backup has a copy.
// N1 is the view service: it alone says who is primary and who is backup, so while N1 is down no server is replaced.
// `append` is answered with the value's place in the log.

const SERVICE = "N1";
// `copyOf` is the last view in which this server, as the backup, got the primary's log.
const server = disk({ view: { number: 1, primary: "N2", backup: "N3" }, log: [], copyOf: 0 });
const primary = memory({ copied: 0, waiting: [] });
const service = memory({ pings: {} });

// The view service. A silent server may only be slow, so no step below relies on it being dead.
start(() => (me === SERVICE ? after(600, "check") : ping()));
on("ping", ({ view, copyOf }, from) => {
  service.pings[from] = copyOf;
  if (view < server.view.number) reply("view", server.view);
});

timer("check", () => {
  const [view, pings] = [server.view, service.pings];
  const spare = others.find((node) => node in pings && node !== view.primary && node !== view.backup) ?? null;
  if (view.primary in pings) {
    if (!(view.backup in pings) && spare !== view.backup) announce(view.primary, spare);
  } else if (pings[view.backup] === view.number) {
    announce(view.backup, spare); // Only a backup that has this view's log may take over.
  }
  service.pings = {};
  after(600, "check");
});

function announce(primary, backup) {
  server.view = { number: server.view.number + 1, primary, backup };
  send(others, "view", server.view);
}

// The servers. With each ping the primary also sends again what its backup has not confirmed.
timer("ping", ping);
function ping() {
  send(SERVICE, "ping", { view: server.view.number, copyOf: server.copyOf });
  if (server.view.primary === me) copy();
  after(200, "ping");
}

on("view", (view) => {
  if (view.number <= server.view.number) return;
  [server.view, primary.copied] = [view, 0];
  if (view.primary === me) copy();
});

// The client may ask twice, so the primary looks for the request in its log first.
const placeOf = (request) => server.log.findIndex((entry) => entry.request === request) + 1;
ask("append", (value, request) => send(server.view.primary, "forward", { value, request }));
on("forward", ({ value, request }) => {
  if (server.view.primary !== me) return;
  if (placeOf(request) === 0) server.log.push({ request, value });
  primary.waiting.push(request);
  copy();
});

// A primary without a backup may answer alone, because no other server can take over from it.
function copy() {
  const [{ number, backup }, { log }] = [server.view, server];
  if (backup) send(backup, "copy", { length: log.length, view: number, entries: log.slice(primary.copied) });
  if (!backup) answerUpTo(log.length);
}

// The backup refuses an old view. So a primary that was replaced, and does not know it, can answer nothing.
on("copy", ({ length, view, entries }) => {
  if (view !== server.view.number) return;
  if (server.copyOf !== view) [server.log, server.copyOf] = [[], view];
  if (length > server.log.length) server.log.splice(length - entries.length, Infinity, ...entries);
  reply("copied", { length, view });
});

on("copied", ({ length, view }) => {
  if (view !== server.view.number) return;
  primary.copied = Math.max(primary.copied, length);
  answerUpTo(length);
});

function answerUpTo(length) {
  const isSafe = (request) => placeOf(request) > 0 && placeOf(request) <= length;
  for (const request of primary.waiting.filter(isSafe)) answer(request, placeOf(request));
  primary.waiting = primary.waiting.filter((request) => !isSafe(request));
}

// In a claim: the log of the server that the view service names for this role.
const logOf = (role) => everywhere(() => server.log)[nodes.indexOf(everywhere(() => server.view[role])[0])];

always("the primary has every answered append in its place", () => {
  const log = logOf("primary");
  return asked.every((one) => !one.answered || log[one.answer - 1]?.request === one.request);
});
always("each append has its own place, after all that were answered before", () => {
  const done = asked.filter((one) => one.answered);
  return done.every((a) =>
    done.every((b) => a === b || (a.ended < b.began ? a.answer < b.answer : a.answer !== b.answer)),
  );
});
eventually("every append is answered, and a backup has it", () => {
  return asked.every((one) => one.answered) && logOf("backup")?.length === asked.length;
});

client(200, "N1", "append", "a");
client(900, "N2", "append", "b");
client(1600, "N3", "append", "c");
client(2400, "N1", "append", "d");
client(3200, "N2", "append", "e");

const role = () => (server.view.primary === me ? "primary" : server.view.backup === me ? "backup" : "spare");
show(
  () =>
    me === SERVICE
      ? `service · view ${server.view.number}`
      : `${role()} ${server.view.number} · log ${server.log.length}`,
  () => server.view.number,
);
