// The words of the console, as its pages have them.
import { readFileSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import ts from 'typescript'

const src = resolve(import.meta.dirname, '../src')

const toAddress = (code) => `data:text/javascript;base64,${Buffer.from(code).toString('base64')}`

/** Imports a TypeScript file that itself imports nothing but types and shared words. */
export async function importSource(file) {
  const compilerOptions = { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2022 }
  const { outputText } = ts.transpileModule(await readFile(file, 'utf8'), { compilerOptions })
  const inline = (path) => toAddress(readFileSync(join(dirname(file), `${path}.ts`)))
  return import(toAddress(outputText.replace(/(?<=from ')[./]+shared\/[^']*/g, inline)))
}

const words = async (dir, lang) => (await importSource(join(dir, `${lang}.ts`))).default
// Each part of the console has a folder of words.
const folders = (await readdir(src, { withFileTypes: true, recursive: true })).filter((d) => d.isDirectory() && d.name === 'words').map((d) => join(d.parentPath ?? d.path, d.name))

/** Of each part its words in French, English and Portuguese. */
export const catalogues = await Promise.all(folders.map((dir) => Promise.all(['fr', 'en', 'pt'].map((lang) => words(dir, lang)))))

/** All words of each language. */
export const [fr, en, pt] = [0, 1, 2].map((lang) => Object.assign({}, ...catalogues.map((part) => part[lang])))
