// The picture of a saved report: leaders, outages and warnings on an even time axis. It has a ground of its own, so it
// suits any document.

import { escaped } from "../../escape.js";
import { count, cut } from "../../format.js";
import type { LogIncident, LogOutage, LogsReport } from "../../internal/extras.js";
import { allWarnings, outageTitle, timesOf, worstFirst } from "./answer.js";

const COLOURS = {
  ink: "#1d2025",
  soft: "#63666c",
  line: "#c9c6bd",
  leader: "#0069a6",
  outage: "#f7dd8c",
  warning: "#7d6200",
};
/** In pixels. There is no canvas to measure text with, so `letter` is a generous width of one. */
const SIZE = { width: 960, margin: 24, top: 92, lane: 48, row: 20, letter: 7.6 };
const RIGHT = SIZE.width - SIZE.margin;
const MAX_LISTED = 12;
const MAX_NAME_LENGTH = 28;

interface Layout {
  readonly left: number;
  readonly bottom: number;
  /** The last time that is drawn. */
  readonly end: number;
  x(at: number): number;
  y(server: string): number;
}

export function svgOf({ incident, servers, parts, part }: LogsReport): string {
  const { period, leaders, outages, summary } = incident;
  const lanes = [...new Set([...servers, ...leaders.map(({ server }) => server)])];
  const layout = layoutOf(incident, lanes);
  const listed = new Set(worstFirst(outages).slice(0, MAX_LISTED));
  const rows = outages.flatMap((outage, i) => (listed.has(outage) ? `${i + 1}. ${describe(outage)}` : []));
  const others = outages.length - listed.size + incident.outages_omitted;
  if (others > 0) rows.push(`… and ${count(others, "shorter outage")}`);
  const height = layout.bottom + 76 + rows.length * SIZE.row;
  const title = `Leaders and outages${parts.length > 1 ? ` of ${cut(parts[part]?.name ?? "", 60)}, one of ${parts.length} parts` : ""}`;
  const whyNoPeriod =
    parts.length > 0 ? "The lines have no time stamps, so only their order is shown." : "No Raft activity was found.";
  return `${[
    `<svg xmlns="http://www.w3.org/2000/svg" width="${SIZE.width}" height="${height}" viewBox="0 0 ${SIZE.width} ${height}" role="img"`,
    ` font-family="system-ui, sans-serif" font-size="12">`,
    `<title>${escaped(title)}</title><desc>${escaped(summary.map(({ sentence }) => sentence).join(" "))}</desc>`,
    box(0, 0, SIZE.width, height, "#ffffff"),
    text(SIZE.margin, 32, title, COLOURS.ink, 'font-size="17" font-weight="600"'),
    text(SIZE.margin, 52, period?.text ?? whyNoPeriod, COLOURS.soft),
    ...outages.flatMap((outage) => drawOutage(outage, layout)),
    ...drawNumbers(outages, listed, layout),
    ...lanes.flatMap((name) => [
      text(layout.left - 12, layout.y(name) + 4, shortName(name), COLOURS.ink, 'text-anchor="end" font-weight="600"'),
      box(layout.left, layout.y(name) - 0.5, RIGHT - layout.left, 1, COLOURS.line),
    ]),
    ...drawLeaders(incident, layout),
    ...drawWarnings(incident, layout),
    ...drawAxis(incident, layout),
    ...drawLegend(layout.bottom + 50),
    ...rows.map((row, i) => text(SIZE.margin, layout.bottom + 78 + i * SIZE.row, cut(row, 140))),
    "</svg>",
  ].join("\n")}\n`;
}

const shortName = (name: string) =>
  name.length > MAX_NAME_LENGTH ? cut(name, MAX_NAME_LENGTH / 2) + name.slice(-MAX_NAME_LENGTH / 2) : name;

function describe(outage: LogOutage): string {
  const { from, cause } = outage;
  const basis = cause.id === "unknown" ? "" : ` (cause ${cause.basis})`;
  return `${from.text}: ${outageTitle(outage)}${basis}`;
}

function layoutOf(incident: LogIncident, lanes: readonly string[]): Layout {
  const { period, leaders, outages } = incident;
  const moments = [
    ...leaders.map(({ time }) => time),
    ...outages.map(({ until }) => until),
    ...allWarnings(incident).map(({ to }) => to),
  ];
  const end = Math.max(1, period?.to.at ?? 0, ...moments.map(({ at }) => at));
  const left = Math.round(SIZE.margin + 12 + SIZE.letter * Math.max(2, ...lanes.map((name) => shortName(name).length)));
  return {
    left,
    end,
    bottom: SIZE.top + lanes.length * SIZE.lane,
    x: (at) => Math.round(left + (at / end) * (RIGHT - left)),
    y: (server) => SIZE.top + lanes.indexOf(server) * SIZE.lane + 24,
  };
}

function drawOutage({ earliest, from, until, scope, servers }: LogOutage, { x, y, bottom }: Layout): string[] {
  const rows =
    scope === "cluster"
      ? [{ top: SIZE.top, height: bottom - SIZE.top }]
      : servers.map((name) => ({ top: y(name) - 24, height: SIZE.lane }));
  return rows.flatMap(({ top, height }) => [
    ...(earliest ? [box(x(earliest.at), top, x(from.at) - x(earliest.at), height, COLOURS.outage, 0.25)] : []),
    box(x(from.at), top, Math.max(3, x(until.at) - x(from.at)), height, COLOURS.outage),
  ]);
}

