// Single-decree Paxos (Lamport, "Paxos Made Simple", 2001): the nodes choose one value, and never another.

// What an acceptor promised and accepted must survive a crash.
const acceptor = disk({ promised: 0, ballot: 0, value: null });
const proposer = memory({ ballot: 0, value: null, promises: {}, accepts: [], request: null });
const learner = disk({ chosen: null });

ask("propose", (value, request) => {
  if (learner.chosen !== null) return answer(request, learner.chosen);
  proposer.value = value;
  proposer.request = request;
  campaign();
});

// Phase 1. No other node has this ballot, and this node promises it to itself, so that it never uses it again.
function campaign() {
  const round = Math.floor(acceptor.promised / nodes.length) + 1;
  proposer.ballot = acceptor.promised = round * nodes.length + nodes.indexOf(me);
  proposer.promises = {};
  proposer.accepts = [];
  send(nodes, "prepare", { ballot: proposer.ballot });
  after([300, 900], "retry");
}
// The pause is random, so that two proposers do not outbid each other for ever.
timer("retry", campaign);

// A promise shuts out all lower ballots, and tells the proposer what this acceptor has accepted so far.
on("prepare", ({ ballot }) => {
  if (ballot < acceptor.promised) return;
  acceptor.promised = ballot;
  reply("promise", { ballot, accepted: acceptor.ballot, value: acceptor.value });
});

// Phase 2. If any acceptor of the majority has accepted a value, the one of the highest ballot may be chosen already.
on("promise", ({ ballot, accepted, value }, from) => {
  if (ballot !== proposer.ballot || Object.keys(proposer.promises).length === majority) return;
  proposer.promises[from] = { accepted, value };
  const promises = Object.values(proposer.promises);
  if (promises.length < majority) return;
  const last = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a));
  if (last.accepted > 0) proposer.value = structuredClone(last.value);
  send(nodes, "accept", { ballot, value: proposer.value });
});

on("accept", ({ ballot, value }) => {
  if (ballot < acceptor.promised) return;
  acceptor.promised = acceptor.ballot = ballot;
  acceptor.value = value;
  reply("accepted", { ballot });
});

// A value is chosen once a majority has accepted it in one ballot. A copied message must not count twice.
on("accepted", ({ ballot }, from) => {
  if (ballot !== proposer.ballot || proposer.accepts.includes(from)) return;
  proposer.accepts.push(from);
  if (proposer.accepts.length !== majority) return;
  stop("retry");
  answer(proposer.request, proposer.value);
  send(nodes, "chosen", { value: proposer.value });
});

on("chosen", ({ value }) => {
  learner.chosen = value;
});

always("only one value is chosen", () => {
  const learned = everywhere(() => learner.chosen).filter((value) => value !== null);
  const told = asked.filter((one) => one.answered).map((one) => one.answer);
  return new Set([...learned, ...told].map((value) => JSON.stringify(value))).size <= 1;
});

always("the chosen value was proposed", () => {
  const proposed = asked.map((one) => JSON.stringify(one.value));
  return asked.every((one) => !one.answered || proposed.includes(JSON.stringify(one.answer)));
});

eventually("everyone who proposed is told what was chosen", () => asked.every((one) => one.answered));

client(100, "N1", "propose", "red");
client(150, "N2", "propose", "blue");
client(900, "N3", "propose", "green");

const vote = () => `${acceptor.ballot}: ${JSON.stringify(acceptor.value).slice(0, 10)}`;
show(
  () => `promised ${acceptor.promised}${acceptor.ballot ? ` · ${vote()}` : ""}`,
  () => acceptor.promised,
);
