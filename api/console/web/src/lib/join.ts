/** Joins the parts of a row's second line, and leaves out the empty ones. */
export const join = (...parts: (string | 0 | false | undefined)[]): string => parts.filter(Boolean).join(' · ')
