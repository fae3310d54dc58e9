import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

test("a new run can have versions in place of sessions: a put names one, and a lock has one holder", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  const { page } = lab;
  await page.getByRole("textbox", { name: "Operation" }).waitFor();
  await lab.shortcut("n");
  const dialog = page.getByRole("dialog", { name: "New run" });
  await dialog.getByText("More settings").click();
  await dialog.getByRole("combobox", { name: "Key/value service" }).selectOption("versions");
  await dialog.getByRole("button", { name: "Start" }).click();
  await lab.button("Example: put x 1 at 0").waitFor();
  await lab.fast();
  const expectReply = async (client: string, typed: string, reply: RegExp) => {
    await lab.send(client, typed);
    await lab.transcript.getByRole("button", { name: reply }).first().waitFor();
  };
  await expectReply("C1", "put x 1 at 0", /put x 1 at 0 ok/);
  await expectReply("C1", "put x 2 at 0", /put x 2 at 0 another version \(ErrVersion\)/);
  await expectReply("C1", "get x", /get x 1 \(version 1\)/);
  // An operation of the other service is answered with those of this one.
  await lab.send("C1", "append x 1");
  await page.getByText("“append” needs a service with sessions").waitFor();

  await expectReply("C1", "lock l", /put l n\d+ at 0 ok/);
  await page.getByText("C1 has it").waitFor();
  await expectReply("C2", "lock l", /get l n\d+ \(version 1\)/);
  await page.getByText("C2 waits until it is free").waitFor();
  await expectReply("C1", "unlock l", /put l .* at 1 ok/);
  await until(
    () => page.getByText("C2 has it").count(),
    (n) => n === 1,
    "the other client gets the lock",
  );
  expect(await page.getByRole("button", { name: /propert(y|ies) violated/ }).count()).toBe(0);
  await lab.pause();
  await lab.show("History");
  await page.getByRole("region", { name: "Verdict" }).getByText("Linearizable.").waitFor();
});
