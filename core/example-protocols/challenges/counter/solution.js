// Counter. The nodes keep each add under the name of its request, so an add that arrives twice, or at two nodes, counts once.
// One sum for each node would be smaller, but it counts twice when the client asks a second node.

const counter = disk({ adds: {} });
const sum = () => Object.values(counter.adds).reduce((all, amount) => all + amount, 0);

ask("add", (amount, request) => {
  counter.adds[request] = amount;
  answer(request);
});

ask("read", (_, request) => answer(request, sum()));

// Merging is a union, so it does no harm to hear the same again, or in another order.
start(() => after([1, 600], "gossip"));
timer("gossip", () => {
  send(others, "adds", counter.adds);
  after([500, 700], "gossip");
});

on("adds", (adds) => Object.assign(counter.adds, adds));

show(sum, sum);

client(100, "N1", "add", 2);
client(300, "N2", "add", 3);
client(1500, "N3", "read");
