export * from "splitbrain/labs";
export { default } from "splitbrain/labs";
