// Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012). The nodes take turns as the
// primary, one for each view. `append` is answered with the value's place in the log, which is its op-number.
// The paper needs no disk: a replica that restarts asks the others for its state. This program leaves that recovery
// protocol out and keeps the state on disk, so it also survives a crash of all nodes.

// `normalView` is the last view in which the status was normal. While it is below `view`, a view change is going on.
const replica = disk({ view: 0, normalView: 0, log: [], commit: 0 });
const heard = memory({ prepared: {}, starts: [], logs: {} });
const TIMEOUT = [500, 800];
const primary = () => nodes[replica.view % nodes.length];
const isNormal = () => replica.normalView === replica.view;
const leads = () => isNormal() && primary() === me;
const header = () => ({ op: replica.log.length, view: replica.view, commit: replica.commit });

// Normal operation. The client may ask twice, so the primary looks for the request in its log first.
ask("append", (value, request) => send(primary(), "Request", { value, request }));
on("Request", ({ value, request }) => {
  if (!leads()) return;
  const op = replica.log.findIndex((entry) => entry.request === request) + 1;
  if (op > 0) return op <= replica.commit && answer(request, op);
  replica.log.push({ request, value });
  send(others, "Prepare", { ...header(), entry: { request, value } });
});

// A backup takes entries only in order. If it has missed an entry or a view, it asks for the primary's state.
function follow({ op, view, commit, entry }) {
  if (view < replica.view) return;
  after(TIMEOUT, "suspect");
  if (view === replica.normalView && entry && op === replica.log.length + 1) replica.log.push(entry);
  if (view > replica.normalView || op > replica.log.length) return reply("GetState", { view });
  replica.commit = Math.max(replica.commit, commit);
  if (op > commit) reply("PrepareOk", { op, view });
}
on("Prepare", follow);
on("Commit", follow);
on("GetState", () => leads() && reply("StartView", { view: replica.view, log: replica.log, commit: replica.commit }));

on("PrepareOk", ({ op, view }, from) => {
  if (view !== replica.view || !leads()) return;
  heard.prepared[from] = Math.max(heard.prepared[from] ?? 0, op);
  if (1 + others.filter((node) => heard.prepared[node] >= op).length < majority) return;
  while (replica.commit < op) answer(replica.log[replica.commit].request, ++replica.commit);
});

start(() => (leads() ? heartbeat() : after(TIMEOUT, "suspect")));
timer("heartbeat", heartbeat);
function heartbeat() {
  if (!leads()) return;
  send(others, "Commit", header());
  after(150, "heartbeat");
}

// The view change. From here on the replica takes nothing from the old primary.
timer("suspect", () => changeView(replica.view + 1));
function changeView(view) {
  replica.view = view;
  Object.assign(heard, { prepared: {}, starts: [me], logs: {} });
  send(others, "StartViewChange", { view });
  after(TIMEOUT, "suspect");
}

on("StartViewChange", ({ view }, from) => {
  if (view > replica.view) changeView(view);
  if (view < replica.view || isNormal() || heard.starts.includes(from)) return;
  if (heard.starts.push(from) === majority) send(primary(), "DoViewChange", { ...replica });
});

// Every committed entry is in one of a majority's logs: in the longest of those from the latest view.
on("DoViewChange", ({ view, normalView, log, commit }, from) => {
  if (view > replica.view) changeView(view);
  if (view < replica.view || isNormal()) return;
  heard.logs[from] = { normalView, log, commit };
  const logs = Object.values(heard.logs);
  if (logs.length < majority) return;
  const [best] = logs.sort((a, b) => b.normalView - a.normalView || b.log.length - a.log.length);
  [replica.normalView, replica.log, heard.logs] = [view, best.log, {}];
  replica.commit = Math.max(replica.commit, ...logs.map((one) => one.commit));
  send(others, "StartView", { view, log: replica.log, commit: replica.commit });
  stop("suspect");
  after(150, "heartbeat");
});

// A late copy of this message must not shorten the log.
on("StartView", ({ view, log, commit }) => {
  if (view < replica.view) return;
  if (view > replica.normalView || log.length > replica.log.length) replica.log = log;
  replica.view = replica.normalView = view;
  follow({ op: log.length, view, commit });
});

always("an answered append stays in its place at a majority", () => {
  const logs = everywhere(() => replica.log);
  const copies = (one) => logs.filter((log) => log[one.answer - 1]?.request === one.request).length;
  return asked.every((one) => !one.answered || copies(one) >= majority);
});
always("no two nodes commit different entries at one place", () => {
  const logs = everywhere(() => replica.log.slice(0, replica.commit));
  const longest = logs.reduce((a, b) => (b.length > a.length ? b : a));
  return logs.every((log) => log.every((entry, i) => entry.request === longest[i].request));
});
always("each append has its own place, after all that were answered before", () => {
  const done = asked.filter((one) => one.answered);
  return done.every((a) =>
    done.every((b) => a === b || (a.ended < b.began ? a.answer < b.answer : a.answer !== b.answer)),
  );
});
eventually("every append is answered, and every node has it", () => {
  return asked.every((one) => one.answered) && everywhere(() => replica.commit === asked.length).every(Boolean);
});

client(200, "N1", "append", "a");
client(900, "N2", "append", "b");
client(1600, "N3", "append", "c");
client(2400, "N1", "append", "d");
client(3200, "N2", "append", "e");

const role = () => (leads() ? "primary" : isNormal() ? "backup" : "changing to");
show(
  () => `${role()} ${replica.view} · commit ${replica.commit}/${replica.log.length}`,
  () => replica.view,
);
