// A grow-only counter (Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and Commutative
// Replicated Data Types", 2011). Every node answers `add` and `read` at once with its total, also in a partition.
// The price: a read may be behind, and an add that the client repeats at a second node counts twice.

// One count for each node. A node raises only its own, so the higher of two versions of a count is the newer one.
const counter = disk({ counts: Object.fromEntries(nodes.map((node) => [node, 0])) });
// The adds that this node has taken, so that a copied request counts once.
const taken = disk({ adds: {} });
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const total = () => sum(Object.values(counter.counts));

ask("add", (amount, request) => {
  if (!Number.isSafeInteger(amount) || amount < 0) return answer(request, "add takes a whole number, 0 or more");
  if (!(request in taken.adds)) counter.counts[me] += amount;
  taken.adds[request] = amount;
  answer(request, total());
});
ask("read", (_, request) => answer(request, total()));

// A lost message needs no repair, because the next one has all counts again.
start(() => after([150, 350], "share"));
timer("share", () => {
  send(others[random(others.length)], "merge", { total: total(), counts: counter.counts });
  after([150, 350], "share");
});

// The maximum is the same in any order and however often it is taken, so late and copied messages do no harm.
on("merge", ({ counts }) => {
  for (const node of nodes) counter.counts[node] = Math.max(counter.counts[node], counts[node]);
});

const added = () => sum(everywhere(() => Object.values(taken.adds)).flat());

always("no node counts more than the nodes have added", () => Math.max(...everywhere(total)) <= added());
always("a node's total is never below one that it has answered", () => {
  const totals = everywhere(total);
  return asked.every((one) => typeof one.answer !== "number" || one.answer <= totals[nodes.indexOf(one.by)]);
});
eventually("every request is answered, and every node has the whole sum", () => {
  return asked.every((one) => one.answered) && everywhere(total).every((seen) => seen === added());
});

client(100, "N1", "add", 1);
client(600, "N2", "add", 10);
client(1200, "N3", "add", 100);
client(1800, "N1", "add", 1);
client(2600, "N2", "read");

show(() => `${Object.values(counter.counts).join("+")} = ${total()}`, total);
