// The exam of Transactions. Every value is written once, so a value names its transaction.
// The anomalies are those of Adya, "Weak Consistency", 1999: G0, G1b and G1c.
// No level copies or delays messages. So a transaction that is answered within a second has run exactly once.
({ nodes, spread, plan, anyNode, roll, late, lastReads, rule, answers, text }) => {
  const keys = [];
  let written = 0;
  const read = (key) => ["r", key, null];
  const write = (key) => ["w", key, ++written];
  // Each round has two keys of its own, so that the last reads show how every round has ended.
  spread(12, (at, round) => {
    const [x, y, first] = [`x${round}`, `y${round}`, roll(nodes.length)];
    keys.push(x, y);
    plan(at, nodes[first], "txn", [write(x), read(x), write(y), write(x)]);
    plan(at, nodes[(first + 1) % nodes.length], "txn", [read(y), write(y), write(x), read(y)]);
    plan(at + 15, anyNode(), "txn", [read(x), read(y)]);
    if (round % 2 === 1) plan(at + 200, anyNode(), "txn", [read(x), write(round % 4 === 1 ? x : y)]);
  });
  for (const node of nodes) plan(late, node, "txn", keys.map(read));

  const fits = ({ value, answer }) =>
    Array.isArray(answer) &&
    answer.length === value.length &&
    value.every(
      ([kind, key, put], i) =>
        answer[i]?.[0] === kind && answer[i][1] === key && (kind === "r" || answer[i][2] === put),
    );
  const done = (asked) => answers(asked, "txn").filter(fits);
  const lastWrite = (steps, key) => steps.findLast((step) => step[0] === "w" && step[1] === key);
  // The reads of keys that the transaction has not written before.
  const outsideReads = ({ answer }) =>
    answer.filter(([kind, key], i) => kind === "r" && !lastWrite(answer.slice(0, i), key));
  const writes = (asked) =>
    asked.flatMap((one) => one.value.filter(([kind]) => kind === "w").map(([, key, value]) => ({ one, key, value })));
  const writers = (asked) => new Map(writes(asked).map(({ one, key, value }) => [`${key} ${value}`, one]));

  rule("the answer repeats the steps, and a transaction sees its own writes", (asked) => {
    for (const one of answers(asked, "txn")) {
      if (!fits(one)) return `${one.by} answered ${text(one.value)} with ${text(one.answer)}.`;
      for (const [i, [kind, key, value]] of one.answer.entries()) {
        const own = kind === "r" && lastWrite(one.answer.slice(0, i), key);
        if (own && own[2] !== value)
          return `Transaction ${one.request} at ${one.by} wrote ${key} = ${own[2]}, and then read ${text(value)} there.`;
      }
    }
  });

  rule("a read sees only what another transaction wrote last", (asked) => {
    const writerOf = writers(asked);
    for (const one of done(asked)) {
      for (const [, key, value] of outsideReads(one).filter((step) => step[2] !== null)) {
        const [writer, said] = [
          writerOf.get(`${key} ${value}`),
          `Transaction ${one.request} at ${one.by} read ${key} = ${text(value)}`,
        ];
        if (!writer || writer.began > one.ended)
          return `${said}, which nobody had written. A key without a value reads null.`;
        // A transaction that the client has asked twice may see what its first try wrote.
        if (writer === one && one.waited < 1000) return `${said} before it wrote that itself.`;
        const last = lastWrite(writer.value, key)[2];
        if (last !== value)
          return `${said}, but ${writer.request} went on to write ${last} there: it was seen half done.`;
      }
    }
  });

  rule("all nodes come to the same values", (asked) => {
    const ends = done(lastReads(asked)).filter((one) => one.value.length === keys.length);
    const all = writes(asked);
    for (const { by, answer, began } of ends) {
      for (const [i, [, key, value]] of answer.entries()) {
        const missed = value === null && all.find((write) => write.key === key && write.one.ended < began);
        if (missed)
          return `In the end ${by} has no value for ${key}, although ${missed.one.request} wrote ${missed.value} at ${missed.one.by}.`;
        const other = ends[0].answer[i][2];
        if (other !== value)
          return `In the end ${key} is ${text(other)} at ${ends[0].by}, but ${text(value)} at ${by}.`;
      }
    }
  });

  rule("the transactions fit into one order", (asked) => {
    const [writerOf, all] = [writers(asked), writes(asked)];
    // For each transaction, those that must come after it. One that the client has asked twice may have run twice, and is left out.
    const later = new Map(done(asked).flatMap((one) => (one.waited < 1000 ? [[one, []]] : [])));
    const order = (one, next, why) => one !== next && later.has(next) && later.get(one)?.push({ next, why });
    for (const one of later.keys()) {
      for (const [, key, value] of outsideReads(one)) order(writerOf.get(`${key} ${value}`), one, `read ${key} from`);
    }
    for (const [, key, value] of done(lastReads(asked)).find((one) => one.value.length === keys.length)?.answer ?? []) {
      for (const write of all)
        if (write.key === key) order(write.one, writerOf.get(`${key} ${value}`), `overwrote the ${key} of`);
    }
    const cleared = new Set();
    const cycleFrom = (one, path) => {
      const again = path.findIndex((step) => step.one === one);
      if (again >= 0) return path.slice(again);
      if (cleared.has(one)) return;
      for (const { next, why } of later.get(one)) {
        const cycle = cycleFrom(next, [...path, { one, said: `${next.request} ${why} ${one.request}` }]);
        if (cycle) return cycle;
      }
      cleared.add(one);
    };
    for (const one of later.keys()) {
      const cycle = cycleFrom(one, []);
      if (cycle)
        return `Transaction ${cycle.map(({ said }) => said).join(", and ")}. So none of them can have been the first.`;
    }
  });
};
