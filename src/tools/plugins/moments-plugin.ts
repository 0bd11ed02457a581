// Adds recorded moments to the build. A page draws one while its engine loads.
// `src/ui/session/moments/built-moments.ts` reads them.
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type Plugin, runnerImport } from 'vite'
import { hashSources } from '../build/build.ts'
import { root } from '../project-files.ts'
import { replaceFile } from '../replace-file.ts'
import { textOf } from './engine-prefetch.ts'
import { lessonFiles } from './lesson-files-plugin.ts'
import { withOfflineFiles } from './offline.ts'

const recorderFile = path.resolve(import.meta.dirname, '../../hosts/command/build-moments.ts')

const demoPage = '/index.html'

type ByName = { readonly [name: string]: object }

interface BuildMoments {
  recordBoots(assets: string, specs: ByName, demoBoot: string): Promise<Boots>
  recordStories(assets: string): Promise<ByName>
}

interface Boots {
  readonly boots: ByName
  readonly demo: object
}

const isEngine = (file: string): boolean => path.basename(file).startsWith('engine.worker-')

/**
 * Returns the last recording of this name if neither `inputs` nor any source outside `src/ui` has
 * changed since. So an edit of a component simulates no cluster.
 */
async function recordOnce<T>(
  name: string,
  inputs: unknown,
  record: (recorder: BuildMoments) => Promise<T>,
): Promise<T> {
  const cacheFile = path.join(root, `.cache/recorded-${name}`)
  const key = `${JSON.stringify([inputs, hashSources('command')])}\n`
  const cached = fs.existsSync(cacheFile) ? fs.readFileSync(cacheFile, 'utf8') : ''
  if (cached.startsWith(key)) return JSON.parse(cached.slice(key.length))
  const { module } = await runnerImport<BuildMoments>(recorderFile, { plugins: [lessonFiles()] })
  const recorded = await record(module)
  replaceFile(cacheFile, key + JSON.stringify(recorded))
  return recorded
}

function withJson(html: string, id: string, value: object): string {
  const json = JSON.stringify(value).replaceAll('<', '\\u003c')
  const script = `<script type="application/json" id="${id}">${json}</script>`
  return html.replace('</body>', (end) => script + end)
}

/**
 * A Vite plugin that embeds each page's boot moment in its HTML, and the demo's in `demoPage`. `specs`
 * has the cluster that each page starts by default, by the page's path. Add `forWorkers()` to the
 * workers' plugins: it starts the recording once the engine is bundled, while the page still is.
 */
export function recordedMoments(specs: ByName): Plugin & { readonly forWorkers: () => Plugin } {
  let recording: Promise<Boots> | undefined
  return {
    name: 'recorded-moments',
    apply: 'build',
    forWorkers: () => ({
      name: 'record-engine',
      enforce: 'post',
      generateBundle: {
        order: 'post',
        handler(_options, bundle) {
          if (!Object.keys(bundle).some(isEngine)) return
          const scripts = Object.entries(bundle)
            .filter(([file]) => file.endsWith('.js'))
            .map(([file, output]) => [file, textOf(output)] as const)
          recording ??= recordOnce('boots', specs, (recorder) =>
            withScripts(new Map(scripts), (assets) =>
              recorder.recordBoots(assets, specs, demoPage),
            ),
          )
        },
      },
    }),
    transformIndexHtml: {
      order: 'post',
      async handler(html, { path: page }) {
        const { boots, demo } = await recording!
        const moment = boots[page]
        if (!moment) return html
        const withBoot = withJson(html, 'boot-moment', moment)
        return page === demoPage ? withJson(withBoot, 'demo-moment', demo) : withBoot
      },
    },
  }
}

/** Calls `use` with a temporary directory that has these scripts. */
async function withScripts<T>(
  scripts: ReadonlyMap<string, string>,
  use: (directory: string) => Promise<T>,
): Promise<T> {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-engine-'))
  const pathOf = (file: string) => path.join(directory, path.basename(file))
  try {
    fs.writeFileSync(pathOf('package.json'), '{ "type": "module" }')
    for (const [file, text] of scripts) fs.writeFileSync(pathOf(file), text)
    return await use(directory)
  } finally {
    await fs.promises.rm(directory, { recursive: true })
  }
}

/**
 * Writes a file for each story into a built page, which may be served meanwhile.
 * @public `record-stories.ts` calls it.
 */
export async function addRecordedStories(dist: string): Promise<void> {
  const read = (file: string) => fs.readFileSync(path.join(dist, file), 'utf8')
  const write = (file: string, text: string) => replaceFile(path.join(dist, file), text)
  const before = read('player.html')
  const assets = path.join(dist, 'assets')
  const engine = fs.readdirSync(assets).find(isEngine)
  const stories = await recordOnce('stories', engine, (recorder) => recorder.recordStories(assets))
  // Another command has rebuilt or completed the page.
  if (read('player.html') !== before) return
  const files: { [id: string]: string } = {}
  for (const [id, story] of Object.entries(stories)) {
    const json = JSON.stringify(story)
    const hash = createHash('sha256').update(json).digest('hex').slice(0, 8)
    files[id] = `assets/recorded-${id}-${hash}.json`
    write(files[id], json)
  }
  const player = withJson(before, 'recorded-stories', files)
  const added = { pages: { 'player.html': player }, files: Object.values(files) }
  write('offline.js', withOfflineFiles(read('offline.js'), added))
  write('player.html', player)
}
