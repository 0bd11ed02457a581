// What a lesson or Explain asks the stage to show, and what the user has changed about it. None of
// it is saved. It outlives a session, because Back opens another one.
import type {
  CloseUp,
  ComponentId,
  RuleMark,
  StageDirection,
  StageTarget,
} from '#engine/lab/lessons/stage-direction'
import type { Page } from '../owners/page'
import { pageStore } from '../owners/stores'
import { shareStructure } from '../sources/structural-sharing'
import { type Arrangement, arrangementStore } from './arrangement-state'
import { filterStore } from './filter-state'
import { viewStore } from './view-settings'

export interface DirectionState {
  readonly lesson?: StageDirection | undefined
  /** Takes precedence over the lesson's direction. */
  readonly follow?: StageDirection | undefined
  /** The direction in effect. Its unchanged parts keep their identity. */
  readonly shown: StageDirection
}

const UNDIRECTED: StageDirection = { focus: [] }

const NO_PICTURE = { open: undefined, beside: undefined, rule: undefined }

export const directionStore = pageStore<DirectionState>(() => ({ shown: UNDIRECTED }))

function show(page: Page, changes: Partial<StageDirection>): void {
  directionStore(page).setState(({ shown }) => ({
    shown: shareStructure(shown, { ...shown, ...changes }),
  }))
}

/**
 * Sets or withdraws the direction of a source, and discards the user's changes. While Explain moves
 * from row to row, the user's choice of view stays.
 */
export function direct(
  page: Page,
  source: 'lesson' | 'follow',
  direction: StageDirection | undefined,
): void {
  const before = directionStore(page).getState()
  if (direction === before[source]) return
  directionStore(page).setState({ [source]: direction })
  if (source === 'lesson' && before.follow) return
  if (before.follow && direction)
    show(page, { ...NO_PICTURE, ...direction, view: before.shown.view })
  else restoreDirection(page)
}

/** The resources that only App draws: ServiceAccounts, roles and bindings. */
const ACCESS_RESOURCES = /^(sa|serviceaccounts?|(cluster)?role(binding)?s?)(\.|$)/

/** Shows what Explain or the lesson asks for, in front of the tables and without a filter. */
export function restoreDirection(page: Page): void {
  const { lesson, follow } = directionStore(page).getState()
  const { view, focus, open, beside, rule, lines } = follow ?? lesson ?? UNDIRECTED
  const needsStage = focus.length > 0 || open !== undefined
  if (needsStage) filterStore(page.shown).getState().clear()
  const saved = needsStage ? arrangementStore(page).getState().arrangement : undefined
  const needsApp = focus.some(
    (one) => one.type === 'objects' && ACCESS_RESOURCES.test(one.resource),
  )
  show(page, { view: needsApp ? 'app' : (view ?? saved), focus, open, beside, rule, lines })
}

/** Opens a close-up for the user, or closes all. One that is kept stays beside another of its kind. */
export function openCloseUp(page: Page, open: CloseUp | undefined): void {
  const { beside } = directionStore(page).getState().shown
  show(page, { open, beside: beside?.kind === open?.kind ? beside : undefined, rule: undefined })
}

/** Keeps a close-up on the stage when the next one of its kind opens, or closes the kept one. */
export function keepCloseUp(page: Page, beside: CloseUp | undefined): void {
  show(page, { beside })
}

/** Marks a rule's wires, which only App has. Undefined removes the mark. */
export function markRule(page: Page, rule: RuleMark | undefined): void {
  show(page, rule ? { ...NO_PICTURE, rule, view: 'app' } : { rule })
}

export function widenFocus(page: Page, target: StageTarget): void {
  show(page, { focus: [...directionStore(page).getState().shown.focus, target] })
}

/** Drops the focus and the close-up until the next direction. */
export function showEverything(page: Page): void {
  show(page, { focus: [], ...NO_PICTURE })
}

export const OPENED_COMPONENTS: { readonly [kind in CloseUp['kind']]?: ComponentId } = {
  'api-server': 'kube-apiserver',
  etcd: 'etcd',
  controller: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
}

/** Returns the target for the card that a close-up grows out of. */
export function openedTarget({ kind, objects }: CloseUp): StageTarget {
  if (kind === 'cloud') return { type: 'cloud' }
  const component = OPENED_COMPONENTS[kind]
  if (component) return { type: 'component', component }
  return objects ?? { type: 'objects', resource: kind === 'service' ? kind : 'pod' }
}

export type StageView = Arrangement | 'tables'

/** Returns the view in effect: the direction's, or else the saved one. */
export function stageView(page: Page): StageView {
  const saved = viewStore(page).getState().tablesOpen
    ? 'tables'
    : arrangementStore(page).getState().arrangement
  return directionStore(page).getState().shown.view ?? saved
}

export function useStageView(): StageView {
  const directed = directionStore.use(({ shown }) => shown.view)
  const tablesOpen = viewStore.use((state) => state.tablesOpen)
  const arrangement = arrangementStore.use((state) => state.arrangement)
  return directed ?? (tablesOpen ? 'tables' : arrangement)
}

/** Switches to the view that the user chose, and saves it. */
export function chooseView(page: Page, view: StageView): void {
  if (view !== 'tables') arrangementStore(page).getState().set(view)
  viewStore(page)
    .getState()
    .set({ tablesOpen: view === 'tables' })
  show(page, { view: undefined, ...(view !== 'app' && { rule: undefined }) })
}

export function toggleTables(page: Page): void {
  chooseView(
    page,
    stageView(page) === 'tables' ? arrangementStore(page).getState().arrangement : 'tables',
  )
}

/** Switches between Machines and App. If the tables are open, it only closes them. */
export function nextArrangement(page: Page): void {
  if (stageView(page) === 'tables') toggleTables(page)
  else chooseView(page, stageView(page) === 'app' ? 'machines' : 'app')
}
