// Finds out whether this browser can run the engine.

export interface MissingFeature {
  readonly problem: string;
  readonly advice: string;
}

const HEADER = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const TYPE_SECTION = [1, 4, 1, 0x60, 0, 0];
const FUNCTION_SECTION = [3, 2, 1, 0];
/** One function with a SIMD instruction: `i32.const 0`, `i8x16.splat`, `drop`. */
const CODE_SECTION = [10, 9, 1, 7, 0, 0x41, 0, 0xfd, 0x0f, 0x1a, 0x0b];

function findMissingFeature(): MissingFeature | null {
  if (typeof WebAssembly === "undefined")
    return {
      problem: "The simulator needs WebAssembly, which is turned off in this browser.",
      advice:
        "Lockdown Mode, a strict security setting or a company policy can turn it off. Allow it for this site and reload, or use another browser.",
    };
  if (!WebAssembly.validate(Uint8Array.of(...HEADER, ...TYPE_SECTION, ...FUNCTION_SECTION, ...CODE_SECTION)))
    return {
      problem: "The simulator needs WebAssembly SIMD, which this browser does not offer.",
      advice:
        "Update the browser. If it is up to date, the processor or virtual machine lacks these instructions, so use another device.",
    };
  return null;
}

/** What the engine needs and this browser lacks; null if the engine can run. */
export const missingFeature: MissingFeature | null = findMissingFeature();
