/** The most characters that a correction adds, drops or replaces. Two allow for swapped neighbours. */
const maxEdits = 2

function isWithinEdits(a: string, b: string, edits: number): boolean {
  if (!a || !b) return a.length + b.length <= edits
  const [restA, restB] = [a.slice(1), b.slice(1)]
  if (a[0] === b[0]) return isWithinEdits(restA, restB, edits)
  if (!edits) return false
  return isWithinEdits(restA, restB, edits - 1) || isWithinEdits(restA, b, edits - 1) || isWithinEdits(a, restB, edits - 1)
}

/** Reports whether a text only completes an earlier one, or mends a typo in it. */
export function isCorrection(before: string, after: string): boolean {
  const [was, now] = [before.trim().toUpperCase(), after.trim().toUpperCase()]
  return now.includes(was) || isWithinEdits(was, now, maxEdits)
}
