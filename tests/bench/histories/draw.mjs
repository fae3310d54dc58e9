// Prints a history of ten clients as lines of JSON, for the table in docs/addons/histories.md. Each added value is new.
// node draw.mjs register|queue|stack|priority-queue|set|lock OPERATIONS [wrong] [timeouts]

const [model, length, ...flaws] = process.argv.slice(2);
let seed = 7;
const below = (n) => {
  seed = (seed * 48271) % 2147483647;
  return seed % n;
};

const free = new Array(10).fill(0);
const times = Array.from({ length: Number(length) }, () => {
  const client = free.indexOf(Math.min(...free));
  const [called, took] = [free[client] + 1 + below(3), 10 + below(90)];
  free[client] = called + took;
  return { client, called, effect: called + below(took), end: called + took };
}).sort((one, other) => one.effect - other.effect);

const held = [];
const members = new Set();
const named = (n) => (n * 7919) % 1000003;
const collection = (add, take, next) => (n, isWrong) => {
  if (isWrong || below(2)) return [take, { value: held.splice(isWrong ? held.length >> 1 : next(), 1)[0] ?? null }];
  held.push(named(n));
  return [{ [add]: named(n) }, "done"];
};

/** Each model executes operation n, and returns its call and its answer. */
const MODELS = {
  queue: collection("enqueue", "dequeue", () => 0),
  stack: collection("push", "pop", () => -1),
  "priority-queue": collection("insert", "poll", () => held.indexOf(Math.min(...held))),
  register(n, isWrong) {
    if (isWrong || below(2)) return ["read", { value: held.at(isWrong ? 0 : -1) ?? null }];
    held.push(n);
    return [{ write: n }, "done"];
  },
  set(n, isWrong) {
    const recent = n - below(20);
    if (isWrong) return [{ contains: -100 }, { whether: true }];
    if (below(3) === 0) return [{ contains: recent }, { whether: members.has(recent) }];
    if (below(2)) return [{ remove: recent }, { whether: members.delete(recent) }];
    members.add(n);
    return [{ add: n }, { whether: true }];
  },
  lock: (n, isWrong) => [n % 2 && !isWrong ? "release" : "acquire", "done"],
};

const lines = times.map(({ client, called, end }, n) => {
  const isWrong = flaws.includes("wrong") && n === ((times.length * 0.9) | 1);
  const [call, answer] = MODELS[model](n, isWrong);
  const isLost = flaws.includes("timeouts") && below(100) === 0 && !isWrong;
  return JSON.stringify({ process: client, call, called, returned: isLost ? null : [end, answer] });
});
console.log(lines.join("\n"));
