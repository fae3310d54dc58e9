export * from "splitbrain/script";
export { default } from "splitbrain/script";
