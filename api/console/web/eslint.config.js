// ESLint checks every script and component, tests included, except the files in eslint-exempt.txt,
// which are older than the check. Never add a file to that list.
import { readFileSync } from 'node:fs'
import js from '@eslint/js'
import { defineConfig, globalIgnores } from 'eslint/config'
import svelte from 'eslint-plugin-svelte'
import globals from 'globals'
import ts from 'typescript-eslint'

const exempt = readFileSync(new URL('eslint-exempt.txt', import.meta.url), 'utf8').trim().split('\n')

export default defineConfig(
  globalIgnores([...exempt, 'src/schema.d.ts', 'src/shared']),
  js.configs.recommended,
  ts.configs.recommended,
  svelte.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  { files: ['*.js', 'test/**'], languageOptions: { globals: globals.node } },
  { files: ['**/*.svelte', '**/*.svelte.ts'], languageOptions: { parserOptions: { parser: ts.parser } } },
)
