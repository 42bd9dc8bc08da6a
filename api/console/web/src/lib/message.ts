// Formats the part of ICU MessageFormat that the catalogues use: {name}, {n, number} and {n, plural, …} with #.
// The whole format would take a tenth of the officer's bundle. A test compares every text with intl-messageformat.

type Values = Record<string, string | number>

/** Splits a text at its outermost braces. What stood inside them is at the odd places. */
function splitAtBraces(text: string): string[] {
  const parts = ['']
  let depth = 0
  for (const character of text) {
    if (character === '}') depth--
    if (depth === 0 && '{}'.includes(character)) parts.push('')
    else parts[parts.length - 1] += character
    if (character === '{') depth++
  }
  return parts
}

function choosePlural(forms: string, count: number, lang: string): string {
  const parts = splitAtBraces(forms)
  const findForm = (selector: string) => parts.find((_, i) => i % 2 && parts[i - 1]?.trim() === selector)
  return findForm(`=${count}`) ?? findForm(new Intl.PluralRules(lang).select(count)) ?? findForm('other') ?? ''
}

function formatArgument(argument: string, values: Values, lang: string): string {
  const [name = '', type, ...forms] = argument.split(',')
  const value = values[name]
  if (!type) return String(value ?? '')
  const count = Number(value)
  const number = count.toLocaleString(lang)
  return forms.length ? formatMessage(choosePlural(forms.join(), count, lang), values, lang, number) : number
}

/** Fills values into a text. Inside a plural form, `number` takes the place of #. */
export function formatMessage(text: string, values: Values, lang: string, number = '#'): string {
  return splitAtBraces(text).map((part, i) => (i % 2 ? formatArgument(part, values, lang) : part.replaceAll('#', number))).join('')
}
