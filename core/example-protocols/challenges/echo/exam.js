// The exam of Echo.
({ spread, plan, anyNode, rule, answers, text }) => {
  const values = ["hello", 42, { deep: [1, { in: "here" }] }, "", [3, 1, 2], false, "héllo again", 0];
  spread(16, (at, i) => plan(at, anyNode(), "echo", values[i % values.length]));

  rule("the answer is the value that was asked", (asked) => {
    const wrong = answers(asked, "echo").find((one) => JSON.stringify(one.answer) !== JSON.stringify(one.value));
    return wrong && `${wrong.by} was asked to echo ${text(wrong.value)}, and answered ${text(wrong.answer)}.`;
  });
};
