import type { Frame } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { changeMembers, countDifferent, membershipOf, toggled } from "../src/model/members.js";

const frame = (voters: number[], next: number[] | null = null, leader: number | null = 0) =>
  ({ leader, members: { voters, next } }) as unknown as Frame;

test("a server has its part from the members before and after a change", () => {
  const changing = frame([0, 1], [1, 2]);
  expect([0, 1, 2, 3].map((server) => membershipOf(changing, server))).toEqual([
    "leaving",
    "member",
    "joining",
    "spare",
  ]);
  expect(membershipOf(frame([0, 1]), 1)).toBe("member");
});

test("a change is asked of the leader, and of no server if none leads", () => {
  expect(changeMembers(frame([0, 1, 2]), [4, 3, 0], false)).toEqual([{ do: "members", node: 0, voters: [0, 3, 4] }]);
  expect(changeMembers(frame([0, 1, 2], null, null), [0], true)).toEqual([]);
  expect(toggled(frame([0, 1, 2]), 3)).toEqual([{ do: "members", node: 0, voters: [0, 1, 2, 3], single: true }]);
  expect(toggled(frame([0, 1, 2]), 1)).toEqual([{ do: "members", node: 0, voters: [0, 2], single: true }]);
});

test("servers that are in one list only are counted", () => {
  expect(countDifferent([0, 1, 2], [1, 2, 3, 4])).toBe(3);
  expect(countDifferent([0, 1], [1, 0])).toBe(0);
});
