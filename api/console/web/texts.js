// Makes modules of the tables that the console shares with the Go code: src/shared/labels.fr.ts from labels.tsv, and so on.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

const from = join(import.meta.dirname, '../../../internal/texts/console')
const to = join(import.meta.dirname, 'src/shared')

mkdirSync(to, { recursive: true })
for (const file of readdirSync(from)) {
  const [columns, ...rows] = readFileSync(join(from, file), 'utf8').trimEnd().split('\n').map((line) => line.split('\t'))
  for (const lang of columns.slice(1)) {
    const words = Object.fromEntries(rows.map((row) => [row[0], row[columns.indexOf(lang)]]))
    writeFileSync(join(to, `${basename(file, '.tsv')}.${lang}.ts`), `export default ${JSON.stringify(words, null, 2)}\n`)
  }
}
