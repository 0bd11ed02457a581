// A Vite plugin that adds recorded moments to the build. A page draws one while its engine loads.
// `src/ui/session/moments/built-moments.ts` reads them.
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Plugin, type Rollup, runnerImport } from 'vite'
import { engineScriptsOf, textOf } from './engine-prefetch.ts'
import { lessonFiles } from './lesson-files-plugin.ts'

const recorderFile = path.resolve(import.meta.dirname, '../hosts/server/build-moments.ts')

const demoPage = '/index.html'

type ByName = { readonly [name: string]: object }

interface Recorder {
  recordMoments(
    url: string,
    specs: ByName,
    demoBoot: string,
  ): Promise<{ boots: ByName; demo: object; stories: ByName }>
}

/**
 * Embeds each page's boot moment in its HTML, and the demo's in `demoPage`, and emits a file for each
 * story. `specs` has the cluster that each page starts by default, by the page's path.
 */
export function recordedMoments(specs: ByName): Plugin {
  let bootMoments: ByName = {}
  let demoMoment: object = {}
  const storyFiles: { [id: string]: string } = {}
  return {
    name: 'recorded-moments',
    apply: 'build',
    async generateBundle(_options, bundle) {
      const { boots, demo, stories } = await record(bundle, specs)
      demoMoment = demo
      bootMoments = boots
      for (const [id, story] of Object.entries(stories)) {
        const source = JSON.stringify(story)
        const file = this.emitFile({ type: 'asset', name: `recorded-${id}.json`, source })
        storyFiles[id] = this.getFileName(file)
      }
    },
    transformIndexHtml: {
      order: 'post',
      handler(_html, { path: page }) {
        const moment = bootMoments[page]
        if (!moment) return []
        const demo = page === demoPage ? [jsonTag('demo-moment', demoMoment)] : []
        return [jsonTag('boot-moment', moment), ...demo, jsonTag('recorded-stories', storyFiles)]
      },
    },
  }
}

function jsonTag(id: string, value: object) {
  const children = JSON.stringify(value).replaceAll('<', '\\u003c')
  return {
    tag: 'script',
    attrs: { type: 'application/json', id },
    children,
    injectTo: 'body' as const,
  }
}

async function record(bundle: Rollup.OutputBundle, specs: ByName) {
  const { module } = await runnerImport<Recorder>(recorderFile, { plugins: [lessonFiles()] })
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-engine-'))
  const pathOf = (file: string) => path.join(directory, path.basename(file))
  try {
    fs.writeFileSync(pathOf('package.json'), '{ "type": "module" }')
    for (const [file, output] of Object.entries(bundle)) {
      if (file.endsWith('.js')) fs.writeFileSync(pathOf(file), textOf(output))
    }
    const url = pathToFileURL(pathOf(engineScriptsOf(bundle).worker[0]!)).href
    return await module.recordMoments(url, specs, demoPage)
  } finally {
    fs.rmSync(directory, { recursive: true })
  }
}
