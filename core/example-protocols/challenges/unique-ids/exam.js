// The exam of Unique ids. Requests come in bursts, so that the clock alone does not tell them apart.
({ spread, plan, anyNode, rule, atEnd, answers, text }) => {
  spread(15, (at) => {
    for (let i = 0; i < 6; i++) plan(at, anyNode(), "generate");
  });

  rule("an id is a number or a text", (asked) => {
    const wrong = answers(asked, "generate").find(
      ({ answer }) => typeof answer !== "string" && !Number.isFinite(answer),
    );
    return wrong && `${wrong.by} answered ${wrong.request} with ${text(wrong.answer)}.`;
  });

  rule("no id is given twice", (asked) => {
    const given = new Map();
    for (const one of answers(asked, "generate")) {
      const first = given.get(one.answer);
      if (first)
        return `${first.by} gave ${text(one.answer)} to ${first.request}, and ${one.by} gave it to ${one.request}.`;
      given.set(one.answer, one);
    }
  });

  atEnd("an id is not made from the name of its request", (asked) => {
    const all = answers(asked, "generate");
    const isBorrowed = ({ answer, request }) => String(answer).includes(request) || `r${answer}` === request;
    if (all.length < 20 || !all.every(isBorrowed)) return;
    return `Request ${all[0].request} got ${text(all[0].answer)}, and so on. These names differ only because there is one client.`;
  });
};
