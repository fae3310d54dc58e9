// Counter: every node must come to the sum of all adds. So far each node counts only its own.

const counter = memory({ sum: 0 });

ask("add", (amount, request) => {
  counter.sum += amount;
  answer(request);
});

ask("read", (_, request) => answer(request, counter.sum));

show(
  () => counter.sum,
  () => counter.sum,
);

// Your own requests, for trying it out. The exam leaves them out and makes its own.
client(100, "N1", "add", 2);
client(300, "N2", "add", 3);
client(1500, "N3", "read");
