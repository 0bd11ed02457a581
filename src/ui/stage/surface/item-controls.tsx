// The small controls of one item: the one under the pointer, else the focused or selected
// one. They aren't inside the item, because a button may not contain buttons.
import { askedCountsStore, countKey } from '../../kinds/workloads/counts'
import './controls.css'
import { ZoomIn } from 'lucide-react'
import { type RefObject, useEffect, useState } from 'react'
import { closeUpActions } from '../../commands/close-up-actions'
import { useSession } from '../../session/owners/contexts'
import { useAll } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { uiStore } from '../../session/view/ui-state'
import { PodControls, usePodGestures } from '../pods/pod-controls'
import { ItemButton } from '../stage-item'
import { Stepper, useCounts } from '../workloads/stepper'
import { type SurfaceGeometry, subjectAt, subjectId } from './surface-geometry'
import { useZoomLevel } from './zoom-level'

const MAGNIFIED_KINDS = ['pod', 'service', 'component', 'provider']
/** The delay before the controls hide, because the pointer may cross the background on its way to them. */
const LEAVE_DELAY_MS = 250

interface Props {
  readonly frame: RefObject<HTMLElement | null>
  readonly geometry: SurfaceGeometry
}

export default function ItemControls({ frame, geometry }: Props) {
  const hovered = useItemAt(frame, 'pointerover', 'pointerleave')
  const focused = useItemAt(frame, 'focusin', 'focusout')
  const selection = uiStore.use((state) => state.selection)
  const hasCards = useZoomLevel() !== 'overview'
  usePodGestures(frame)
  useTabToControls(frame)
  const subject = [hovered, focused, selection].find(
    (one) => one && [...MAGNIFIED_KINDS, 'deployment', 'object'].includes(one.kind),
  )
  return (
    hasCards &&
    subject && (
      <Controls key={subjectId(subject)} frame={frame} geometry={geometry} subject={subject} />
    )
  )
}

/** Makes Tab move from an item to its controls, even if the Visitors card's buttons lie between them in the DOM. */
function useTabToControls(frame: Props['frame']): void {
  useEffect(() => {
    const ended = new AbortController()
    const onKeyDown = (event: KeyboardEvent) => {
      const isOnItem = (event.target as Element).matches('[data-subject]')
      const first = frame.current?.querySelector<HTMLElement>('.item-controls [tabindex="0"]')
      if (event.key !== 'Tab' || event.shiftKey || !isOnItem || !first) return
      event.preventDefault()
      first.focus()
    }
    frame.current?.addEventListener('keydown', onKeyDown, ended)
    return () => ended.abort()
  }, [frame])
}

/** Returns the item under the pointer or with keyboard focus. It stays current while either is on its controls. */
function useItemAt(
  frame: Props['frame'],
  enter: 'pointerover' | 'focusin',
  leave: 'pointerleave' | 'focusout',
): Subject | undefined {
  const [subject, setSubject] = useState<Subject>()
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const onEvent = (event: MouseEvent | FocusEvent) => {
      const element = event.type === enter ? event.target : event.relatedTarget
      clearTimeout(timer)
      if (element instanceof Element && element.closest('.item-controls')) return
      const next = subjectAt(element)
      if (event.type !== 'pointerover' || (next && next.kind !== 'machine')) setSubject(next)
      else timer = setTimeout(() => setSubject(next), LEAVE_DELAY_MS)
    }
    const ended = new AbortController()
    for (const type of [enter, leave]) frame.current?.addEventListener(type, onEvent, ended)
    return () => ended.abort()
  }, [frame, enter, leave])
  return subject
}

const FIELD_WORDS = { replicas: '', minReplicas: 'min', maxReplicas: 'max' }

function Controls({ frame, geometry, subject }: Props & { readonly subject: Subject }) {
  const session = useSession()
  // A pod can get another cell while the geometry stays the same.
  useAll(session.cluster.pods)
  const counts = useCounts(subject)
  const asked = askedCountsStore.use()
  const id = subjectId(subject)
  const rect = geometry.rects().has(id) && geometry.rectOf(subject)
  const isOnCard = frame.current?.querySelector(`[data-stepper="${CSS.escape(id)}"]`)
  const [closeUp] = MAGNIFIED_KINDS.includes(subject.kind) ? closeUpActions(session, subject) : []
  if (!rect || (subject.kind !== 'pod' && !closeUp && (counts.length === 0 || isOnCard)))
    return null
  const style = { left: rect.x + rect.width, top: rect.y + rect.height }
  return (
    <div className="floating item-controls nopan" style={style}>
      {closeUp && (
        <ItemButton subject={subject} label={closeUp.label} onPress={closeUp.run}>
          <ZoomIn size={14} aria-hidden />
        </ItemButton>
      )}
      {subject.kind === 'pod' && <PodControls subject={subject} />}
      {counts.map((count) => (
        <Stepper key={count.field} subject={subject} count={count}>
          {FIELD_WORDS[count.field]} <b>{asked[countKey(count)] ?? count.value}</b>
        </Stepper>
      ))}
    </div>
  )
}
