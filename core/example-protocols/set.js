// An observed-remove set (Shapiro and others, "A comprehensive study of Convergent and Commutative Replicated Data
// Types", 2011). Every node answers `add`, `remove` and `read` at once with its set, also in a partition.
// Each add gets a new tag, and a remove takes only the tags that its node has seen. So an add wins against a remove
// that did not know of it. A request that the client repeats is a new add or remove.

// The tags in `removed` are tombstones: without them a merge would bring a removed value back.
const set = disk({ added: {}, removed: [] });
const tags = disk({ used: 0 });
// What this node itself has done. Only the claims read it.
const history = disk({ adds: [], removes: [] });

const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const has = (list, value) => list.some((other) => same(other, value));
const liveTags = () => Object.keys(set.added).filter((tag) => !set.removed.includes(tag));
const distinct = (list) =>
  [...new Set(list.map((value) => JSON.stringify(value)))].sort().map((text) => JSON.parse(text));
const values = () => distinct(liveTags().map((tag) => set.added[tag]));

ask("add", (value, request) => {
  const tag = `${me}.${++tags.used}`;
  set.added[tag] = value;
  history.adds.push({ tag, value: structuredClone(value) });
  answer(request, values());
});

ask("remove", (value, request) => {
  const seen = liveTags().filter((tag) => same(set.added[tag], value));
  set.removed.push(...seen);
  history.removes.push(...seen);
  answer(request, values());
});

ask("read", (_, request) => answer(request, values()));

// A lost message needs no repair, because the next one has the whole state again.
start(() => after([150, 350], "share"));
timer("share", () => {
  send(others[random(others.length)], "merge", { size: values().length, ...set });
  after([150, 350], "share");
});

// A union is the same in any order and however often it is taken, so late and copied messages do no harm.
on("merge", ({ added, removed }) => {
  Object.assign(set.added, added);
  set.removed = [...new Set([...set.removed, ...removed])];
});

always("an add or a remove shows in its own answer", () => {
  const changes = asked.filter((one) => one.answered && one.name !== "read");
  return changes.every((one) => has(one.answer, one.value) === (one.name === "add"));
});
always("a node keeps what it has added until a remove has seen it", () => {
  const removes = everywhere(() => history.removes).flat();
  const keeps = ({ tag, value }) =>
    removes.includes(tag) || (same(set.added[tag], value) && !set.removed.includes(tag));
  return everywhere(() => history.adds.every(keeps)).every(Boolean);
});
eventually("every node has exactly the adds that no remove has seen", () => {
  const removes = everywhere(() => history.removes).flat();
  const left = everywhere(() => history.adds.filter((add) => !removes.includes(add.tag))).flat();
  return everywhere(values).every((seen) => same(seen, distinct(left.map((add) => add.value))));
});
eventually("every request is answered", () => asked.every((one) => one.answered));

client(100, "N1", "add", "milk");
client(300, "N2", "add", "eggs");
// This remove and this add do not know of each other, so the eggs stay.
client(1200, "N3", "remove", "eggs");
client(1200, "N1", "add", "eggs");
client(2200, "N1", "add", "tea");
client(3200, "N3", "remove", "milk");
client(3800, "N2", "read");

show(
  () => JSON.stringify(values()).replaceAll('"', "").slice(0, 25),
  () => Object.keys(set.added).length + set.removed.length,
);
