// Builds the manual into dist/docs: a static page for each Markdown file, and the search's data.
import fs from 'node:fs'
import { defineConfig, type Plugin } from 'vite'
import { entryOf, type IndexEntry } from '../../teaching/lessons/search/search-index.ts'
import { licenses } from '../build/licenses.ts'
import { buildTargets } from '../build/oldest-browsers.ts'
import { summaryOf } from '../plugins/search-index-plugin.ts'
import { layOut } from './layout.ts'
import { type ManualPage, readManual } from './pages.ts'

const searchEntriesOf = ({ url, sections }: ManualPage): readonly IndexEntry[] =>
  sections.map(({ id, depth, title: heading, text }) => {
    const title = depth === 1 ? heading : `${sections[0]?.title} › ${heading}`
    const subject = { kind: 'manual', id: `${url}#${id}`, title, summary: summaryOf(text) } as const
    return entryOf(subject, [title, text])
  })

const manualPages: Plugin = {
  name: 'manual-pages',
  enforce: 'post',
  generateBundle(_options, bundle) {
    const emit = (fileName: string, source: string | Buffer) =>
      this.emitFile({ type: 'asset', fileName, source })
    const built = (suffix: string) => Object.keys(bundle).find((name) => name.endsWith(suffix))!
    const { pages, pictures } = readManual(fs.readFileSync)
    const { version } = JSON.parse(fs.readFileSync('package.json', 'utf8'))
    const site = { index: pages[0]!, version, scriptUrl: built('.js'), styleUrl: built('.css') }
    for (const page of pages) emit(page.url, layOut(page, site))
    for (const [url, picture] of pictures) emit(url, picture)
    const searched = pages.slice(1).filter(({ url }) => !url.startsWith('src/'))
    emit('search.json', JSON.stringify({ entries: searched.flatMap(searchEntriesOf) }))
    // The service worker caches these.
    const emitted = [...pages.map(({ url }) => url), ...pictures.keys(), 'search.json']
    emit('files.json', JSON.stringify([...new Set([...Object.keys(bundle), ...emitted])]))
  },
}

export default defineConfig({
  base: './',
  publicDir: false,
  plugins: [licenses(), manualPages],
  build: {
    outDir: 'dist/docs',
    target: buildTargets,
    rolldownOptions: { input: 'src/ui/manual/main.ts', checks: { bundlerTimings: false } },
  },
})
