// The extras, with the calls that only our page and command use. It is the package's module under other types.

export * from "splitbrain/labs";
export { default } from "splitbrain/labs";
