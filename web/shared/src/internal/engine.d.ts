export * from "../../../pkg/internal/splitbrain.js";
export { default } from "../../../pkg/internal/splitbrain.js";
