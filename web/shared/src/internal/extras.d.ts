export * from "../../../pkg/internal/labs.js";
export { default } from "../../../pkg/internal/labs.js";
