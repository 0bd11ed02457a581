// Scrolls the rows under the workers' headers, by whole rows.

import { useOptionsStore, useReactFlowStoreApi } from '@xyflow/react'
import { ChevronDown, ChevronUp } from 'lucide-react'
import { useEffect, useEffectEvent, useRef } from 'react'
import { splitKey } from '#engine/api/object'
import { isAlarm } from '#engine/lab/diagnosis/alarms'
import { entryOf, objectId } from '#engine/lab/diagnosis/diagnosis'
import { diagnosisOf } from '../../kinds/cluster/diagnosis'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { useLab, useValue } from '../../session/sources/hooks'
import { type Subject, sameSubject } from '../../session/subject'
import { Card } from '../cards/card'
import { type StageContextValue, useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import type { StageRow } from './row'
import { chainsByRow, headingOf, ROWS_ABOVE, ROWS_BELOW } from './row-chips'
import { rowScrollStore } from './row-view'

/** How far a wheel or a finger moves for one row, in screen pixels. */
const ROW_TRAVEL = 28

const scrollTo = ({ run }: Page, first: number) => rowScrollStore(run).setState({ first })

export const setFrameOpen = ({ run }: Page, namespace: string, isOpen: boolean) =>
  rowScrollStore(run).setState((state) => ({ isOpen: { ...state.isOpen, [namespace]: isOpen } }))

/** Scrolls to a row. If the row is the heading of a collapsed namespace frame, expands that frame. */
function reveal(page: Page, all: readonly StageRow[], row: StageRow): void {
  if (row.folded?.[0]) setFrameOpen(page, row.namespace, true)
  scrollTo(page, all.indexOf(row))
}

/** Scrolls to a subject's row. Returns whether it has one that was out of view. */
export function scrollToSubject(
  page: Page,
  { views, layout }: StageContextValue,
  subject: Subject,
): boolean {
  const { rows } = layout
  const chains = chainsByRow(views.chains.get())
  const pod = subject.kind === 'pod' ? views.podIndex.get().pod(subject.key)?.pod : undefined
  const holdsSubject = ({ id, cards, folded, namespace, isFramed }: StageRow): boolean => {
    if (folded?.some(holdsSubject)) return true
    if (pod) return id === rows?.rowOf(pod)
    const chip = views.chains.get().find(({ root }) => sameSubject(root.subject, subject))?.root
    if (chip && isFramed && headingOf(chip) === namespace) return true
    const isCard = subject.kind !== 'deployment' && cards.includes(subject.key)
    const { root, autoscaler } = chains.get(id) ?? {}
    return isCard || [root, autoscaler].some((one) => sameSubject(one?.subject, subject))
  }
  const row = rows?.all.find(holdsSubject)
  if (!rows || !row || (rows.shown.has(row.id) && !row.folded?.some(holdsSubject))) return false
  reveal(page, rows.all, row)
  return true
}

/** Shows the heading of the workload rows or, if they don't all fit, how many are hidden above and below. */
export function RowScroll() {
  const { all, first, firstMax, shown, head, foot } = useStageContext().layout.rows!
  useScrollGestures()
  useScrollToAction()
  if (firstMax === 0) {
    return (
      <Card rect={head}>
        <p className="column-heading">You want</p>
      </Card>
    )
  }
  return (
    <>
      <Card rect={head}>
        <Edge id={ROWS_ABOVE} hidden={all.slice(0, first).reverse()} next={first - shown.size} />
      </Card>
      <Card rect={foot}>
        <Edge id={ROWS_BELOW} hidden={all.slice(first + shown.size)} next={first + shown.size} />
      </Card>
    </>
  )
}

const objectIdsOf = (row: StageRow): readonly string[] =>
  row.folded?.flatMap(objectIdsOf) ??
  [row, ...row.cards.map((key) => ({ kind: 'Service', ...splitKey(key) }))].map(objectId)

/** Returns the rows whose workload or Service is diagnosed as stuck, or as waiting for an abnormal reason. */
export function useBrokenRows(rows: readonly StageRow[]): readonly StageRow[] {
  const diagnosis = useValue(diagnosisOf(useSession()))
  return rows.filter((row) =>
    objectIdsOf(row)
      .flatMap((id) => entryOf(diagnosis, id) ?? [])
      .some(isAlarm),
  )
}

/** Scrolls once per user action, such as Apply, to the first row that it affects, unless one is already in view. */
function useScrollToAction(): void {
  const page = usePage()
  const { all, shown } = useStageContext().layout.rows!
  const action = useLab((lab) => lab?.report?.action, [])
  const entries = useLab((lab) => lab?.report?.entries, [])
  const seen = useRef({ all, action })
  useEffect(() => {
    const before = seen.current
    const subjects = all.filter(
      (row) =>
        !before.all.some(({ id, replicas }) => id === row.id && replicas === row.replicas) ||
        objectIdsOf(row).some((id) => entries?.includes(id)),
    )
    seen.current = { all, action: subjects[0] ? action : before.action }
    const isInView = subjects.some(({ id, folded }) => shown.has(id) && !folded?.[0])
    if (action !== before.action && subjects[0] && !isInView) reveal(page, all, subjects[0])
  }, [all, shown, action, entries])
}

interface EdgeProps {
  readonly id: string
  /** The rows that are out of view in this button's direction, the nearest first. */
  readonly hidden: readonly StageRow[]
  /** The first row of the next page. */
  readonly next: number
}

/** A button that scrolls to the nearest broken row, or by a page. It stays at the list's end to keep its focus. */
function Edge({ id, hidden, next }: EdgeProps) {
  const session = useSession()
  const { all, first } = useStageContext().layout.rows!
  const broken = useBrokenRows(hidden)
  const [Icon, side, end] =
    id === ROWS_ABOVE ? [ChevronUp, 'above', 'You want'] : [ChevronDown, 'below', 'End of list']
  return (
    <StageButton
      id={id}
      className="quiet-button row-edge nopan"
      aria-disabled={!hidden[0]}
      data-testid={id}
      data-tone={broken[0] && 'red'}
      onClick={(event) => {
        event.stopPropagation()
        if (broken[0]) reveal(session.page, all, broken[0])
        else scrollTo(session.page, next)
      }}
      onKeyDown={(event) => {
        const [key, step] = id === ROWS_ABOVE ? ['ArrowUp', -1] : ['ArrowDown', 1]
        if (event.key !== key || !hidden[0]) return
        event.stopPropagation()
        scrollTo(session.page, first + step)
      }}
    >
      {hidden[0] ? (
        <>
          <Icon size={14} aria-hidden />
          {broken[0]
            ? `${hidden.length} ${side}, ${broken.length} broken`
            : `${hidden.length} more ${side}`}
        </>
      ) : (
        end
      )}
    </StageButton>
  )
}

/** The wheel and one finger scroll the rows, unless the user has zoomed in and pans instead. */
function useScrollGestures(): void {
  const page = usePage()
  const flow = useReactFlowStoreApi().viewportStore
  const pane = useOptionsStore((state) => state.domNode)
  const { rows, scale } = useStageContext().layout
  const { firstMax } = rows!
  const scrolls = useEffectEvent(() => firstMax > 0 && flow.getState().transform[2] <= scale)
  const scrollBy = useEffectEvent((count: number) => {
    const first = Math.max(0, Math.min(firstMax, rowScrollStore(page.run).getState().first))
    scrollTo(page, first + count)
  })
  useEffect(() => {
    let [travel, fingerY] = [0, 0]
    const move = (event: Event, distance: number) => {
      if (!scrolls()) return
      event.stopPropagation()
      travel += distance
      if (Math.abs(travel) >= ROW_TRAVEL) scrollBy(Math.trunc(travel / ROW_TRAVEL))
      travel %= ROW_TRAVEL
    }
    const onTouch = (event: TouchEvent) => {
      const { clientY } = event.touches[0]!
      if (event.type === 'touchmove' && event.touches.length === 1) move(event, fingerY - clientY)
      fingerY = clientY
    }
    const ended = new AbortController()
    const options = { capture: true, passive: true, signal: ended.signal }
    pane?.addEventListener('wheel', (event) => event.ctrlKey || move(event, event.deltaY), options)
    for (const type of ['touchstart', 'touchmove'] as const)
      pane?.addEventListener(type, onTouch, options)
    return () => ended.abort()
  }, [pane])
}
