// The exam of Broadcast. It returns a function that measures how long the numbers take to spread.
({ level, nodes, spread, plan, anyNode, late, lastReads, timed, rule, answers, text }) => {
  // The large cluster gets 50 broadcasts a second. Its reads go on after them, to see the last numbers arrive.
  const count = nodes.length > 5 ? 100 : 24;
  spread(count, (at, i) => {
    plan(nodes.length > 5 ? 50 + 20 * i : at, anyNode(), "broadcast", i + 1);
    plan(at + 10, anyNode(), "read");
  });
  for (const node of nodes) plan(late, node, "read");
  const reads = (asked) => answers(asked, "read").filter((one) => Array.isArray(one.answer));

  rule("a read lists only numbers that were broadcast, each once", (asked) => {
    const began = new Map(asked.filter((one) => one.name === "broadcast").map((one) => [one.value, one.began]));
    for (const { answer, by, ended } of answers(asked, "read")) {
      if (!Array.isArray(answer)) return `${by} answered a read with ${text(answer)}, which is no list.`;
      const strange = answer.findIndex((number) => !(began.get(number) < ended));
      if (strange >= 0) return `${by} read ${text(answer)}, but ${text(answer[strange])} was not broadcast.`;
      if (new Set(answer).size === answer.length) continue;
      const twice = answer.find((number, i) => answer.indexOf(number) < i);
      return `${by} read ${text(answer)}, which has ${twice} twice. A message or a request can arrive twice.`;
    }
  });

  rule("every number reaches every node", (asked) => {
    const told = answers(asked, "broadcast");
    for (const { answer, by, began } of reads(lastReads(asked))) {
      const has = new Set(answer);
      const lost = told.find((one) => one.ended < began && !has.has(one.value));
      if (lost)
        return `In the end ${by} read ${text(answer)} and lacks ${lost.value}, whose broadcast ${lost.by} had answered.`;
    }
  });

  // A number has spread when the last read that lacks it is made. A broadcast and a read take equally long to reach their nodes.
  return (asked) => {
    const own = timed(asked);
    const latestFirst = reads(own).map(({ at, answer }) => ({ at, has: new Set(answer) }));
    latestFirst.sort((a, b) => b.at - a.at);
    const took = answers(own, "broadcast").map((one) => {
      // A request that the network has lost is not the nodes' fault: the time counts from the client's last try.
      const from = one.at + (level.loss > 0 ? one.waited - (one.waited % 1000) : 0);
      return Math.max(0, (latestFirst.find(({ has }) => !has.has(one.value))?.at ?? 0) - from);
    });
    took.sort((a, b) => a - b);
    return { medianSpread: took[took.length >> 1], longestSpread: took.at(-1) };
  };
};
