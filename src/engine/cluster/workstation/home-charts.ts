import {
  type AppTarget,
  appFileName,
  type ChangedFile,
  type ChartFilesRequest,
  type ChartInspection,
  digestOf,
  type HomeChart,
} from '../../lab/inspections/charts'
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import { parseJson } from '../../std/json'
import { isPlainObject } from '../../std/plain-object'
import { appManifestsModule } from '../../terminal-tools/workstation/shell-modules'
import {
  chartDepthMax,
  editableSizeMax,
  isChartOrApp,
} from '../../terminal-tools/workstation/synced-files'
import type { UserFiles } from '../../userland/files/file-system'
import type { FileNode, RegularFile } from '../../userland/files/node'

/** Bounds the search for charts, and each chart's list of files, because the page polls them. */
const entriesMax = 5_000

/** The latest digest of each existing file, so that a poll hashes only the files that changed. */
const digestCache = new WeakMap<RegularFile, { content: Bytes; digest: string }>()

/** `home` is undefined until the user's computer is first used. */
export function inspectChartFiles(
  home: UserFiles | undefined,
  request: ChartFilesRequest,
): ChartInspection | undefined {
  if (request.kind === 'charts') return { kind: 'charts', charts: home ? findCharts(home) : [] }
  if (request.kind === 'appManifests') {
    const target = home && readAppTarget(home, request.chart)
    return target && appManifestsModule.require().readAppManifests(home, request, target)
  }
  if (!home) return undefined
  if (request.kind === 'changedFiles')
    return {
      kind: 'changedFiles',
      files: request.files.flatMap((file) => changeOf(home, file) ?? []),
    }
  const text = readText(home, request.path)
  return text === undefined ? undefined : { kind: 'fileText', text }
}

/** Undefined if the file is missing, binary or too large to edit. */
function readText(home: UserFiles, path: string): string | undefined {
  const read = home.read(path)
  if (!read.ok || read.value.length > editableSizeMax || read.value.includes('\0')) return undefined
  const text = textOf(read.value)
  // Saving would damage a file that isn't UTF-8. Decoding may drop a byte order mark.
  return read.value.endsWith(bytesOf(text)) ? text : undefined
}

/** Undefined if the file is unchanged, or no longer a text for the editor. */
function changeOf(
  home: UserFiles,
  { path, digest }: HomeChart['files'][number],
): ChangedFile | undefined {
  const isSame = (node: FileNode) => node.type === 'file' && fileDigest(node) === digest
  const found = home.stat(path, true)
  if (!found.ok) {
    const copies = walk(home, '', isVisible).filter(({ node }) => isSame(node))
    return { path, copies: copies.map((copy) => copy.path) }
  }
  const text = isSame(found.value) ? undefined : readText(home, path)
  return text === undefined ? undefined : { path, text }
}

const isVisible = (path: string): boolean => !/(^|\/)\./.test(path)

function findCharts(home: UserFiles): readonly HomeChart[] {
  const mayHoldCharts = (path: string) =>
    isVisible(path) && path.split('/').length < chartDepthMax && !isChartOrApp(home, path)
  return walk(home, '', mayHoldCharts)
    .filter(
      ({ path, node }) => node.type === 'folder' && isVisible(path) && isChartOrApp(home, path),
    )
    .map(({ path: chart }) => ({
      path: chart,
      app: readAppTarget(home, chart),
      files: walk(home, `${chart}/`, () => true).flatMap(({ path, node }) =>
        node.type === 'file' && path !== `${chart}/${appFileName}`
          ? { path, digest: fileDigest(node) }
          : [],
      ),
    }))
}

/** Undefined unless the directory is an app. A damaged file stands for all of its manifests. */
function readAppTarget(home: UserFiles, directory: string): AppTarget | undefined {
  const read = home.read(`${directory}/${appFileName}`)
  if (!read.ok) return undefined
  const parsed = parseJson(textOf(read.value))
  const { kind, path } = parsed.ok && isPlainObject(parsed.value) ? parsed.value : {}
  return {
    kind: kind === 'kustomization' ? kind : 'manifests',
    path: typeof path === 'string' && !/\p{Cc}/u.test(path) ? path : '',
  }
}

interface Entry {
  readonly path: string
  readonly node: FileNode
}

function walk(
  home: UserFiles,
  start: string,
  shouldEnter: (path: string) => boolean,
): readonly Entry[] {
  const found: Entry[] = []
  const prefixes = [start]
  for (const prefix of prefixes) {
    const names = home.list(prefix || '.')
    for (const name of names.ok ? names.value.slice(0, entriesMax - found.length) : []) {
      const path = prefix + name
      const node = home.stat(path, false)
      if (!node.ok) continue
      found.push({ path, node: node.value })
      if (node.value.type === 'folder' && shouldEnter(path)) prefixes.push(`${path}/`)
    }
  }
  return found
}

function fileDigest(file: RegularFile): string {
  const { content } = file
  const cached = digestCache.get(file)
  if (cached?.content === content) return cached.digest
  const digest = digestOf(textOf(content))
  digestCache.set(file, { content, digest })
  return digest
}
