import { describe, expect, test } from "vitest";
import { distance, nearestIn } from "../src/model/geometry/geometry.js";
import { PILL_HEIGHT, spread, type Wanted } from "../src/model/geometry/pills.js";
import { labelOf, protocolLayout } from "../src/model/geometry/protocol.js";

const STAGES = [
  [920, 590],
  [1280, 530],
  [390, 409],
  [420, 230],
] as const;

describe.each(STAGES)("a protocol's stage of %i × %i", (width, height) => {
  test("has room for 1 to 25 nodes, apart from each other and from the client, with their labels", () => {
    for (let count = 1; count <= 25; count++) {
      const layout = protocolLayout(width, height, count);
      const card = layout.cards.get(count);
      const places = [...layout.at].filter(([id]) => id < count).map(([, place]) => place);
      expect(places).toHaveLength(count);
      places.forEach((place, id) => {
        const where = `node ${id} of ${count}`;
        const edges = [place.x, place.y, layout.width - place.x, layout.height - place.y];
        expect(Math.min(...edges), where).toBeGreaterThan(layout.timerR);
        expect(card && distance(place, nearestIn(card, place)), where).toBeGreaterThan(layout.timerR);
        for (const other of places.slice(id + 1))
          expect(distance(place, other), where).toBeGreaterThan(2 * layout.nodeR);
        const label = labelOf(layout, id);
        expect(Math.min(label.from, layout.width - label.to, label.y, layout.height - label.y), where).toBeGreaterThan(
          0,
        );
        if (count <= 5) expect(label.to - label.from, where).toBeGreaterThan(60);
      });
    }
  });
});

describe("pills", () => {
  const room = { width: 400, height: 300 };
  const pill = (x: number, y: number): Wanted => ({ at: { x, y }, width: 80, height: PILL_HEIGHT, first: 1 });

  test("on one pose step aside, until there is no room", () => {
    const places = spread(Array(6).fill(pill(200, 150)), room, []);
    expect(places.map((place) => place?.y)).toEqual([150, 172, 128, 194, 106, undefined]);
  });

  test("cover a label only if they have no other place", () => {
    const label = { at: { x: 200, y: 150 }, width: 120, height: 12 };
    const places = spread(Array(5).fill(pill(200, 150)), room, [], [label]);
    expect(places.map((place) => place?.y)).toEqual([172, 128, 194, 106, 150]);
  });

  test("stay on the stage, and off the name of a node", () => {
    const name = { at: { x: 200, y: 150 }, width: 50, height: 20 };
    expect(spread([pill(395, 50), pill(210, 150)], room, [name])).toEqual([
      { x: 358, y: 50 },
      { x: 210, y: 172 },
    ]);
  });
});
