// Chooses the layout of Machines: the usual one, rows, or that of a focus.

import { useMemo } from 'react'
import type { Pod } from '../../api/generated/core-v1'
import { workersMax } from '../../lab/spec/spec'
import { focusOf } from '../kinds/cluster/focus'
import { supports } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { storyStore } from '../session/teaching/story-state'
import { curtainStore } from '../session/view/curtain-state'
import { directionStore } from '../session/view/direction-state'
import { TYPE_SCALE_MIN } from '../session/view/presenter-mode'
import { viewStore } from '../session/view/view-settings'
import { type FocusRequest, focusInput } from './focus/focus-input'
import { layOutFocus } from './focus/focus-layout'
import { faultsOf } from './focus/machine-faults'
import { balancerKey, VISITORS } from './layout/service-row'
import { LOW_HEIGHT } from './layout/sizes'
import { layOutStage, type StageInput, type StageLayout } from './layout/stage-layout'
import { SMALL_WORKERS_MAX } from './layout/stage-plan'
import { WAITING } from './pods/pod-index'
import { rowIdOf } from './rows/row'
import { layOutRows } from './rows/rows-layout'
import { rowScrollStore, useRows } from './rows/use-rows'
import { orderBySide } from './split/split-layout'
import { useSplit } from './split/use-split'
import type { StageContextValue } from './stage-context'
import { type StageModel, type StageViews, stageViews } from './stage-model'
import type { FrameSize } from './surface/surface-geometry'
import { CARDS_ZOOM_MAX } from './surface/zoom-level'

/**
 * Screen pixels reserved below the stage at every scale, for the React Flow attribution and the
 * X-ray note.
 */
export const FOOTER_HEIGHT = 14
/** A narrower stage folds its healthy masters, in screen pixels. */
const FOLD_WIDTH = 480
/** A low stage accepts a reduced layout that is this much too tall, because the usual one shows no pods there. */
const NEARLY_FITS = 1.25

export function useStage({ width, height, typeScale }: FrameSize): StageContextValue {
  const session = useSession()
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  const views = useMemo(() => stageViews(session, showSystem), [session, showSystem])
  const all = useValue(views.model)
  const needs = useValue(views.needs)
  const split = useSplit()
  const rows = useRows(views)
  const { first } = rowScrollStore.use()
  const request = useFocusRequest(views, height < LOW_HEIGHT || width < FOLD_WIDTH)
  const hasStory = storyStore.use((state) => state.ownsMoment)
  const isOpen = curtainStore.use((state) => state.isOpen)
  return useMemo(() => {
    const { hosted, provider } = session.spec
    const ordered = orderBySide(all, split)
    const curtain = { hasCurtain: true, masters: isOpen ? ordered.masters : [] }
    const canAddWorker =
      supports(session, 'setup') && !session.page.isPlayer && all.workers.length < workersMax
    const whole: StageInput = {
      ...ordered,
      ...needs,
      ...(hosted && curtain),
      canAddWorker,
      zones: new Map(ordered.zones),
      width: width / typeScale,
      height: (height - FOOTER_HEIGHT) / typeScale,
      presenterScaleMin: typeScale > 1 ? TYPE_SCALE_MIN / typeScale : undefined,
      hasProvider: provider === 'cloud',
    }
    const isHealthy =
      request !== undefined && [...all.masters, ...all.etcd].every((id) => !request.faults[id])
    const canFold =
      !hosted && isHealthy && all.masters.length > 1 && needs.masterLines === 0 && !hasStory
    const folded = canFold ? { ...curtain, isFolded: !isOpen } : undefined
    const rowOf = (pod: Pod) => rowIdOf(pod, session.cluster.jobs)
    const inRows =
      rows && !split && !request?.targets[0]
        ? layOutRows(
            {
              ...whole,
              ...((height < LOW_HEIGHT || width < FOLD_WIDTH) && folded),
              rows,
              first,
              rowOf,
            },
            CARDS_ZOOM_MAX / typeScale,
          )
        : undefined
    let layout = inRows ?? layOutStage(width < FOLD_WIDTH ? { ...whole, ...folded } : whole)
    const fits = (one: StageLayout, share = 1) => one.height * one.scale <= whole.height * share + 1
    const isCramped = (height < LOW_HEIGHT || width < FOLD_WIDTH) && !fits(layout)
    if (request && (request.targets.length > 0 || isCramped)) {
      const input = focusInput(whole, request)
      const { form, marked, ids } = input.worker
      // Many workers' cards need the overview, which only the usual layout has.
      const isSmall = (form === 'all' ? ids : marked).length <= SMALL_WORKERS_MAX
      const reduced = isSmall && layOutFocus(input, CARDS_ZOOM_MAX / typeScale)
      if (reduced && (!input.showsAll || fits(reduced, NEARLY_FITS))) layout = reduced
    }
    return {
      views,
      model: placedModel(all, layout),
      layout: {
        ...layout,
        workerMasters: all.workerMasters,
        scale: layout.scale * typeScale,
        canAddWorker: canAddWorker && all.workers.every((id) => layout.machines.has(id)),
      },
    }
  }, [
    session,
    views,
    all,
    needs,
    split,
    request,
    rows,
    width,
    height,
    typeScale,
    first,
    hasStory,
    isOpen,
  ])
}

/** Undefined for a real cluster, and for a stage that has no focus and nothing to fold. */
function useFocusRequest({ podIndex }: StageViews, mayFold: boolean): FocusRequest | undefined {
  const session = useSession()
  const opened = directionStore.use(({ shown }) => shown.open?.kind)
  const isNeeded =
    directionStore.use(({ shown }) => shown.focus.length > 0) || opened !== undefined || mayFold
  const source = useMemo(() => {
    const [focus, faults] = [focusOf(session), faultsOf(session)]
    return derive(isNeeded ? [focus, faults, podIndex] : [], () => {
      if (!isNeeded || session.lab.get()?.isInferred) return undefined
      const { targets = [], kinds = [] } = focus.get() ?? {}
      const { locations } = podIndex.get()
      const hosts = locations.size > SMALL_WORKERS_MAX ? undefined : [...locations.keys()].sort()
      return {
        targets,
        kinds,
        opened,
        hosts,
        faults: faults.get(),
        hasWaitingPods: locations.has(WAITING),
      }
    })
  }, [session, podIndex, opened, isNeeded])
  return useValue(source)
}

/** Reduces the model to what has a card. */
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
