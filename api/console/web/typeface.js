// Cuts the console's typeface out of Inter, as src/shared/inter.woff2. Any other script, such as Arabic, is set in the device's own.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import subsetFont from 'subset-font'

const listRange = (first, last) => String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, i) => first + i))

const letters = [
  listRange(0x20, 0x7e),
  // Latin-1 and Latin Extended-A, for French, Portuguese and the names on European papers.
  listRange(0xa0, 0x17f),
  // The alphabets of Wolof, Pulaar, Serer, Manding, Hausa, Akan, Ewe, Yoruba and Igbo, and their tone marks.
  'ƁɓƇƈƊɗƉɖƎǝƏəƐɛƑƒƔɣƖɩƘƙƝɲƆɔƤƥƬƭƱʊƲʋƳƴƷʒǸǹḾḿṄṅṢṣẸẹẼẽỊịỌọỤụʼ\u0300\u0301\u0302\u0303\u0304\u0308\u030c\u0323',
  '\u202f‑–—‘’“”•…‹›€№←→−≈≤≥',
].join('')

const whole = readFileSync(new URL(import.meta.resolve('inter-ui/variable/InterVariable.woff2')))
const cut = await subsetFont(whole, letters, {
  targetFormat: 'woff2',
  variationAxes: { opsz: 14, wght: { min: 400, max: 700 } },
  // Without Inter's contextual alternates, which would show the x of a number such as 12x34 as a sign.
  keepFeatures: ['ccmp', 'kern', 'mark', 'mkmk', 'tnum'],
})
writeFileSync(join(import.meta.dirname, 'src/shared/inter.woff2'), cut)
