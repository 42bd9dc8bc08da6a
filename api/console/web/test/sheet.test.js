// How lists are read, without a browser: as spreadsheets and Windows save them.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import ts from 'typescript'

const imports = resolve(import.meta.dirname, '../src/office/imports')
async function load(file) {
  const { outputText } = ts.transpileModule(await readFile(join(imports, file), 'utf8'), { compilerOptions: { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2022 } })
  const js = outputText.replace("'papaparse'", JSON.stringify(import.meta.resolve('papaparse')))
  return import(`data:text/javascript;base64,${Buffer.from(js).toString('base64')}`)
}
const { alike, read } = await load('sheet.ts')
const { combinations, guessed, misread, names, passports } = await load('columns.ts')

const targets = [{ key: 'surname', heads: ['nom'] }, { key: 'birth', heads: ['naissance'], holds: 'date' }, { key: 'passport', heads: ['passeport'], holds: 'number' }]
const list = 'Nom;Naissance;Passeport;Motif\nKANTÉ;17/05/1984;01234567;x\nSOW;03/04/1990;00987654;"à Labé\nde nuit"\nBA;1990;A12;x\n'
const rows = ['2 KANTÉ 17/05/1984 01234567', '3 SOW 03/04/1990 00987654', '5 BA 1990 A12']
const open = (text, name = 'liste.csv') => read(new File([text], name), (head) => targets.some((t) => names(t, head)))
const down = (by) => rows.map((r) => r.replace(/^\d+/, (n) => Number(n) + by))

test('a list is read as programs save it', async () => {
  for (const [form, text, want] of [
    ['as it is', list, rows],
    ['Windows', Buffer.from(list.replaceAll('\n', '\r\n'), 'latin1'), rows],
    ['Unicode text', Buffer.from(`\ufeff${list.replaceAll(';', '\t')}`, 'utf16le'), rows],
    ['a title', `Liste de mars;;;\n;;;\n${list};;;\n`, down(2)],
    ['Excel’s first line', `sep=;\n${list}`, down(1)],
  ]) {
    const sheet = await open(text)
    assert.deepEqual(sheet.rows.map((r) => `${r.line} ${r.cells.slice(0, 3).join(' ')}`), want, form)
    assert.equal(misread(targets, guessed(targets, sheet), sheet), undefined, form)
  }
})

test('Excel leaves out empty cells at the end of lines', async () => {
  const sheet = await open(`Nom;Naissance;Passeport;Photo\n${'BA;1980;A1;a.jpg\n'.repeat(15)}${'BA;1980;A1\n'.repeat(18)}`)
  assert.deepEqual([sheet.rows.length, sheet.rows[20].cells], [33, ['BA', '1980', 'A1', '']])
})

test('a list that would be misread is refused with its line', async () => {
  for (const [text, why, line] of [
    [list.replace(';x\nSOW', '\nSOW'), 'cells', 2],
    [list.replace(';x\nSOW', ';x;y\nSOW'), 'cells', 2],
    ['Nom;Naissance;Passeport;Motif\n"A;1980;1;x\nB;1980;2;x\nC";1980;3;x\n', 'cells', 2],
    [list.replace('SOW', 'NDÃ©'), 'letters', 3],
    [Buffer.from('Nom;Naissance\nFod\x82;1984\n', 'latin1'), 'letters', 2],
    [Buffer.from('Nom;Naissance\nBA;1984\n\xe3\xcd\xe3\xcf;1984\n', 'latin1'), 'letters', 3],
    ['PK\x03\x04', 'workbook', 1],
    [' \n', 'empty', 1],
  ]) await assert.rejects(open(text), (e) => e.why === why && e.line === line, `${why} ${line}`)
})

test('what a spreadsheet has changed is found', async () => {
  for (const [from, to, want] of [
    ['01234567', '1,23E+10', { why: 'number', key: 'passport', line: 2 }],
    ['00987654', '987654.0', { why: 'number', key: 'passport', line: 3 }],
    ['17/05/1984', '5/17/1984', { why: 'month', key: 'birth', line: 2 }],
    ['1990;A12', '05.31.1990;A12', undefined], // one of each: a slip, which the node refuses
  ]) {
    const sheet = await open(list.replace(from, to))
    assert.deepEqual(misread(targets, guessed(targets, sheet), sheet), want, to)
  }
})

test('no photo is taken for another of the same file name', () => {
  assert.deepEqual([...alike(['DKR-1/face.jpg', 'DKR-2\\face.jpg', 'DKR-2/dos.jpg', './a.jpg', 'a.jpg', 'b/c.jpg', 'b\\c.jpg'])], ['face.jpg'])
})

test('two passports in a cell don’t become one', () => {
  for (const [cell, want] of [
    ['A0123456 / A0234567', ['A0123456', 'A0234567']], ['A0123456\nA0234567', ['A0123456', 'A0234567']], ['004512/2019/DPAF', ['004512/2019/DPAF']], ['A0123456', ['A0123456']], ['', []],
  ]) assert.deepEqual(passports(cell), want)
})

test('a cell can mean any choice of warnings', () => {
  assert.deepEqual(combinations(['a', 'v', 'e']).map((some) => some.join('')).sort(), ['a', 'ae', 'av', 'ave', 'e', 'v', 've'])
})
