// The chart repository that is part of Kubarium, and so works offline.
import type { Micros } from '../../../sim/time'
import type { Bytes } from '../../../std/bytes'
import { type BundledChart, database, flannel, shop, web } from '../bundled'
import { archiveOf } from '../chart/archive'
import type { Chart } from '../chart/chart'
import { chartFromFiles } from '../chart/load'
import { toYaml } from '../templates/values'
import { archiveName, indexDocument, indexEntry } from './index-file'

/** It has its own scheme, like the repository of a getter plugin, since no server has it. */
export const builtInUrl = 'builtin://charts'
export const addBuiltIn = `helm repo add kubarium ${builtInUrl}`
export const builtInHint = `Kubarium has charts that work offline: ${addBuiltIn}`

/** 2026-01-01. A fixed time gives the archives the same digests in every run. */
const published: Micros = 1_767_225_600_000_000

const load = (source: BundledChart): Chart =>
  chartFromFiles(Object.entries(source).map(([name, data]) => ({ name, data })))

function builtInCharts(): readonly Chart[] {
  const latestWeb = load(web)
  // An earlier version gives `helm upgrade` and `--version` a choice.
  const metadata = { ...latestWeb.metadata, version: '1.0.0', appVersion: '1.27' }
  const dependencies = [latestWeb, load(database)]
  return [
    { ...latestWeb, metadata },
    ...dependencies,
    { ...load(shop), dependencies },
    load(flannel),
  ]
}

/** Returns a file of the repository. Undefined if it has none at that URL. */
export function builtInFile(url: string): Bytes | undefined {
  const charts = builtInCharts()
  if (url !== `${builtInUrl}/index.yaml`) {
    const chart = charts.find(({ metadata }) => url === `${builtInUrl}/${archiveName(metadata)}`)
    return chart && archiveOf(chart, published)
  }
  const entries = charts.map((chart) =>
    indexEntry(archiveOf(chart, published), archiveName(chart.metadata), published),
  )
  return toYaml(indexDocument(entries, published))
}
