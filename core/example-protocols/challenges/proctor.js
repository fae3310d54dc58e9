// What all exams share. The page appends a call of this function to the visitor's code, with a level and the exam of one challenge.
// An exam plans requests, and states rules about their answers. It never looks into a node, so it judges any solution.
(level, exam) => {
  // The visitor's code may have declared the same names.
  const { client, always, eventually, nodes, console } = globalThis;
  // The time of the last reads. The nodes have five seconds to agree after the faults have ended.
  const late = level.lasts + 5000;
  const planned = [];
  let dice = 1;

  const claim = (when) => (name, complaint) =>
    when(name, () => {
      const said = complaint(globalThis.asked);
      if (said) console.log(said);
      return !said;
    });
  const text = (value) => {
    const whole = typeof value === "number" ? String(value) : (JSON.stringify(value) ?? "nothing");
    return whole.length > 70 ? `${whole.slice(0, 70)}…` : whole;
  };
  const roll = (below) => {
    dice = (dice * 48271) % 2147483647;
    return dice % below;
  };
  const plan = (at, node, name, value) => {
    planned.push({ at, node, name });
    client(at, node, name, value);
  };
  // Returns the exam's own requests, each with its time. In a run that is watched, the visitor can make others between them.
  const timed = (asked) => {
    const own = [];
    for (const one of asked) {
      const next = planned[own.length];
      if (next?.node === one.node && next.name === one.name) own.push(Object.assign(one, { at: next.at }));
    }
    return own;
  };
  const atEnd = claim(eventually);

  const figures = exam({
    level,
    nodes,
    text,
    roll,
    plan,
    anyNode: () => nodes[roll(nodes.length)],
    // Calls `each` with so many times that are spread over the faults.
    spread: (count, each) => {
      for (let i = 0; i < count; i++) each(50 + Math.floor((i * (level.lasts - 100)) / count), i);
    },
    late,
    timed,
    lastReads: (asked) => timed(asked).filter((one) => one.at === late),
    // In the order of their arrival, so that a complaint is about the first wrong answer.
    answers: (asked, name) =>
      asked.filter((one) => one.answered && one.name === name).sort((a, b) => a.ended - b.ended),
    // A rule is a function of `asked` that returns a complaint, or nothing. Judging it once at the end is much quicker.
    // In a run that is watched, it is judged after each answer, so that the run stops at the step that broke it.
    // A large cluster has too many requests for that.
    rule: claim(level.isWatched && nodes.length <= 5 ? always : eventually),
    atEnd,
  });
  planned.sort((a, b) => a.at - b.at);

  atEnd("every request is answered", (asked) => {
    const open = asked.filter((one) => !one.answered);
    if (open.length === 0) return;
    const { request, name, value, node } = open[0];
    const first = `${request}, ${name}${value === null ? "" : ` ${text(value)}`} at ${node}`;
    return `${open.length} of ${asked.length} requests never got an answer. The first is ${first}. Call answer(request, …) for each.`;
  });

  // A claim can speak only by breaking. So this last one always breaks: it tells the judge that all others held, and what was measured.
  if (!level.isWatched) atEnd("the exam is over", (asked) => JSON.stringify(figures?.(asked) ?? {}));
};