/** Returns a function that takes the room for a label, and returns false if an earlier label has it. */
function room(): (from: number, to: number) => boolean {
  const taken: [number, number][] = [];
  return (from, to) => taken.every(([start, end]) => to < start || from > end) && taken.push([from, to]) > 0;
}

function drawNumbers(outages: readonly LogOutage[], listed: ReadonlySet<LogOutage>, { x }: Layout): string[] {
  const take = room();
  return [...listed].flatMap((outage) => {
    const middle = x((outage.from.at + outage.until.at) / 2) + 1;
    const number = `${outages.indexOf(outage) + 1}`;
    return take(middle - 8, middle + 8)
      ? text(middle, SIZE.top - 7, number, COLOURS.warning, 'text-anchor="middle" font-weight="700"')
      : [];
  });
}

/**
 * A bar ends at the next leader or outage, and is pale where that outage may have begun. If some are not listed, its
 * end is unknown.
 */
function drawLeaders(
  { leaders, outages, leaders_omitted, outages_omitted }: LogIncident,
  { x, y, end }: Layout,
): string[] {
  const rooms = new Map(leaders.map(({ server }) => [server, room()]));
  // A label stands after its dot, so of two close leaders the later one must get it.
  return [...leaders.entries()].reverse().flatMap(([i, { server, term, time }]) => {
    const outage = outages.find(
      ({ from, scope, servers }) => from.fact > time.fact && (scope === "cluster" || servers.includes(server)),
    );
    const bar = (until: number | undefined, opacity: number) => {
      const to = Math.min(leaders[i + 1]?.time.at ?? end, until ?? end);
      return box(x(time.at), y(server) - 4, Math.max(0, x(to) - x(time.at)), 8, COLOURS.leader, opacity);
    };
    const label = term === null ? "leads" : `term ${term}`;
    const width = label.length * SIZE.letter;
    const labelAt = Math.min(x(time.at) + 5, SIZE.width - width);
    return [
      ...(leaders_omitted + outages_omitted > 0
        ? []
        : [bar(outage?.from.at, 0.3), bar((outage?.earliest ?? outage?.from)?.at, 1)]),
      `<circle cx="${x(time.at)}" cy="${y(server)}" r="5.5" fill="${COLOURS.leader}"/>`,
      ...(rooms.get(server)?.(labelAt, labelAt + width) ? [text(labelAt, y(server) - 9, label, COLOURS.leader)] : []),
    ];
  });
}

const drawWarnings = (incident: LogIncident, { x, y }: Layout): string[] =>
  allWarnings(incident).map((warning) => {
    const from = x(warning.from.at);
    const to = x(warning.to.at);
    const at = y(warning.server) + 14;
    const shapes = box(from, at + 3, to - from, 1, COLOURS.warning) + triangle(from, at) + triangle(to, at);
    return `<g><title>${escaped(`${timesOf(warning)}: ${warning.sentence}`)}</title>${shapes}</g>`;
  });

/** Ticks stand at the times that the report names. */
function drawAxis({ period, outages, leaders }: LogIncident, { x, left, bottom }: Layout): string[] {
  const take = room();
  const moments = [
    ...worstFirst(outages).map(({ from }) => from),
    ...(period ? [period.from, period.to] : []),
    ...leaders.map(({ time }) => time),
  ];
  const ticks = moments.flatMap(({ at, text: label }) => {
    const half = (label.length * SIZE.letter) / 2;
    const middle = Math.round(Math.min(Math.max(x(at), half + 4), SIZE.width - half - 4));
    if (!take(middle - half, middle + half)) return [];
    return [
      box(x(at), bottom, 1, 5, COLOURS.soft),
      text(middle, bottom + 19, label, COLOURS.soft, 'text-anchor="middle"'),
    ];
  });
  return [box(left, bottom, RIGHT - left, 1, COLOURS.soft), ...ticks];
}

const drawLegend = (y: number): string[] => [
  box(24, y - 8, 18, 8, COLOURS.leader),
  text(48, y, "leader", COLOURS.soft),
  box(112, y - 11, 18, 14, COLOURS.outage),
  text(136, y, "no leader", COLOURS.soft),
  box(218, y - 11, 18, 14, COLOURS.outage, 0.25),
  text(242, y, "the outage began in this time", COLOURS.soft),
  triangle(450, y - 4),
  text(462, y, "warnings, from the first to the last", COLOURS.soft),
];

const text = (x: number, y: number, words: string, colour = COLOURS.ink, attributes = "") =>
  `<text x="${x}" y="${y}" fill="${colour}" ${attributes}>${escaped(words)}</text>`;

const box = (x: number, y: number, width: number, height: number, colour: string, opacity = 1) =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" fill="${colour}" opacity="${opacity}"/>`;

const triangle = (x: number, y: number) => `<path d="M${x} ${y - 4}l4.5 8h-9z" fill="${COLOURS.warning}"/>`;
