// A Vite plugin that builds the service worker for offline use, and injects the page's HTML and the
// list of built files into it.
import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'

const fileName = 'offline.js'

export function offline(): Plugin {
  let source = ''
  let publicFiles: readonly string[] = []
  return {
    name: 'offline',
    apply: 'build',
    configResolved({ root, publicDir }) {
      source = path.join(root, 'src/ui/app/offline/offline.worker.ts')
      publicFiles = fs.readdirSync(publicDir)
    },
    buildStart() {
      this.emitFile({ type: 'chunk', id: source, fileName })
    },
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const { [fileName]: worker, 'index.html': page, ...others } = bundle
        if (worker?.type !== 'chunk' || page?.type !== 'asset')
          this.error('the bundle has no index.html or no service worker')
        const built = { page: String(page.source), files: [...Object.keys(others), ...publicFiles] }
        worker.code = worker.code.replace(/\bBUILT\b/, () => JSON.stringify(built))
      },
    },
  }
}
