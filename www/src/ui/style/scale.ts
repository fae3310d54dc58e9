// The sizes that style sheets may use, in pixels; test/scale.test.ts refuses others. Sheets write them as plain
// numbers, because a container query cannot read a custom property. A length that `calc` derives from a drawing's
// geometry is free.

export const TYPE_SIZES = [10, 11, 12, 13, 14, 16, 20, 26, 38];

/**
 * The sizes of margins, paddings and gaps. A larger spacing reserves room for an element, and has that element's size.
 */
export const SPACINGS = [0, 1, 2, 4, 6, 8, 12, 16, 24, 32];

/** The widths for a `max-width` query. A `min-width` is one more. Up to 820 the column is below the picture. */
export const BREAK_POINTS = [340, 370, 520, 620, 820, 1000, 1100];
