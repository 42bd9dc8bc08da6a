/** A key as the browser reports it: the character that it gave, and its place on the keyboard. */
export type Stroke = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'timeStamp'>

/** Reports whether a key ends a line. Readers send Enter or Tab there, or nothing. */
export const endsLine = ({ key }: Stroke) => key === 'Enter' || key === 'Tab'

/** Gives the strokes for text that came without keys. Their places on the keyboard are unknown. */
export const spellText = (text: string, timeStamp: number): Stroke[] =>
  [...text].map((c) => ({ key: /[\r\n\t]/.test(c) ? 'Enter' : c, code: '', shiftKey: false, timeStamp }))

/** The places where an AZERTY keyboard has another character of a zone than a QWERTY one. A comma is in no zone. */
const azerty: Record<string, string> = { KeyQ: 'A', KeyA: 'Q', KeyW: 'Z', KeyZ: 'W', Semicolon: 'M', KeyM: ',', IntlBackslash: '<' }

function readQwerty({ key, code, shiftKey }: Stroke): string {
  if (code === 'Comma' && shiftKey) return '<'
  return (shiftKey ? /^Key(.)$/ : /^(?:Key|Digit)(.)$/).exec(code)?.[1] ?? key
}

function readAzerty({ key, code, shiftKey }: Stroke): string {
  return azerty[code] ?? (shiftKey ? /^(?:Key|Digit)(.)$/ : /^Key(.)$/).exec(code)?.[1] ?? key
}

/** Counts the characters that no machine-readable zone has. */
export const countForeign = (text: string) => text.replace(/[A-Z0-9<«\s]/g, '').length

/**
 * Gives the text that a reader meant, in capitals. A reader presses the keys of the keyboard that it is set to, and a device
 * set to another one turns them into other characters. The reading with the fewest impossible characters wins, and among
 * equals the one that the device gave.
 */
export function decodeStrokes(strokes: Stroke[]): string {
  return [({ key }: Stroke) => key, readQwerty, readAzerty]
    .map((read) => strokes.map((stroke) => (endsLine(stroke) ? '\n' : read(stroke))).join('').toUpperCase())
    .reduce((best, text) => (countForeign(text) < countForeign(best) ? text : best))
}
