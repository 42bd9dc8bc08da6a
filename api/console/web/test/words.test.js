// What can be told without a browser: words and size.
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { IntlMessageFormat } from 'intl-messageformat'
import { catalogues, en, fr, importSource, pt } from './catalogue.js'

const web = resolve(import.meta.dirname, '..')
const root = resolve(web, '../../..')

test('every text is there in three languages, with the same values to fill in', () => {
  const values = (s) => [...new Set([...s.matchAll(/\{(\w+)/g)].map((m) => m[1]).filter((v) => !/^[A-ZÀ-Ý]/.test(v)))].sort()
  for (const [fr, ...others] of catalogues) {
    for (const other of others) {
      assert.deepEqual(Object.keys(other), Object.keys(fr))
      for (const key in fr) {
        assert.ok(other[key].trim(), key)
        assert.deepEqual(values(other[key]), values(fr[key]), key)
      }
    }
  }
  assert.equal(Object.keys(fr).length, catalogues.reduce((sum, [fr]) => sum + Object.keys(fr).length, 0), 'two parts use the same key')
})

test('every text is filled in as intl-messageformat would do it', async () => {
  const { formatMessage } = await importSource(join(web, 'src/lib/message.ts'))
  for (const [lang, words] of Object.entries({ fr, en, pt })) {
    for (const [key, text] of Object.entries(words).filter(([, text]) => text.includes('{'))) {
      const reference = new IntlMessageFormat(text, lang)
      const names = [...text.matchAll(/\{(\w+)/g)].map((m) => m[1])
      for (const count of [0, 1, 1.5, 2, 12_345, 1_000_000]) {
        const chooseValue = (name, i) => (count === 2 && !text.includes(`{${name},`) ? '{n} # $&' : count + i)
        const values = Object.fromEntries(names.map((name, i) => [name, chooseValue(name, i)]))
        assert.equal(formatMessage(text, values, lang), reference.format(values), `${lang} ${key} ${count}`)
      }
    }
  }
})

test('no text states an identity, a share or a clearance', () => {
  for (const all of catalogues.flat()) {
    for (const [key, text] of Object.entries(all)) assert.doesNotMatch(text, /%|\bmatch(es)?\b|correspondances?\b|\b(is|was) identified/i, key)
  }
})

/** Lists the texts of the Go code's tables as [language, key, text]. */
async function readSharedTexts() {
  const folder = join(root, 'internal/texts')
  const texts = []
  for (const file of (await readdir(folder, { recursive: true })).filter((name) => name.endsWith('.tsv'))) {
    const [languages, ...rows] = (await readFile(join(folder, file), 'utf8')).trimEnd().split('\n').map((line) => line.split('\t'))
    // A text that is its own key is a sentence of the API, which speaks as the command line does.
    for (const row of rows) texts.push(...row.map((text, i) => [languages[i], `${file} ${row[0]}`, text === row[0] ? '' : text]))
  }
  return texts
}

/** Returns the words that the glossary refuses, by language. */
async function readRivals() {
  const glossary = await readFile(join(root, 'docs/reference/glossary.md'), 'utf8')
  const rows = glossary.split('| never (')[1].split('\n\n')[0].split('\n').slice(2).map((row) => row.split('|')[4].split(';'))
  const listWords = (i) => rows.flatMap((cells) => cells[i]?.split(',') ?? []).map((word) => word.trim()).filter(Boolean)
  return { en: listWords(0), fr: listWords(1), pt: listWords(2) }
}

/** Takes from a text what is not read as words: commands, the names of settings and files, and the values to fill in. */
const stripCode = (text) => text.replace(/vigie[ -][a-z][\w %-]*|\w+(?:[._]\w+)+|\{\w+[,}]|--[\w-]+/g, ' ').replaceAll("'", '’')

test('no text has a rival of the glossary’s words', async () => {
  const rivals = await readRivals()
  assert.ok(rivals.en.includes('node') && rivals.fr.includes('nœud') && rivals.pt.includes('nó'))
  const namesOfCommands = /^(node|nœud|nó|cluster|home|batch|lot|lote|alert|alerte|alerta)$/
  const pronouns = /^(he|him|his|she|her|é ele|é ela)$/
  const ownTexts = Object.entries({ fr, en, pt }).flatMap(([lang, words]) => Object.entries(words).map((pair) => [lang, ...pair]))
  // Stored entries and stops are served with these sentences, which must read as in the last release.
  const released = /referral_rule\.face|settle\.(birth|photo)_of_listed/
  const allTexts = [...ownTexts, ...await readSharedTexts()].filter(([, key]) => !released.test(key))
  const found = []
  for (const [lang, words] of Object.entries(rivals)) {
    const { default: tour } = await importSource(join(web, `demo/words/${lang}.ts`))
    allTexts.push(...Object.entries(tour).map(([key, text]) => [lang, `demo ${key}`, text]))
    const texts = allTexts.filter(([of]) => of === lang).map(([, key, text]) => [key, stripCode(text)])
    for (const word of words) {
      const pattern = new RegExp(`(?<!\\p{L})${word}(s|es)?(?!\\p{L})`, 'iu')
      // The tour tells of certain men and women.
      const isAllowed = (key) =>
        (key.startsWith('cli.tsv') && namesOfCommands.test(word)) || (key.startsWith('demo') && pronouns.test(word))
      found.push(...texts.filter(([key, text]) => pattern.test(text) && !isAllowed(key)).map(([key]) => `${lang} ${key}: ${word}`))
    }
  }
  assert.deepEqual(found, [])
})

test('whatever the matcher can say has words here', async () => {
  const codes = []
  for (const dir of ['matcher', 'matcher/score']) {
    for (const file of await readdir(join(root, dir))) {
      if (!file.endsWith('.go') || file.endsWith('_test.go')) continue
      const text = await readFile(join(root, dir, file), 'utf8')
      codes.push(...[...text.matchAll(/^\s*(Code|Cue)\w+\s+= "(\w+)"/gm)].map((m) => m.slice(1)))
    }
  }
  assert.ok(codes.length > 35, `${codes.length} codes found`)
  // Not shown to the first line, which would learn nothing by it.
  const silent = ['nationality_follows_name']
  const missing = codes.filter(([kind, code]) => !silent.includes(code) && !(`evidence.${code}` in fr || `adjust.${code}` in fr || (kind === 'Cue' && `cue.${code}` in fr)))
  assert.deepEqual(missing, [])
})

test('whatever can stand in the log has words here', async () => {
  const found = []
  let id
  for (const line of (await readFile(join(root, 'api/openapi.yaml'), 'utf8')).split('\n')) {
    id = /^ {6}operationId: (\w+)$/.exec(line)?.[1] ?? id
    if (/^ {6}x-audit: (?!none)/.test(line)) found.push(id)
  }
  assert.ok(found.length > 75, `${found.length} operations found`)
  assert.deepEqual(found.filter((id) => !(`operation.${id}` in fr)), [])
})

test('the reasons that Vigie stores by itself are translated as its code writes them', async () => {
  const files = globSync('{api/internal,cluster,cmd,node}/**/*.go', { cwd: root }).filter((file) => !file.endsWith('_test.go'))
  const code = files.map((file) => readFileSync(join(root, file), 'utf8')).join()
  const table = await readFile(join(root, 'internal/texts/console/noted.tsv'), 'utf8')
  const parts = table.trimEnd().split('\n').slice(1).flatMap((row) => row.split('\t')[0].split(/\{\w+\}/))
  assert.deepEqual(parts.filter((part) => !code.includes(part)), [])
})

test('the sign-in is painted within 2 s at 400 kbit/s and 400 ms', async () => {
  const pages = join(root, 'api/console/pages/app')
  const html = await readFile(join(pages, 'index.html'), 'utf8')
  const sizes = await Promise.all([...html.matchAll(/assets\/([^"]+\.(?:js|css))/g)].map(async ([, file]) => [file, gzipSync(await readFile(join(pages, 'assets', file))).length]))
  const css = sizes.filter(([file]) => file.endsWith('.css'))
  assert.equal(css.length, 1)
  // Page and style, a round trip each. The scripts come at the same time: at worst each gets as much of the link as the style.
  const bytes = gzipSync(html).length + sizes.reduce((sum, [, size]) => sum + Math.min(size, css[0][1]), 0)
  const seconds = 2 * 0.4 + bytes / 50_000
  console.log(`# the sign-in is painted after ${seconds.toFixed(2)} s at 400 kbit/s and 400 ms`)
  assert.ok(seconds <= 2, `${seconds} s`)
})

test('the officer’s screen takes at most 100 KB of scripts and styles, compressed', async () => {
  const pages = join(root, 'api/console/pages/app')
  const files = new Set([...(await readFile(join(pages, 'index.html'), 'utf8')).matchAll(/assets\/([^"]+\.(?:js|css))/g)].map((m) => m[1]))
  let sum = 0
  for (const file of files) { // grows by what is imported at once
    const bytes = await readFile(join(pages, 'assets', file))
    for (const [, other] of bytes.toString().matchAll(/(?:from|import)\s*["']\.\/([^"']+\.js)["']/g)) files.add(other)
    sum += gzipSync(bytes, { level: 6 }).length
  }
  const readWords = (lang) => Promise.all(['words/', 'shared/labels.', 'shared/details.'].map((f) => readFile(join(web, `src/${f}${lang}.ts`))))
  const others = await Promise.all(['en', 'pt'].map(async (lang) => gzipSync(Buffer.concat(await readWords(lang))).length))
  sum += Math.max(...others)
  console.log(`# scripts and styles of the officer's screen: ${(sum / 1000).toFixed(1)} KB compressed, in ${files.size} files and one of words`)
  assert.ok(sum > 30_000 && sum <= 100_000, `${sum} bytes`)
})

test('the built files use none of the common features that Chrome 100 lacks and the compiler leaves in', async () => {
  const assets = join(root, 'api/console/pages/app/assets')
  const newer = /:has\(|\d[dsl]vh|color-mix\(|light-dark\(|@container|\.to(Sorted|Reversed|Spliced)\(|AbortSignal\.any|\.withResolvers\(/
  for (const file of await readdir(assets)) assert.equal(newer.exec(await readFile(join(assets, file), 'utf8'))?.[0], undefined, file)
})
