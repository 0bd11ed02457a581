// What a lesson or Follow asks the stage to show, and what the user has changed about it. None of
// it is saved. It outlives a session, because Back opens another one.
import type { CloseUp, ComponentId, StageDirection, StageTarget } from '../../lab/stage-direction'
import { pageStore } from '../base/stores'
import { type Arrangement, useArrangement } from './arrangement-state'
import { useFilter } from './filter-state'
import { shareStructure } from './structural-sharing'
import { useView } from './view-settings'

interface DirectionState {
  readonly lesson?: StageDirection | undefined
  /** Takes precedence over the lesson's direction. */
  readonly follow?: StageDirection | undefined
  /** The direction in effect. Its unchanged parts keep their identity. */
  readonly shown: StageDirection
}

const UNDIRECTED: StageDirection = { focus: [] }

export const useDirection = pageStore<DirectionState>(() => ({ shown: UNDIRECTED }))

function show(changes: Partial<StageDirection>): void {
  useDirection.setState(({ shown }) => ({ shown: shareStructure(shown, { ...shown, ...changes }) }))
}

/**
 * Sets or withdraws the direction of a source, and discards the user's changes. While Follow moves
 * from row to row, the user's choice of view stays.
 */
export function direct(source: 'lesson' | 'follow', direction: StageDirection | undefined): void {
  const before = useDirection.getState()
  if (direction === before[source]) return
  useDirection.setState({ [source]: direction })
  if (source === 'lesson' && before.follow) return
  if (before.follow && direction) show({ focus: direction.focus, open: direction.open })
  else restoreDirection()
}

/** Shows what Follow or the lesson asks for, in front of the tables and without a filter. */
export function restoreDirection(): void {
  const { lesson, follow } = useDirection.getState()
  const { view, focus, open } = follow ?? lesson ?? UNDIRECTED
  const needsStage = focus.length > 0 || open !== undefined
  if (needsStage) useFilter.getState().clear()
  const saved = needsStage ? useArrangement.getState().arrangement : undefined
  show({ view: view ?? saved, focus, open })
}

/** Opens a close-up for the user, or closes the open one. */
export function openCloseUp(open: CloseUp | undefined): void {
  show({ open })
}

export function widenFocus(target: StageTarget): void {
  show({ focus: [...useDirection.getState().shown.focus, target] })
}

/** Drops the focus and the close-up until the next direction. */
export function showEverything(): void {
  show({ focus: [], open: undefined })
}

export const OPENED_COMPONENTS: { readonly [kind in CloseUp['kind']]?: ComponentId } = {
  'api-server': 'kube-apiserver',
  etcd: 'etcd',
  controller: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
}

/** Returns the target for the card that a close-up grows out of. */
export function openedTarget({ kind, objects }: CloseUp): StageTarget {
  const component = OPENED_COMPONENTS[kind]
  if (component) return { type: 'component', component }
  return objects ?? { type: 'objects', resource: kind }
}

export type StageView = Arrangement | 'tables'

/** Returns the view in effect: the direction's, or else the saved one. */
export function stageView(): StageView {
  const saved = useView.getState().tablesOpen ? 'tables' : useArrangement.getState().arrangement
  return useDirection.getState().shown.view ?? saved
}

export function useStageView(): StageView {
  const directed = useDirection(({ shown }) => shown.view)
  const tablesOpen = useView((state) => state.tablesOpen)
  const arrangement = useArrangement((state) => state.arrangement)
  return directed ?? (tablesOpen ? 'tables' : arrangement)
}

/** Switches to the view that the user chose, and saves it. */
export function chooseView(view: StageView): void {
  if (view !== 'tables') useArrangement.getState().set(view)
  useView.getState().set({ tablesOpen: view === 'tables' })
  show({ view: undefined })
}

export function toggleTables(): void {
  chooseView(stageView() === 'tables' ? useArrangement.getState().arrangement : 'tables')
}

/** Switches between Machines and App. If the tables are open, it only closes them. */
export function nextArrangement(): void {
  if (stageView() === 'tables') toggleTables()
  else chooseView(stageView() === 'app' ? 'machines' : 'app')
}
