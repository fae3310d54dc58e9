/**
 * Whether an error means that a WebAssembly module trapped or ran out of stack. Browsers use different names for that.
 */
export const isTrap = (error: unknown): boolean =>
  error instanceof Error && ["RuntimeError", "RangeError", "InternalError"].includes(error.name);
