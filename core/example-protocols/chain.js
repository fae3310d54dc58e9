// Chain replication (van Renesse and Schneider, 2004). An update enters at the head and passes every server; the tail
// answers. N1 is the master, which takes silent servers out and adds them again at the end. The paper replicates the
// master with Paxos; here the chain is not repaired while N1 is down. Left out: queries, which the tail serves.
// `append` is answered with the value's place in the log.

const MASTER = "N1";
// Each chain has a number, its epoch. `logOf` is the last epoch in which this server got its predecessor's log.
const server = disk({ epoch: 1, chain: nodes.slice(1), log: [], logOf: 0 });
// The tail has the first `acked` entries. The others are the paper's list Sent.
const link = memory({ acked: 0, works: false });
const master = disk({ joining: null });
const heard = memory({ pings: {} });
const neighbour = (step) => server.chain.includes(me) && server.chain[server.chain.indexOf(me) + step];

// The master. A silent server may only be slow, so no step below relies on it being dead.
start(() => (me === MASTER ? after(600, "check") : ping()));
on("ping", ({ epoch, logOf }, from) => {
  heard.pings[from] = true;
  if (from === master.joining && logOf === server.epoch) master.joining = null;
  if (epoch < server.epoch) reply("chain", { epoch: server.epoch, chain: server.chain });
});

// A server that is still joining may lack answered updates, so it must not become the head.
timer("check", () => {
  const alive = server.chain.filter((node) => heard.pings[node]);
  const spare = others.find((node) => heard.pings[node] && !server.chain.includes(node));
  if (alive.length === server.chain.length) {
    if (spare && !master.joining) announce([...alive, spare], spare);
  } else if (alive.some((node) => node !== master.joining)) {
    announce(alive, alive.includes(master.joining) ? master.joining : null);
  }
  heard.pings = {};
  after(600, "check");
});

function announce(chain, joining) {
  [server.chain, master.joining] = [chain, joining];
  send(others, "chain", { epoch: ++server.epoch, chain });
}

// The servers. With each ping a server also sends again what the tail has not acknowledged.
timer("ping", ping);
function ping() {
  send(MASTER, "ping", { epoch: server.epoch, logOf: server.logOf });
  if (!link.works || link.acked < server.log.length) passOn();
  after(200, "ping");
}

on("chain", ({ epoch, chain }) => {
  if (epoch <= server.epoch) return;
  [server.epoch, server.chain, link.works] = [epoch, chain, false];
  passOn();
});

// The client may ask twice, so the head looks for the request in its log first.
ask("append", (value, request) => send(server.chain[0], "forward", { value, request }));
on("forward", ({ value, request }) => {
  if (server.chain[0] !== me) return;
  const place = server.log.findIndex((entry) => entry.request === request) + 1;
  if (place > 0) return place <= link.acked && answer(request, place);
  server.log.push({ request, value });
  passOn();
});

// In a new epoch the head's whole log goes down the chain first, so that a new successor misses nothing.
function passOn() {
  const { epoch, log } = server;
  if (server.chain[0] !== me && server.logOf !== epoch) return;
  const successor = neighbour(+1);
  if (successor)
    send(successor, "update", { length: log.length, epoch, entries: log.slice(link.works ? link.acked : 0) });
  if (!successor) acknowledge();
}

// A server refuses an old epoch. So a head that was taken out, and does not know it, gets nothing to the tail.
on("update", ({ length, epoch, entries }) => {
  if (epoch !== server.epoch) return;
  if (server.logOf !== epoch) [server.log, server.logOf] = [[], epoch];
  if (length > server.log.length) server.log.splice(length - entries.length, Infinity, ...entries);
  passOn();
});

// What has reached the tail is at every server, so the tail can answer.
function acknowledge() {
  for (let i = link.acked; i < server.log.length; i++) answer(server.log[i].request, i + 1);
  passBack({ length: server.log.length, epoch: server.epoch });
}

on("ack", passBack);
function passBack({ length, epoch }) {
  if (epoch !== server.epoch) return;
  [link.acked, link.works] = [Math.max(link.acked, length), true];
  if (neighbour(-1)) send(neighbour(-1), "ack", { length, epoch });
}

always("every server of the chain has every answered append in its place", () => {
  const [members] = everywhere(() => server.chain.filter((node) => node !== master.joining));
  const logs = everywhere(() => members.includes(me) && server.log).filter(Boolean);
  return asked.every((one) => !one.answered || logs.every((log) => log[one.answer - 1]?.request === one.request));
});
always("each append has its own place, after all that were answered before", () => {
  const done = asked.filter((one) => one.answered);
  return done.every((a) =>
    done.every((b) => a === b || (a.ended < b.began ? a.answer < b.answer : a.answer !== b.answer)),
  );
});
eventually("every append is answered, and every server has it", () => {
  const hasAll = everywhere(() => me === MASTER || server.log.length === asked.length);
  return asked.every((one) => one.answered) && hasAll.every(Boolean);
});

client(200, "N1", "append", "a");
client(900, "N2", "append", "b");
client(1600, "N3", "append", "c");
client(2400, "N1", "append", "d");
client(3200, "N2", "append", "e");

function role() {
  if (!server.chain.includes(me)) return "out";
  return neighbour(-1) ? (neighbour(+1) ? "middle" : "tail") : neighbour(+1) ? "head" : "head and tail";
}
show(
  () => (me === MASTER ? `master · ${server.chain.join("→")}` : `${role()} · log ${server.log.length}`),
  () => server.epoch,
);
