import { appFileName } from '../../lab/inspections/charts'
import type { UserFiles } from '../../userland/files/file-system'

/**
 * The size in bytes of the largest file that the page's editor opens. Larger files are unlikely to
 * be written by hand.
 */
export const editableSizeMax = 512 * 1024

/**
 * Whether the page syncs a file in the home directory with an editor tab. True for manifests and
 * Dockerfiles.
 */
export const isSyncedFile = (name: string) =>
  /^[^./][^/]*\.(ya?ml|json)$|^Dockerfile[^/]*$/.test(name)

/** The page shows charts down to this depth in the home directory: `repo/deploy/charts/web`. */
export const chartDepthMax = 4

export const isChartOrApp = (files: UserFiles, directory: string): boolean =>
  files.exists(`${directory}/Chart.yaml`) || files.exists(`${directory}/${appFileName}`)

/** Whether `name`, a path within the directory `home`, belongs to a chart or an app that the page shows. */
export function isChartFile(files: UserFiles, home: string, name: string): boolean {
  const parents = name.split('/').slice(0, -1).slice(0, chartDepthMax)
  return parents.some((_, last) =>
    isChartOrApp(files, [home, ...parents.slice(0, last + 1)].join('/')),
  )
}
