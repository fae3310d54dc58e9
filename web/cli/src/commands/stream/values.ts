// What a program may emit and return, by the rules of web/script/src/program.rs.

import { fieldOfTextValue } from "./pairs.js";

export const TEXTS = "a text, a finite number, true or false (JSON.stringify makes a text of anything else)";
export const VALUES = "a text, a finite number, true, false, or a list or a plain object of such";

/** Returns the text of a key or of a reduce's result; undefined if the value is not one of `TEXTS`. */
export function asText(value: unknown): string | undefined {
  if (typeof value === "string") return value;
  const isAllowed = Number.isFinite(value) || typeof value === "boolean" || typeof value === "bigint";
  return isAllowed ? String(value) : undefined;
}

/** Returns the field for a value of a pair; undefined if the value is not one of `VALUES`. `plain` is the program's `Object.prototype`. */
export function asField(value: unknown, plain: object): string | undefined {
  if (typeof value === "string") return fieldOfTextValue(value);
  if (typeof value !== "object" || value === null) return typeof value === "bigint" ? undefined : asText(value);
  // A function that sees each part makes `JSON.stringify` several times slower, and most values have only one level.
  if (isFlat(value, plain)) return JSON.stringify(value);
  let isWhole = true;
  const json = JSON.stringify(value, (_, part: unknown) => {
    isWhole &&= isScalar(part) || isContainer(part, plain);
    return part;
  });
  return isWhole ? json : undefined;
}

const isScalar = (part: unknown): boolean =>
  Number.isFinite(part) || typeof part === "string" || typeof part === "boolean" || part === null;

function isContainer(part: unknown, plain: object): boolean {
  if (typeof part !== "object" || part === null) return false;
  const prototype: unknown = Object.getPrototypeOf(part);
  return Array.isArray(part) || prototype === plain || prototype === null;
}

function isFlat(value: object, plain: object): boolean {
  if (!isContainer(value, plain) || "toJSON" in value) return false;
  for (const part of Array.isArray(value) ? value : Object.values(value)) if (!isScalar(part)) return false;
  return true;
}

/** Says in a few words what a value is that `asText` has refused. */
export function describeText(value: unknown): string {
  if (typeof value === "number") return Number.isNaN(value) ? "NaN" : "an infinite number";
  if (value === undefined || value === null) return String(value);
  if (typeof value !== "object") return `a ${typeof value}`;
  return Array.isArray(value) ? "an array" : "an object";
}

/** Says in a few words what a value is that `asField` has refused. */
export function describeValue(value: unknown): string {
  if (typeof value === "bigint") return "a bigint, of which String(value) makes a text";
  return typeof value === "object" && value !== null ? "an object that is not plain data" : describeText(value);
}
