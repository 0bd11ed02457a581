import { useMemo } from 'react'
import { keyOf } from '#engine/api/object'
import { ENDPOINTSLICES } from '#engine/api/resources'
import { viewsOf } from '../../kinds/cluster/views'
import { blindSpotOf } from '../../kinds/cluster/visibility'
import { type HueMap, huesOf } from '../../kinds/workloads/hues'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { useControlPlaneText } from '../cards/control-plane-card'
import { usePlacedDisks } from '../disks/placed-disks'
import { useEmptyText } from '../empty-text'
import type { StageLayout } from '../layout/stage-layout'
import { planeLabelsOf } from '../planes/plane-labels'
import { useCells, useStageContext } from '../stage-context'
import { subjectId } from '../surface/surface-geometry'
import type { WorkloadChain } from '../workloads/workload-chains'
import { machineSummaries } from './machine-summaries'
import { type OverviewScene, type OverviewService, overviewGrids } from './overview-scene'

export function useOverviewScene(): OverviewScene {
  const session = useSession()
  const { views, model, layout } = useStageContext()
  const cells = useCells()
  const sources = useMemo(() => {
    const { endpoints, entryPoints: entryPointsByPath } = viewsOf(session)
    const { services, access } = session.cluster
    return {
      summaries: machineSummaries(session),
      services: derive([endpoints, entryPointsByPath, services, access], () => {
        const serviceEntries = [...endpoints.get()].map(([key, all]): OverviewService => {
          return { key, total: all.length, ready: all.filter((e) => e.ready).length }
        })
        const entryPoints = [...entryPointsByPath.get().values()].map(
          ({ path, backends, address }): OverviewService => {
            return { key: path, total: backends.length, ready: address ? backends.length : 0 }
          },
        )
        const unknown = services
          .all()
          .filter(({ metadata }) => blindSpotOf(session, ENDPOINTSLICES, metadata.namespace))
          .map((one): OverviewService => ({ key: keyOf(one), total: 0, ready: 0, isUnknown: true }))
        return new Map(
          [...serviceEntries, ...entryPoints, ...unknown].map((entry) => [entry.key, entry]),
        )
      }),
    }
  }, [session])
  const summaries = useValue(sources.summaries)
  const services = useValue(sources.services)
  const disks = usePlacedDisks()
  const emptyText = useEmptyText()
  const controlPlaneText = useControlPlaneText()
  const grids = useMemo(
    () => overviewGrids(cells, layout, model.masters),
    [cells, layout, model.masters],
  )
  const chains = useValue(views.chains)
  const hues = useValue(huesOf(session)).workloads
  const planes = useValue(planeLabelsOf(session))
  const progress = useMemo(() => progressOf(chains, layout, hues), [chains, layout, hues])
  const hiddenChains = chains.filter(
    ({ root }) => !layout.chips.has(subjectId(root.subject)),
  ).length
  return useMemo(() => {
    const row = { progress, hiddenChains, emptyText, planes }
    return { model, layout, cells, summaries, services, disks, controlPlaneText, grids, ...row }
  }, [
    model,
    layout,
    cells,
    summaries,
    services,
    disks,
    controlPlaneText,
    grids,
    progress,
    hiddenChains,
    emptyText,
    planes,
  ])
}

/** Returns the name, count and hue of each workload card. A ReplicaSet is named by its revision, or else `rs`. */
function progressOf(
  chains: readonly WorkloadChain[],
  { chips }: StageLayout,
  hues: HueMap,
): OverviewScene['progress'] {
  const entries = chains
    .flatMap(({ root, owned }) => [root, ...owned])
    .flatMap(({ subject, key, shortName, revision, progress }) => {
      const id = subjectId(subject)
      if (!progress || !chips.has(id)) return []
      const name = shortName || (revision?.text ?? 'rs')
      return [
        [id, { name, count: `${progress.done}/${progress.desired}`, hue: hues[key] ?? 0 }] as const,
      ]
    })
  return Object.fromEntries(entries)
}
