// Two-phase commit (Gray, "Notes on Data Base Operating Systems", 1978). `book` takes a seat at all nodes or at none,
// and is answered with "commit" or "abort". Every node takes part, and N1 is also the coordinator.
// A node that has voted yes must wait for the decision. While N1 is down, its seat stays locked.

const COORDINATOR = "N1";
const coordinator = disk({ decided: {} });
const voting = memory({ yes: {} });
// For each transaction its seat, and its state: "prepared", "commit" or "abort". A transaction has its request's name.
const participant = disk({ seats: {}, states: {} });
const inState = (state) => Object.keys(participant.states).filter((id) => participant.states[id] === state);

// Phase 1: the coordinator collects the votes.
ask("book", (seat, id) => send(COORDINATOR, "begin", { seat, id }));
on("begin", ({ seat, id }) => {
  if (coordinator.decided[id]) return answer(id, coordinator.decided[id]);
  if (Object.keys(voting.yes).length === 0) after(500, "give-up");
  voting.yes[id] ??= [];
  send(nodes, "prepare", { seat, id });
});

// A yes is a promise to commit if told so. It locks the seat, also across a crash.
on("prepare", ({ seat, id }) => {
  if (!participant.states[id]) {
    const taken = [...inState("prepared"), ...inState("commit")].map((other) => participant.seats[other]);
    participant.seats[id] = JSON.stringify(seat);
    participant.states[id] = taken.includes(participant.seats[id]) ? "abort" : "prepared";
    after(700, "in-doubt");
  }
  reply(participant.states[id] === "abort" ? "no" : "yes", { id });
});

on("yes", ({ id }, from) => {
  const yes = voting.yes[id];
  if (yes && !yes.includes(from) && yes.push(from) === nodes.length) decide(id, "commit");
});
on("no", ({ id }) => decide(id, "abort"));
timer("give-up", () => {
  for (const id in voting.yes) decide(id, "abort");
});

// Phase 2. The first decision stands, and it is on the disk before any node hears of it.
function decide(id, outcome) {
  coordinator.decided[id] ??= outcome;
  delete voting.yes[id];
  send(nodes, coordinator.decided[id], { id });
  answer(id, coordinator.decided[id]);
}

function settle(id, outcome) {
  participant.states[id] = outcome;
}
on("commit", ({ id }) => settle(id, "commit"));
on("abort", ({ id }) => settle(id, "abort"));

// A prepared node cannot decide alone: the others may have committed, or aborted. It can only ask, again and again.
start(inquire);
timer("in-doubt", inquire);
function inquire() {
  for (const id of inState("prepared")) send(COORDINATOR, "inquire", { id });
  if (inState("prepared").length > 0) after(700, "in-doubt");
}

// A coordinator that has lost the votes in a crash has told no node to commit, so it may abort.
on("inquire", ({ id }) => voting.yes[id] || decide(id, "abort"));

always("no transaction both commits and aborts", () => {
  const all = everywhere(() => participant.states);
  return asked.every(({ request, answer }) => {
    const outcomes = [answer, ...all.map((states) => states[request])];
    return !outcomes.includes("commit") || !outcomes.includes("abort");
  });
});
always("a transaction commits only if every node has prepared it", () => {
  const committed = everywhere(() => inState("commit")).flat();
  const votedYes = (id) => participant.states[id] === "prepared" || participant.states[id] === "commit";
  return everywhere(() => committed.every(votedYes)).every(Boolean);
});
always("no seat is booked twice", () => {
  const seats = asked.filter((one) => one.answer === "commit").map((one) => JSON.stringify(one.value));
  return new Set(seats).size === seats.length;
});
eventually("every booking is answered, and no node is in doubt", () => {
  return asked.every((one) => one.answered) && everywhere(() => inState("prepared")).flat().length === 0;
});

client(100, "N1", "book", "7A");
client(1000, "N2", "book", "7B");
client(1800, "N3", "book", "7A");
client(2600, "N1", "book", "8C");

show(
  () => `${inState("commit").length} booked · ${inState("prepared").length} in doubt`,
  () => inState("prepared").length > 0,
);
