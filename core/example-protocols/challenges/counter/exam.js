// The exam of Counter.
({ nodes, spread, plan, anyNode, roll, late, lastReads, rule, answers, text }) => {
  spread(20, (at, i) => {
    plan(at, anyNode(), "add", 1 + roll(9));
    if (i % 2 === 0) plan(at, anyNode(), "add", 1 + roll(9));
    plan(at + 40, anyNode(), "read");
  });
  for (const node of nodes) plan(late, node, "read");
  const sum = (asked, counts) =>
    asked.reduce((all, one) => (one.name === "add" && counts(one) ? all + one.value : all), 0);

  rule("no add counts twice", (asked) => {
    for (const { answer, by, ended } of answers(asked, "read")) {
      if (!Number.isInteger(answer) || answer < 0)
        return `${by} answered a read with ${text(answer)}, which is no count.`;
      const most = sum(asked, (add) => add.began < ended);
      if (answer <= most) continue;
      return `${by} read ${answer}, but all adds so far make only ${most}. A message can arrive twice, and a request can reach two nodes.`;
    }
  });

  rule("every node counts every add", (asked) => {
    for (const { answer, by, began } of answers(lastReads(asked), "read")) {
      const least = sum(asked, (add) => add.ended < began);
      if (answer < least) return `In the end ${by} read ${answer}, but the adds that were answered make ${least}.`;
    }
  });
};
