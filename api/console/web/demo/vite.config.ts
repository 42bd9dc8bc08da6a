import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig } from 'vite'

// The demonstration's start page. Package startpage embeds it, and no node serves it.
export default defineConfig({
  base: '/demo/',
  plugins: [svelte({ configFile: false })],
  build: { outDir: '../../../../cmd/internal/startpage/pages/app', emptyOutDir: true, assetsInlineLimit: 0, target: 'chrome100' },
})
