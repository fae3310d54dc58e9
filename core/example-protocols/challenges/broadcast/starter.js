// Broadcast: a number that one node is told must reach every node. So far each node keeps its numbers to itself.

const heard = memory({ numbers: [] });

ask("broadcast", (number, request) => {
  heard.numbers.push(number);
  answer(request);
});

ask("read", (_, request) => answer(request, heard.numbers));

show(
  () => `${heard.numbers.length} heard`,
  () => heard.numbers.length,
);

// Your own requests, for trying it out. The exam leaves them out and makes its own.
client(100, "N1", "broadcast", 7);
client(300, "N2", "broadcast", 8);
client(1500, "N3", "read");
