// The exam of A log. Every value is sent once, so a value names its entry.
({ nodes, spread, plan, anyNode, roll, late, lastReads, rule, answers, text }) => {
  const keys = ["a", "b", "c"];
  spread(15, (at, i) => {
    const key = keys[i % keys.length];
    for (const value of [100 + 2 * i, 101 + 2 * i]) plan(at, anyNode(), "send", { key, value });
    plan(at + 30, anyNode(), "poll", { key, from: roll(1 + (i >> 1)) });
    plan(at + 50, anyNode(), "commit", { key, offset: roll(2 + (i >> 1)) });
    plan(at + 140, anyNode(), "committed", { key });
  });
  for (const node of nodes) for (const key of keys) plan(late, node, "poll", { key, from: 0 });

  const isOffset = (offset) => Number.isInteger(offset) && offset >= 0;
  const isEntries = (list) => Array.isArray(list) && list.every((entry) => Array.isArray(entry) && isOffset(entry[0]));
  const polls = (asked) => answers(asked, "poll").filter((one) => isEntries(one.answer));
  const polled = ({ by, value, answer }) =>
    `${by} answered a poll of "${value.key}" from ${value.from} with ${text(answer)}`;
  // Every entry that an answer has told of.
  const entries = (asked) => [
    ...answers(asked, "send").map(({ by, value, answer }) => ({
      by,
      key: value.key,
      offset: answer,
      value: value.value,
    })),
    ...polls(asked).flatMap(({ by, value: { key }, answer }) =>
      answer.map(([offset, value]) => ({ by, key, offset, value })),
    ),
  ];

  rule("a send gets an offset, and a poll gets entries that were sent", (asked) => {
    const send = answers(asked, "send").find((one) => !isOffset(one.answer));
    if (send) return `${send.by} answered a send with ${text(send.answer)}, which is no whole number from 0 on.`;
    const sends = new Map(asked.filter((one) => one.name === "send").map((one) => [one.value?.value, one]));
    for (const poll of answers(asked, "poll")) {
      if (!isEntries(poll.answer)) return `${polled(poll)}, which is no list of [offset, value].`;
      const wasSent = (send) => send?.value.key === poll.value.key && send.began < poll.ended;
      const strange = poll.answer.find(([, value]) => !wasSent(sends.get(value)));
      if (strange) return `${polled(poll)}, but ${text(strange[1])} was not sent to this log.`;
    }
  });

  rule("an offset has one value, and a value has one offset", (asked) => {
    const [atOffset, withValue] = [new Map(), new Map()];
    for (const entry of entries(asked)) {
      const { by, key, offset, value } = entry;
      const [rival, twin] = [atOffset.get(`${key} ${offset}`) ?? entry, withValue.get(value) ?? entry];
      if (rival.value !== value)
        return `At offset ${offset} of "${key}", ${rival.by} told of ${rival.value} and ${by} of ${value}.`;
      if (twin.offset !== offset) {
        return `${value} stands in "${key}" at offset ${twin.offset} and at offset ${offset}. A request can arrive twice.`;
      }
      atOffset.set(`${key} ${offset}`, entry);
      withValue.set(value, entry);
    }
  });

  rule("a later send gets a higher offset", (asked) => {
    const sends = answers(asked, "send");
    for (const { value, answer, began } of sends) {
      const earlier = sends.find((one) => one.value.key === value.key && one.ended < began && one.answer > answer);
      if (!earlier) continue;
      return `${earlier.value.value} had got offset ${earlier.answer} of "${value.key}". Then ${value.value} was sent, and got ${answer}.`;
    }
  });

  rule("a poll begins at its offset, is in order and skips nothing", (asked) => {
    const sends = answers(asked, "send");
    for (const poll of polls(asked)) {
      const { key, from } = poll.value;
      const offsets = poll.answer.map(([offset]) => offset);
      if (offsets[0] < from) return `${polled(poll)}, which begins too early.`;
      if (offsets.some((offset, i) => offset <= offsets[i - 1])) return `${polled(poll)}, whose offsets do not rise.`;
      const isWithin = ({ value, answer }) => value.key === key && answer >= from && answer < offsets.at(-1);
      const skipped = sends.find((send) => isWithin(send) && !offsets.includes(send.answer));
      if (skipped) return `${polled(poll)}, which skips ${skipped.value.value} at offset ${skipped.answer}.`;
    }
  });

  rule("no entry is lost", (asked) => {
    const sends = answers(asked, "send");
    for (const poll of polls(lastReads(asked))) {
      const isDue = ({ value, answer, ended }) =>
        value.key === poll.value.key && answer >= poll.value.from && ended < poll.began;
      const lost = sends.find((send) => isDue(send) && !poll.answer.some(([offset]) => offset === send.answer));
      if (lost) return `In the end ${polled(poll)}, which lacks ${lost.value.value} at offset ${lost.answer}.`;
    }
  });

  rule("committed tells the highest offset that was committed", (asked) => {
    for (const { by, value, answer, began, ended } of answers(asked, "committed")) {
      const commits = asked.filter((one) => one.name === "commit" && one.value.key === value.key && one.began < ended);
      const said = `${by} answered that "${value.key}" is committed up to ${text(answer)}`;
      if (answer !== null && !commits.some((one) => one.value.offset === answer))
        return `${said}, but no commit had this offset.`;
      const higher = commits.find((one) => one.ended < began && one.value.offset > (answer ?? -1));
      if (higher) return `${said}, but ${higher.by} had answered a commit of ${higher.value.offset} before.`;
    }
  });
};
