// A Vite plugin that builds the service worker for offline use, and injects each page's HTML and the
// list of built files into it.
import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import { pages } from '../build/pages.ts'

const fileName = 'offline.js'

interface OfflineFiles {
  readonly pages: { readonly [url: string]: string }
  readonly files: readonly string[]
}

/** Adds files to the list in the first line of the service worker's code, or else adds that line. */
export function withOfflineFiles(code: string, added: OfflineFiles): string {
  const [line = '', json = '{}'] = /^const BUILT = ([^\n]*);\n/.exec(code) ?? []
  const { pages, files = [] }: Partial<OfflineFiles> = JSON.parse(json)
  const built = {
    pages: { ...pages, ...added.pages },
    files: [...new Set([...files, ...added.files])],
  }
  return `const BUILT = ${JSON.stringify(built)};\n${code.slice(line.length)}`
}

export function offline(): Plugin {
  let source = ''
  let publicFiles: readonly string[] = []
  return {
    name: 'offline',
    apply: 'build',
    configResolved({ root, publicDir }) {
      source = path.join(root, 'src/ui/app/offline/offline.worker.ts')
      // Only other sites load the picture for link previews.
      publicFiles = fs.readdirSync(publicDir).filter((name) => name !== 'preview.png')
    },
    buildStart() {
      this.emitFile({ type: 'chunk', id: source, fileName })
    },
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const { [fileName]: worker, ...others } = bundle
        if (worker?.type !== 'chunk') this.error('the bundle has no service worker')
        const html = pages.map((name) => {
          const page = bundle[name]
          if (page?.type !== 'asset') this.error(`the bundle has no ${name}`)
          return [name === 'index.html' ? '' : name, String(page.source)]
        })
        const files = [
          ...Object.keys(others).filter((name) => !pages.includes(name)),
          ...publicFiles,
        ]
        const built = { pages: Object.fromEntries(html), files }
        worker.code = withOfflineFiles(worker.code, built)
      },
    },
  }
}
