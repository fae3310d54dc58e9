/** Where the browser keeps the progress through the lessons. */
export const LESSONS_KEY = "splitbrain.course";
