/** The length of a line by that of the whole zone: 2 lines of 44 or 36 characters, or 3 of 30. */
const widths: Record<number, number> = { 88: 44, 72: 36, 90: 30 }

/** Splits what a reader sent into lines, also when it sent nothing between them. */
export function splitLines(text: string): string[] {
  const lines = text.replaceAll(' ', '').split('\n').filter(Boolean)
  const [only = ''] = lines
  const width = lines.length === 1 && widths[only.length]
  return width ? Array.from({ length: only.length / width }, (_, i) => only.slice(i * width, (i + 1) * width)) : lines
}

/** Reports whether the last line seems to be there. The line of the name may be short, because readers drop its fillers. */
export const looksWhole = (lines: string[]) => lines.length > 2 || (lines.length === 2 && [36, 44].includes(lines[1]!.length))

/** Reports whether two readings may be of one document: they share a line, or one broke off within it. */
export const shareLine = (one: string[], other: string[]) => one.some((a) => other.some((b) => a.startsWith(b) || b.startsWith(a)))

/** Gives the holder's name as the lines have it, to say whose scan it is before the node has read it. */
export const readName = (lines: string[]) => (lines[2] ?? lines[0]?.slice(5, 44) ?? '').replace(/<+/g, ' ').trim()

/** Reports whether a reading is a single line, which no document has. */
export const isOneLine = (lines: string[]) => lines.length === 1 && lines[0]!.length <= 44

/** Puts a single line after those of an incomplete zone, because a slow reader delivers its lines one by one. */
export const continueLines = (before: string[], lines: string[]) =>
  looksWhole(before) || !isOneLine(lines) || shareLine(before, lines) ? lines : [...before, ...lines]

/** What only a zone has: the document's code with a filler, a row of fillers, the two dates around the sex, or a card's full first line. */
const marks = [/\b[ACIPV]<[A-Z]/, /\w<<[\w<]/, /\d{7}[MF<]\d{7}/, /\b[ACI][A-Z]{4}(?=\w*\d)\w{25}/]
const markedWord = new RegExp(`\\S*?(?:${marks.map((mark) => mark.source).join('|')})`, 'i')

/** Gives the position of the word with which a zone, or one of its lines, begins in a text, or -1. */
export const findZone = (text: string) => text.replaceAll('«', '<').search(markedWord)
