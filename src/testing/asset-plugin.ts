import fs from 'node:fs'
import type { Plugin } from 'esbuild'

/** Lets esbuild bundle Vite's `?raw` and `?url&inline` imports in the engine. */
export const assetPlugin: Plugin = {
  name: 'assets',
  setup(build) {
    build.onLoad({ filter: /\.(js|jq|wasm)$|[/\\]bundled[/\\]/ }, ({ path, suffix }) => {
      if (suffix === '') return undefined
      return { contents: fs.readFileSync(path), loader: suffix === '?raw' ? 'text' : 'dataurl' }
    })
  },
}
