import { Gunzip } from 'fflate'
import type { Micros } from '../../../sim/time'
import { type Bytes, bytesOf, fromByteArray, toByteArray } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { blockBytes, encodeTarMember, parseTarArchive } from '../../../std/tar-format'
import { gzipBytes, isGzipped } from '../../../userland/shell/gzip'
import { toYaml } from '../templates/values'
import type { Chart, ChartFile } from './chart'
import { withoutBom } from './decode'
import { HelmError } from './error'

/** Helm allows 100 MiB, but inflating blocks the engine. Very large public charts have 12. */
const chartBytesMax = 32 * 1024 * 1024
/** Helm's `MaxDecompressedFileSize`. */
export const fileBytesMax = 5 * 1024 * 1024
/** The input between two checks of the size. Deflate expands it about 1,000 times at most. */
const inflateStepBytes = 8192

/** Limits the size of a chart. Nested archives share one budget, so that they can't multiply it. */
export class SizeBudget {
  readonly #bytesMax: number
  #bytes = 0

  constructor(bytesMax = chartBytesMax) {
    this.#bytesMax = bytesMax
  }

  spend(bytes: number): void {
    this.#bytes += bytes
    if (this.#bytes <= this.#bytesMax) return
    throw new HelmError(`decompressed chart is larger than the maximum size ${this.#bytesMax}`)
  }
}

/** Returns the files below the top directory of a `.tgz`. Helm's `LoadArchiveFiles`. */
export function unpackArchive(archive: Bytes, budget = new SizeBudget()): ChartFile[] {
  const { members, error } = parseTarArchive(inflate(archive, budget))
  if (error === 'cut off') throw new HelmError('unexpected EOF')
  if (error) throw new HelmError('archive/tar: invalid tar header')
  const files = members.filter(({ type }) => type !== 'folder')
  if (files.length === 0) throw new HelmError('no files in chart archive')
  return files.map(({ path, content }) => {
    if (content.length <= fileBytesMax) return { name: nameOf(path), data: withoutBom(content) }
    throw new HelmError(
      `decompressed chart file ${goQuote(path)} is larger than the maximum file size ${fileBytesMax}`,
    )
  })
}

/** Decompresses gzip data. Throws if it is corrupt, or as soon as `budget` does. */
export function inflate(archive: Bytes, budget: SizeBudget): Bytes {
  if (!isGzipped(archive)) throw new HelmError('gzip: invalid header')
  const chunks: Uint8Array[] = []
  const stream = new Gunzip((chunk) => {
    budget.spend(chunk.length)
    chunks.push(chunk)
  })
  try {
    for (let start = 0; start < archive.length; start += inflateStepBytes) {
      const end = start + inflateStepBytes
      stream.push(toByteArray(archive.slice(start, end)), end >= archive.length)
    }
  } catch (error) {
    throw error instanceof HelmError ? error : new HelmError(`gzip: ${(error as Error).message}`)
  }
  return chunks.map(fromByteArray).join('')
}

/** Removes the top directory from a member's path. Throws if the rest leads out of it. */
function nameOf(path: string): string {
  const rest = path.split(/[/\\]/).slice(1)
  if (rest[0] === '') throw new HelmError('chart illegally contains absolute paths')
  if (rest.includes('..')) throw new HelmError('chart illegally references parent directory')
  const name = rest.filter((segment) => segment !== '' && segment !== '.').join('/')
  if (/^[a-z]:\//i.test(name)) throw new HelmError('chart contains illegally named files')
  if (name) return name
  throw new HelmError(`chart illegally contains content outside the base directory: "${path}"`)
}

/** Packs a chart into a `.tgz`, with its subcharts as directories. Helm's `Save`. */
export function archiveOf(chart: Chart, modified: Micros): Bytes {
  const header = { mode: 0o644, uid: 0, gid: 0, user: '', group: '', modified, target: '' }
  const members = packagedFiles(chart, '').map(({ name, data }) =>
    encodeTarMember({ ...header, type: 'file', path: name, content: data }, true),
  )
  return gzipBytes(members.join('') + '\0'.repeat(2 * blockBytes))
}

function packagedFiles(chart: Chart, parent: string): ChartFile[] {
  const { metadata, lock } = chart
  const directory = `${parent}${metadata.name}/`
  // A v1 chart lists its dependencies in requirements.yaml, which is among its files.
  const isV1 = metadata.apiVersion === 'v1'
  const { dependencies: _, ...v1Metadata } = metadata
  const own = [
    { name: 'Chart.yaml', data: bytesOf(toYaml(isV1 ? v1Metadata : metadata)) },
    { name: 'Chart.lock', data: lock && !isV1 ? bytesOf(toYaml(lock)) : undefined },
    { name: 'values.yaml', data: chart.valuesFile },
    { name: 'values.schema.json', data: chart.schema },
    ...chart.templates,
    ...chart.files,
  ].flatMap(({ name, data }) => (data === undefined ? [] : [{ name: directory + name, data }]))
  return [...own, ...chart.dependencies.flatMap((sub) => packagedFiles(sub, `${directory}charts/`))]
}
