// The interpreter, with the calls that only our page and command use. It is the package's module under other types.

export * from "splitbrain/script";
export { default } from "splitbrain/script";
