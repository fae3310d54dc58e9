// Broadcast. A new number goes straight to all nodes, which is fast. Gossip in the background repairs what was lost.

const heard = disk({ numbers: [] });

ask("broadcast", (number, request) => {
  learn([number]);
  send(others, "news", [number]);
  answer(request);
});

ask("read", (_, request) => answer(request, heard.numbers));

on("news", learn);

// Again and again a node tells another all that it knows, and is told what it lacks.
start(() => after([1, 400], "gossip"));
timer("gossip", () => {
  if (others.length > 0) send(others[random(others.length)], "all", heard.numbers);
  after([300, 400], "gossip");
});

on("all", (numbers) => {
  const theirs = new Set(numbers);
  const lacking = heard.numbers.filter((number) => !theirs.has(number));
  if (lacking.length > 0) reply("news", lacking);
  learn(numbers);
});

function learn(numbers) {
  for (const number of numbers) if (!heard.numbers.includes(number)) heard.numbers.push(number);
}

show(
  () => `${heard.numbers.length} heard`,
  () => heard.numbers.length,
);

client(100, "N1", "broadcast", 7);
client(300, "N2", "broadcast", 8);
client(1500, "N3", "read");
