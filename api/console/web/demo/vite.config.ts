import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig } from 'vite'

// The demonstration's start page. Package demo embeds it, and no node serves it.
export default defineConfig({
  base: '/demo/',
  plugins: [svelte({ configFile: false })],
  build: { outDir: '../../../../cmd/internal/cli/demo/pages/app', emptyOutDir: true, assetsInlineLimit: 0, target: 'chrome100' },
})
