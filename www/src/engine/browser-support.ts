// Finds out whether this browser can run the engine.

export interface MissingFeature {
  readonly problem: string;
  readonly advice: string;
}

const NO_WEBASSEMBLY: MissingFeature = {
  problem: "The simulator needs WebAssembly, which is turned off in this browser.",
  advice:
    "Lockdown Mode, a strict security setting or a company policy can turn it off. Allow it for this site and reload, or use another browser.",
};

/** What the engine needs and this browser lacks; null if the engine can run. */
export const missingFeature: MissingFeature | null = typeof WebAssembly === "undefined" ? NO_WEBASSEMBLY : null;
