export { drawStops as drawWay, stopsStyle as wayStyle } from "../service/stops.js";
