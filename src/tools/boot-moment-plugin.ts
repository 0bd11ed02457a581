// A Vite plugin that boots the built engine, and embeds the cluster that it reaches in the HTML. The
// page draws that cluster while its own engine boots (`src/ui/session/moments/boot-session.ts`).
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import type { Plugin, Rollup } from 'vite'
import { engineScriptsOf, textOf } from './engine-prefetch.ts'

/** The kinds that the stage draws by default. All kinds would be four times as large. */
const DRAWN_KINDS = ['Node', 'Pod', 'Namespace', 'Lease', 'Service', 'EndpointSlice']

/** Gives the engine's script the global scope of a Web Worker, and requests its first moment. */
const WORKER_SOURCE = `
  const { parentPort, workerData: { url, spec } } = require('node:worker_threads')
  // Node imports the scripts from disk, so they need no download.
  globalThis.fetch = async () => new Response()
  globalThis.self = {
    postMessage(message) {
      if (message.type === 'failed') throw new Error(message.message)
      if (message.type === 'result') parentPort.postMessage(message.value)
    },
  }
  import(url).then(() => {
    self.onmessage({ data: { type: 'start', spec, speed: 0 } })
    self.onmessage({ data: { type: 'call', id: 1, method: 'moment', args: [] } })
  })`

/** `specs` has the cluster that each page starts on a first visit, by the page's path. */
export function bootMoments(specs: { readonly [page: string]: object }): Plugin {
  return {
    name: 'boot-moments',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(_html, { bundle = {}, path: page }) {
        const spec = specs[page]
        if (!spec) return []
        const children = JSON.stringify(await boot(bundle, spec)).replaceAll('<', '\\u003c')
        const attrs = { type: 'application/json', id: 'boot-moment' }
        return [{ tag: 'script', attrs, children, injectTo: 'body' }]
      },
    },
  }
}

async function boot(bundle: Rollup.OutputBundle, spec: object): Promise<object> {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-engine-'))
  const pathOf = (file: string) => path.join(directory, path.basename(file))
  fs.writeFileSync(pathOf('package.json'), '{ "type": "module" }')
  for (const [file, output] of Object.entries(bundle)) {
    if (file.endsWith('.js')) fs.writeFileSync(pathOf(file), textOf(output))
  }
  const url = pathToFileURL(pathOf(engineScriptsOf(bundle).worker[0]!)).href
  const worker = new Worker(WORKER_SOURCE, { eval: true, execArgv: [], workerData: { url, spec } })
  try {
    const [moment] = await once(worker, 'message')
    const isDrawn = ({ kind }: { readonly kind: string }) => DRAWN_KINDS.includes(kind)
    const objects = moment.objects.filter(isDrawn)
    return { ...moment, kinds: DRAWN_KINDS, objects, inspections: {}, responses: {} }
  } finally {
    await worker.terminate()
    fs.rmSync(directory, { recursive: true })
  }
}
