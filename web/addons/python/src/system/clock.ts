// The clock, which is the same in every process. The time zone is UTC.

export const START = "2026-01-01";
/** Each reading advances the clock, so that `sleep` ends and no measured time is zero. */
const TICK_MS = 1;
const DAY_MS = 86_400_000;
const CLOCK_REALTIME = 0;

export interface Calendar {
  /** The milliseconds by which the date is later than usual. They do not change a measured time. */
  readonly dateOffset?: number | undefined;
  /** Called when the process asks for the date. */
  onDate(): void;
}

/** Returns the imports for time. */
export function clockCalls(memory: WebAssembly.Memory, { dateOffset = 0, onDate }: Calendar): object {
  let now = Date.parse(START);

  const read = () => {
    now += TICK_MS;
    return now;
  };
  const readDate = () => {
    onDate();
    return read() + dateOffset;
  };
  const view = () => new DataView(memory.buffer);
  /** The integers of C's `struct tm`. */
  const fields = (tm: number) => new Int32Array(memory.buffer, tm, 10);

  function toFields(seconds: bigint, tm: number): void {
    const date = new Date(Number(seconds) * 1000);
    const year = date.getUTCFullYear();
    const startOfYear = new Date(0).setUTCFullYear(year);
    const dayOfYear = Math.floor((date.getTime() - startOfYear) / DAY_MS);

    const time = [date.getUTCSeconds(), date.getUTCMinutes(), date.getUTCHours()];
    const day = [date.getUTCDate(), date.getUTCMonth(), year - 1900, date.getUTCDay(), dayOfYear];
    // The last two fields say that there is no daylight saving time, and no offset from UTC.
    fields(tm).set([...time, ...day, 0, 0]);
  }

  function toSeconds(tm: number): bigint {
    const [second, minute, hour = 0, day, month, year = 0] = fields(tm);
    const startOfDay = new Date(0).setUTCFullYear(year + 1900, month, day);
    const ms = new Date(startOfDay).setUTCHours(hour, minute, second);
    if (Number.isNaN(ms)) return -1n;

    // C's `mktime` also brings the fields into their ranges.
    const seconds = BigInt(ms / 1000);
    toFields(seconds, tm);
    return seconds;
  }

  return {
    clock_time_get(clock: number, _: bigint, result: number) {
      const ms = clock === CLOCK_REALTIME ? readDate() : read();
      view().setBigInt64(result, BigInt(ms) * 1_000_000n, true);
      return 0;
    },
    clock_res_get(_: number, result: number) {
      view().setBigInt64(result, BigInt(TICK_MS * 1_000_000), true);
      return 0;
    },
    emscripten_get_now: read,
    emscripten_date_now: readDate,
    _gmtime_js: toFields,
    _localtime_js: toFields,
    _mktime_js: toSeconds,
    _timegm_js: toSeconds,
    _tzset_js(_offset: number, _daylight: number, ...names: number[]) {
      for (const name of names) new TextEncoder().encodeInto("UTC\0", new Uint8Array(memory.buffer, name));
    },
  };
}
