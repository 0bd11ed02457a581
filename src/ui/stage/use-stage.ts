// Collects the inputs of the Machines view's layout, and computes that layout.

import { useMemo } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { isExam, workersMax } from '#engine/lab/spec/spec'
import { supports } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived, useValue } from '../session/sources/hooks'
import { storyStore } from '../session/teaching/story-state'
import { curtainStore } from '../session/view/curtain-state'
import { directionStore } from '../session/view/direction-state'
import { viewStore } from '../session/view/view-settings'
import { chooseLayout, mayFold, type Scene, wantsRows } from './choose-layout'
import type { FocusRequest } from './focus/focus-input'
import { faultsOf } from './focus/machine-faults'
import { stageFocusOf } from './focus/stage-focus'
import { balancerKey, VISITORS } from './layout/service-row'
import type { StageLayout } from './layout/stage-layout'
import { SMALL_WORKERS_MAX } from './layout/stage-plan'
import { WAITING } from './pods/pod-index'
import { rowIdOf } from './rows/row'
import { rowScrollStore } from './rows/row-view'
import { isLargeAppOf, useRows } from './rows/use-rows'
import { orderBySide } from './split/split-layout'
import { useSplit } from './split/use-split'
import type { StageContextValue } from './stage-context'
import { type StageModel, type StageViews, stageViews } from './stage-model'
import type { FrameSize } from './surface/surface-geometry'

export function useStage({ width, height, typeScale }: FrameSize): StageContextValue {
  const session = useSession()
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  const views = useMemo(() => stageViews(session, showSystem), [session, showSystem])
  const all = useValue(views.model)
  const needs = useValue(views.needs)
  const split = useSplit()
  const isLargeApp = useValue(isLargeAppOf(session))
  const hasFrames = useValue(views.frames).length > 0
  const request = useFocusRequest(views, mayFold({ width }))
  const hasStory = storyStore.use((state) => !!state.ownsMoment)
  const isOpen = curtainStore.use((state) => state.isOpen)
  const scene = useMemo((): Scene => {
    const ordered = orderBySide(all, split)
    return {
      ...ordered,
      ...needs,
      width,
      height,
      typeScale,
      request,
      isLargeApp,
      hasFrames,
      terminalHost: isExam(session.spec) ? (all.workerMasters ?? all.masters)[0] : undefined,
      hasStory,
      isCurtainOpen: isOpen,
      zones: new Map(ordered.zones),
      hasCurtain: session.spec.hosted,
      hasProvider: session.spec.provider === 'cloud',
      canAddWorker:
        supports(session, 'setup') && !session.page.isPlayer && all.workers.length < workersMax,
    }
  }, [
    session,
    all,
    needs,
    split,
    request,
    width,
    height,
    typeScale,
    isLargeApp,
    hasFrames,
    hasStory,
    isOpen,
  ])
  const hasRows = useMemo(() => wantsRows(scene), [scene])
  const rows = useRows(views, hasRows)
  const { first } = rowScrollStore.use()
  return useMemo(() => {
    const rowOf = (pod: Pod) => rowIdOf(pod, session.cluster.jobs)
    const layout = chooseLayout(scene, rows && { rows, first, rowOf })
    return { views, model: placedModel(all, layout), layout }
  }, [session, views, all, scene, rows, first])
}

/** Returns what a reduced layout must show. Undefined for a real cluster, or if nothing calls for such a layout. */
function useFocusRequest(
  { podIndex, workers }: StageViews,
  foldsMasters: boolean,
): FocusRequest | undefined {
  const session = useSession()
  const opened = directionStore.use(({ shown }) => shown.open?.kind)
  const isNeeded =
    directionStore.use(({ shown }) => shown.focus.length > 0) ||
    opened !== undefined ||
    foldsMasters
  return useDerived(() => {
    const [focus, faults] = [stageFocusOf(session), faultsOf(session)]
    return derive(isNeeded ? [focus, faults, podIndex, workers] : [], () => {
      if (!isNeeded || session.lab.get()?.isInferred) return undefined
      const { targets = [], kinds = [] } = focus.get() ?? {}
      const { locations } = podIndex.get()
      const isFew = locations.size <= SMALL_WORKERS_MAX && workers.get().size > SMALL_WORKERS_MAX
      const hosts = isFew ? [...locations.keys()].sort() : undefined
      return {
        targets,
        kinds,
        opened,
        hosts,
        faults: faults.get(),
        hasWaitingPods: locations.has(WAITING),
      }
    })
  }, [session, podIndex, workers, opened, isNeeded])
}

/** Returns the model with only the machines, cloud load balancers and Visitors that have a card in the layout. */
function placedModel(all: StageModel, { machines, trafficCards }: StageLayout): StageModel {
  const placed = (ids: readonly string[]) => ids.filter((id) => machines.has(id))
  const { clients, balancers, masters, etcd, workers } = all
  return {
    ...all,
    clients: placed(clients),
    balancers: placed(balancers),
    masters: placed(masters),
    etcd: placed(etcd),
    workers: placed(workers),
    hiddenMasters: placed(masters).length > 0 ? undefined : masters,
    hidden: [clients, balancers, masters, etcd, workers].flat().filter((id) => !machines.has(id)),
    cloudBalancers: all.cloudBalancers?.filter((key) => trafficCards.has(balancerKey(key))),
    hasVisitors: trafficCards.has(VISITORS),
  }
}
