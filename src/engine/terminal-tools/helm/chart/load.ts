// Builds a chart from a directory, an archive or a list of files. Helm's `loader` package.

import type { Bytes } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { groupBy } from '../../../std/group-by'
import type { UserFiles } from '../../../userland/files/file-system'
import { isGzipped } from '../../../userland/shell/gzip'
import { SizeBudget, unpackArchive } from './archive'
import type { Chart, ChartFile } from './chart'
import { loadValues } from './decode'
import { readChartDirectory } from './directory'
import { HelmError, orPathError, withContext } from './error'
import { parseLock, parseMetadata, validateMetadata } from './metadata'

const subchartDepthMax = 20

/** Loads a chart's directory or `.tgz`. */
export function loadChart(files: UserFiles, reference: string): Chart {
  const path = orPathError(`stat ${reference}`, files.realPath(reference))
  if (orPathError(`stat ${path}`, files.stat(path)).type === 'folder') {
    const file = `${path}/Chart.yaml`
    orPathError(`unable to detect chart at ${file}: open ${file}`, files.stat(file))
    return chartFromFiles(readChartDirectory(files, path))
  }
  const archive = orPathError(`open ${path}`, files.read(path))
  if (isGzipped(archive)) return chartFromArchive(archive)
  throw new HelmError(
    /\.ya?ml$/.test(path)
      ? `file '${path}' seems to be a YAML file, but expected a gzipped archive`
      : `file '${path}' does not appear to be a gzipped archive`,
  )
}

export function chartFromArchive(archive: Bytes): Chart {
  return chartFromFiles(withContext('unable to load chart archive', () => unpackArchive(archive)))
}

export function chartFromFiles(files: readonly ChartFile[]): Chart {
  return assemble(files, new SizeBudget(), 0)
}

function assemble(all: readonly ChartFile[], budget: SizeBudget, depth: number): Chart {
  if (depth > subchartDepthMax)
    throw new HelmError(refusedGap('field', 'dependencies', 'subcharts are nested too deeply'))
  const contents = new Map(all.map(({ name, data }) => [name, data]))
  const load = <T>(name: string, parse: (data: Bytes) => T): T | undefined => {
    const data = contents.get(name)
    return data === undefined ? undefined : withContext(`cannot load ${name}`, () => parse(data))
  }
  const declared = load('Chart.yaml', parseMetadata)
  if (!declared) throw new HelmError('Chart.yaml file is missing')
  const metadata = validateMetadata({ ...declared, ...load('requirements.yaml', parseMetadata) })
  const byRole = groupBy(all, ({ name }) => roleOf(name, metadata.apiVersion))
  const subcharts = groupBy(byRole.get('subchart') ?? [], ({ name }) => name.split('/')[1] ?? '')
  const dependencies = [...subcharts].map(([entry, files]) =>
    withContext(`error unpacking subchart ${entry} in ${metadata.name}`, () => {
      const inner = entry.endsWith('.tgz')
        ? unpackArchive(contents.get(`charts/${entry}`) ?? '', budget)
        : files.map(({ name, data }) => ({ name: name.slice(`charts/${entry}/`.length), data }))
      return assemble(inner, budget, depth + 1)
    }),
  )
  return {
    metadata,
    lock: load('requirements.lock', parseLock) ?? load('Chart.lock', parseLock),
    values: load('values.yaml', loadValues) ?? {},
    valuesFile: contents.get('values.yaml'),
    schema: contents.get('values.schema.json'),
    templates: byRole.get('template') ?? [],
    files: byRole.get('file') ?? [],
    dependencies,
  }
}

function roleOf(name: string, apiVersion: string): 'template' | 'subchart' | 'file' | 'other' {
  if (name.startsWith('templates/')) return 'template'
  if (/^charts\/[_.]/.test(name)) return 'other'
  if (name.startsWith('charts/') && !name.endsWith('.prov')) return 'subchart'
  if (/^requirements\.(yaml|lock)$/.test(name) && apiVersion !== 'v1') return 'other'
  return /^(Chart\.(yaml|lock)|values\.(yaml|schema\.json))$/.test(name) ? 'other' : 'file'
}
