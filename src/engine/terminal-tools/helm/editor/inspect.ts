// The entry point of the editor's requests to Helm. Nothing here writes a file or an object.

import type { ChartInspection, ChartSource, HelmRequest } from '../../../lab/inspections/charts'
import { bytesOf } from '../../../std/bytes'
import type { UserFiles } from '../../../userland/files/file-system'
import { archiveOf } from '../chart/archive'
import type { ChartFile } from '../chart/chart'
import { checkDependencies } from '../chart/dependencies'
import { readChartDirectory } from '../chart/directory'
import { chartFromFiles } from '../chart/load'
import type { ChartSnapshot } from './cluster-snapshot'
import { previewChart } from './preview'

/** `snapshot` is undefined until the user's computer is first used. Throws Helm's errors. */
export function inspectChart(
  request: HelmRequest,
  snapshot: ChartSnapshot | undefined,
): ChartInspection | undefined {
  if (!snapshot) return undefined
  const files = editedFiles(snapshot.home, request)
  if (request.kind === 'chartPreview') return previewChart(files, request, snapshot)
  const chart = chartFromFiles(files)
  checkDependencies(chart)
  const { name, version } = chart.metadata
  return { kind: 'packChart', name: `${name}-${version}.tgz`, data: archiveOf(chart, snapshot.now) }
}

function editedFiles(home: UserFiles, { chart, edits }: ChartSource): readonly ChartFile[] {
  return readChartDirectory(home, chart).map(({ name, data }) => {
    const edit = edits.find(({ path }) => path === `${chart}/${name}`)
    return { name, data: edit ? bytesOf(edit.text) : data }
  })
}
