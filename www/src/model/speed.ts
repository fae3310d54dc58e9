// The speeds at which virtual time can pass, from a thousandth of real time to ten times as fast.

const SPEED_LEVELS: readonly (readonly [number, string])[] = [
  [1 / 1000, "1/1000"],
  [1 / 500, "1/500"],
  [1 / 200, "1/200"],
  [1 / 100, "1/100"],
  [1 / 50, "1/50"],
  [1 / 20, "1/20"],
  [1 / 10, "1/10"],
  [1 / 5, "1/5"],
  [1 / 2, "1/2"],
  [1, "1×"],
  [2, "2×"],
  [5, "5×"],
  [10, "10×"],
];

export const SLOWEST = 0;
export const FASTEST = SPEED_LEVELS.length - 1;
/** 1/20 of real time: a message travels for about a quarter of a second, and a heartbeat follows every two seconds. */
export const DEFAULT_SPEED_LEVEL = 5;

/** Returns the speed and the label at position `n` of the speed slider. `n` is clamped to the slider's range. */
const speedLevel = (n: number) =>
  SPEED_LEVELS[Math.min(FASTEST, Math.max(SLOWEST, Math.round(n)))] as (typeof SPEED_LEVELS)[number];

/** Returns the virtual seconds for each real second at position `n` of the speed slider. */
export const speedOf = (n: number): number => speedLevel(n)[0];
/** Returns the label, such as `1/20` or `2×`, of position `n` of the speed slider. */
export const speedLabel = (n: number): string => speedLevel(n)[1];

/** Returns the slider position that is nearest to `speed`, in virtual seconds for each real second. */
export const nearestSpeedLevel = (speed: number): number => {
  const far = (n: number) => Math.abs(Math.log(speedOf(n) / speed));
  return SPEED_LEVELS.reduce((best, _, n) => (far(n) < far(best) ? n : best), 0);
};

/**
 * An animation frame counts as at most this much real time, so that a tab that was in the background does not jump
 * ahead.
 */
export const MAX_FRAME_MS = 100;

/** Slow motion skips an animation frame that comes sooner than this. That leaves 30 to 38 a second on usual screens. */
export const MIN_FRAME_MS = 26;

/**
 * Returns the virtual microseconds that pass in `realMs` real milliseconds at slider position `n`. `realMs` is capped
 * at `MAX_FRAME_MS`.
 */
export const virtualFor = (realMs: number, n: number): number =>
  Math.round(Math.min(Math.max(realMs, 0), MAX_FRAME_MS) * 1000 * speedOf(n));
