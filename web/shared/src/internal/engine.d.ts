export * from "splitbrain";
export { default } from "splitbrain";
