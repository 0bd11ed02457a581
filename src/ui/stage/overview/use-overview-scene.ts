import { useMemo } from 'react'
import { keyOf } from '../../../api/object'
import { ENDPOINTSLICES } from '../../../api/resources'
import { viewsOf } from '../../kinds/cluster/views'
import { gapOf } from '../../kinds/cluster/visibility'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useControlPlaneText } from '../cards/control-plane-card'
import { usePlacedDisks } from '../disks/placed-disks'
import { useEmptyText } from '../empty-text'
import { useCells, useStageContext } from '../stage-context'
import { machineSummaries } from './machine-summaries'
import { type OverviewScene, type OverviewService, overviewGrids } from './overview-scene'

/** Returns the current scene for the overview. */
export function useOverviewScene(): OverviewScene {
  const session = useSession()
  const { model, layout } = useStageContext()
  const cells = useCells()
  const sources = useMemo(() => {
    const views = viewsOf(session)
    const { services, access } = session.cluster
    return {
      summaries: machineSummaries(session),
      services: derive([views.endpoints, views.gates, services, access], () => {
        const serviceEntries = [...views.endpoints.get()].map(([key, all]): OverviewService => {
          return { key, total: all.length, ready: all.filter((e) => e.ready).length }
        })
        const gates = [...views.gates.get().values()].map(
          ({ path, backends, address }): OverviewService => {
            return { key: path, total: backends.length, ready: address ? backends.length : 0 }
          },
        )
        const unknown = services
          .all()
          .filter(({ metadata }) => gapOf(session, ENDPOINTSLICES, metadata.namespace))
          .map((one): OverviewService => ({ key: keyOf(one), total: 0, ready: 0, isUnknown: true }))
        return new Map([...serviceEntries, ...gates, ...unknown].map((entry) => [entry.key, entry]))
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
  return useMemo(
    () => ({
      model,
      layout,
      cells,
      summaries,
      services,
      disks,
      emptyText,
      controlPlaneText,
      grids,
    }),
    [model, layout, cells, summaries, services, disks, emptyText, controlPlaneText, grids],
  )
}
