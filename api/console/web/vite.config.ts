import { svelte } from '@sveltejs/vite-plugin-svelte'
import { Marked } from 'marked'
import { defineConfig, type Plugin } from 'vite'

/** Moves the stylesheet to its mark in the body. In the head it would keep the page blank until it has arrived. */
const paintEarly: Plugin = {
  name: 'paint-early',
  transformIndexHtml: {
    order: 'post',
    handler(html) {
      const [mark, links] = ['<!-- stylesheet -->', /<link rel="stylesheet"[^>]*>/g]
      return html.includes(mark) ? html.replace(links, '').replace(mark, html.match(links)?.join('') ?? '') : html
    },
  },
}

/**
 * Makes a module of a guide's HTML, without its title. Links become text, since the console has no other page of the manual.
 * A comment such as `<!-- screens: entries documents -->` below a heading names the screens that its part explains.
 */
const renderGuides: Plugin = {
  name: 'render-guides',
  transform(text, id) {
    if (!id.endsWith('.md')) return
    const markdown = new Marked({ renderer: { link({ tokens }) { return this.parser.parseInline(tokens) }, image: () => '' } })
    const html = markdown.parse(text.replace(/^# .*/, ''), { async: false })
    const marked = html.replace(/<h2>(.*<\/h2>)\s*<!-- screens: (.*?) -->/g, '<h2 tabindex="-1" data-screens="$2">$1')
    return `export default ${JSON.stringify(marked)}`
  },
}

/** No page is rendered on a server. Svelte learns that only at run time, so this tells the bundler, which then leaves hydration out. */
const dropHydration: Plugin = {
  name: 'drop-hydration',
  transform(text, id) {
    if (!id.endsWith('/svelte/src/internal/client/dom/hydration.js')) return
    return text.replace('let hydrating = false', 'const hydrating = false').replace('\thydrating = value;', '')
  },
}

/** The bundler notes the licences of scripts only. This puts the typeface's beside them, where tools/notices.sh finds it. */
const noteTypeface: Plugin = {
  name: 'note-typeface',
  async generateBundle() {
    const source = await this.fs.readFile('node_modules/inter-ui/LICENSE.txt')
    this.emitFile({ type: 'asset', fileName: '.vite/license-inter.txt', source })
  },
}

/** The modules that start a page. */
const ungrouped = /\.(html|css)$|\/src\/(docs\/|main\.ts|lib\/polyfill\.ts|shell\/(opened\.ts|App\.svelte|Current\.svelte))/

// The output is embedded by package console. Everything is a file of its own, since
// the page's policy allows nothing inline. The API's page is built apart, in the mode "docs", so that the console's first screen can be
// one file without sharing it.
export default defineConfig(({ mode }) => ({
  plugins: [svelte(), paintEarly, renderGuides, dropHydration, noteTypeface],
  build: {
    outDir: '../pages/app',
    emptyOutDir: mode !== 'docs',
    // tools/notices.sh reads the licences of the bundled packages from .vite/license.md.
    license: mode !== 'docs',
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    target: 'chrome100',
    rolldownOptions: {
      input: mode === 'docs' ? 'docs.html' : 'index.html',
      // What the first screen needs compresses better in one file than in twenty.
      output: {
        // The first screen lists the names of all other files, and a hash compresses only by its alphabet.
        hashCharacters: 'base36',
        chunkFileNames: 'assets/[hash:7].js',
        assetFileNames: 'assets/[hash:7][extname]',
        codeSplitting: { groups: [{ name: 'desk', tags: ['$initial'], test: (id) => !ungrouped.test(id) }] },
      },
    },
  },
}))
