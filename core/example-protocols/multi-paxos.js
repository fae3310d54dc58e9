// Multi-Paxos (Lamport, "Paxos Made Simple", 2001, section 3): one Paxos for each slot of a log. A leader runs phase 1
// once for all slots, and then only phase 2 for each value. `append` is answered with the value's place in the log.

const acceptor = disk({ promised: 0, accepted: {} }); // For each slot: { ballot, entry }.
const proposer = memory({ ballot: 0, leads: false, promises: {}, open: {}, next: 0 });
const learner = disk({ chosen: {}, known: 0 }); // All slots below `known` are chosen.
const TIMEOUT = [400, 800];
const owner = (ballot) => nodes[ballot % nodes.length];

// The requests in the order of their slots. Two leaders may put one request into two slots: only the first counts.
function log() {
  const entries = Object.values(learner.chosen).slice(0, learner.known);
  return [...new Set(entries.map((entry) => entry.request).filter(Boolean))];
}

// Returns false if the acceptor has promised a higher ballot. Otherwise the ballot's owner gets time to lead.
function honour(ballot) {
  if (ballot < acceptor.promised) return false;
  acceptor.promised = ballot;
  if (ballot > proposer.ballot) [proposer.ballot, proposer.leads] = [0, false];
  if (!proposer.leads) after(TIMEOUT, "campaign");
  return true;
}

// Phase 1, for all slots that this node does not know. N1 tries first, so that a new cluster need not wait.
start(() => after(me === "N1" && acceptor.promised === 0 ? 20 : TIMEOUT, "campaign"));
timer("campaign", () => {
  const ballot = (Math.floor(acceptor.promised / nodes.length) + 1) * nodes.length + nodes.indexOf(me);
  Object.assign(proposer, { ballot, leads: false, promises: {}, open: {}, next: learner.known });
  honour(ballot);
  send(nodes, "prepare", { ballot, first: proposer.next });
});

on("prepare", ({ ballot, first }) => {
  if (!honour(ballot)) return;
  const accepted = Object.entries(acceptor.accepted).filter(([slot]) => Number(slot) >= first);
  reply("promise", { ballot, accepted: Object.fromEntries(accepted) });
});

// A slot's entry of the highest ballot may be chosen already, so the leader proposes it again. A gap gets a no-op.
on("promise", ({ ballot, accepted }, from) => {
  if (ballot !== proposer.ballot || proposer.leads) return;
  proposer.promises[from] = accepted;
  const promises = Object.values(proposer.promises);
  if (promises.length < majority) return;
  [proposer.leads, proposer.promises] = [true, {}];
  const last = Math.max(...promises.flatMap(Object.keys));
  while (proposer.next <= last) {
    const found = promises.map((slots) => slots[proposer.next]).filter(Boolean);
    propose(found.sort((a, b) => b.ballot - a.ballot)[0]?.entry ?? { request: null });
  }
  stop("campaign");
  after(1, "heartbeat");
});

ask("append", (value, request) => send(owner(acceptor.promised), "forward", { value, request }));
on("forward", ({ value, request }) => {
  if (log().includes(request)) answer(request, log().indexOf(request) + 1);
  else if (proposer.leads) propose({ request, value });
});

// Phase 2, for one slot. Many slots can be open at once.
function propose(entry) {
  const slot = proposer.next++;
  proposer.open[slot] = { entry, accepts: [] };
  send(nodes, "accept", { slot, ballot: proposer.ballot, entry });
}

on("accept", ({ slot, ballot, entry }) => {
  if (!honour(ballot)) return;
  acceptor.accepted[slot] = { ballot, entry };
  reply("accepted", { slot, ballot });
});

on("accepted", ({ slot, ballot }, from) => {
  const open = proposer.open[slot];
  if (ballot !== proposer.ballot || !open || open.accepts.includes(from)) return;
  if (open.accepts.push(from) < majority) return;
  delete proposer.open[slot];
  send(others, "chosen", { slot, entry: open.entry });
  learn({ slot, entry: open.entry });
});

// A request has its place only when all slots before it are chosen.
on("chosen", learn);
function learn({ slot, entry }) {
  const before = log().length;
  learner.chosen[slot] = entry;
  while (learner.chosen[learner.known]) learner.known++;
  if (proposer.leads) for (const [i, request] of log().entries()) if (i >= before) answer(request, i + 1);
}

// The heartbeat keeps the others from campaigning, and repairs what the network has lost.
timer("heartbeat", () => {
  if (!proposer.leads) return;
  const { ballot, open } = proposer;
  for (const slot in open) send(nodes, "accept", { slot: Number(slot), ballot, entry: open[slot].entry });
  send(others, "heartbeat", { ballot, known: learner.known });
  after(150, "heartbeat");
});
on("heartbeat", ({ ballot, known }) => {
  if (honour(ballot) && learner.known < known) reply("behind", { known: learner.known });
});
on("behind", ({ known }) => {
  for (let slot = known; slot < learner.known; slot++) reply("chosen", { slot, entry: learner.chosen[slot] });
});

always("only one entry is chosen for a slot", () => {
  const all = everywhere(() => learner.chosen);
  const any = Object.assign({}, ...all);
  return all.every((chosen) => Object.keys(chosen).every((slot) => chosen[slot].request === any[slot].request));
});
always("an answered append stays in its place", () => {
  const logs = everywhere(log);
  return asked.every((one) => !one.answered || logs.some((log) => log[one.answer - 1] === one.request));
});
always("each append has its own place, after all that were answered before", () => {
  const done = asked.filter((one) => one.answered);
  return done.every((a) =>
    done.every((b) => a === b || (a.ended < b.began ? a.answer < b.answer : a.answer !== b.answer)),
  );
});
eventually("every append is answered, and every node has it", () => {
  return asked.every((one) => one.answered) && everywhere(log).every((log) => log.length === asked.length);
});

client(200, "N1", "append", "a");
client(900, "N2", "append", "b");
client(1600, "N3", "append", "c");
client(2400, "N1", "append", "d");
client(3200, "N2", "append", "e");

show(
  () => `${proposer.leads ? "leads" : "promised"} ${acceptor.promised} · ${learner.known} chosen`,
  () => acceptor.promised,
);
