// A Vite plugin that resolves `EXAMPLE.md?example` to what the gallery needs, so that it loads no parser.
import fs from 'node:fs'
import type { Plugin } from 'vite'
import { exampleEntryOf, exampleFactsOf } from '../../teaching/lessons/format/example-entries.ts'

/** `src/teaching/lessons/examples/catalog.test.ts` compares the result with the parser's. */
export function summarizeExample(text: string) {
  const [, title = '', intro = ''] = /^# (.+)\n+([^#]*)/m.exec(text) ?? []
  const [, section = ''] = /^### Example\n([^#]*)/m.exec(text) ?? []
  const entries = section.split('\n').map(exampleEntryOf)
  return {
    title: title.replaceAll('`', ''),
    watch: intro.trim().replace(/\s+/g, ' ').replaceAll('**', ''),
    yaml: /^```yaml \S+\n(.*?)^```/ms.exec(text)?.[1] ?? '',
    ...exampleFactsOf(entries.filter((entry) => entry !== undefined)),
  }
}

export function exampleFiles(): Plugin {
  return {
    name: 'example-files',
    load: {
      filter: { id: /\.md\?example$/ },
      handler(id) {
        const text = fs.readFileSync(id.slice(0, -'?example'.length), 'utf8')
        return `export default ${JSON.stringify(summarizeExample(text))}`
      },
    },
  }
}
