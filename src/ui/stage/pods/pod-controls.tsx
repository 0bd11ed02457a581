import { X } from 'lucide-react'
import { type RefObject, useEffect } from 'react'
import { controllerOf, splitKey } from '#engine/api/object'
import { distance } from '../../base/rect'
import { bindKeys, shortcutHandler } from '../../commands/keys'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { hidesExplanations, spoilersOf } from '../../session/teaching/spoilers'
import { notify, postNotice, uiStore } from '../../session/view/ui-state'
import { ItemButton } from '../stage-item'
import { subjectAt } from '../surface/surface-geometry'

/** A pointer that moves less than this makes a click. */
const DRAG_MIN_PX = 16

/** The delete button that appears at a pod on the stage. */
export function PodControls({ subject }: { readonly subject: Subject }) {
  const session = useSession()
  const label = `Delete pod ${splitKey(subject.key).name}`
  return (
    <ItemButton subject={subject} label={label} onPress={() => deletePod(session, subject)}>
      <X size={14} aria-hidden />
    </ItemButton>
  )
}

/** Runs Delete from the pod's menu, or says why that is unavailable. */
async function deletePod(session: Session, subject: Subject): Promise<void> {
  const { actionsFor } = await import('../../commands/actions')
  const action = actionsFor(session, subject).find(({ id }) => id === 'delete')
  const reason = action ? action.disabled : 'Already deleted from the API'
  if (reason) notify(session.page, `${splitKey(subject.key).name}: ${reason}.`)
  else action?.run()
}

/** Binds the Delete key, and answers a drag of a pod with an explanation instead of panning. */
export function usePodGestures(frame: RefObject<HTMLElement | null>): void {
  const session = useSession()
  useEffect(() => {
    const { page } = session
    const ended = new AbortController()
    const options = { capture: true, signal: ended.signal }
    const isOnPod = ({ target }: Event) => subjectAt(target)?.kind === 'pod'
    // A finger on a pod still scrolls the stage.
    frame.current?.addEventListener('mousedown', (e) => isOnPod(e) && e.stopPropagation(), options)
    frame.current?.addEventListener(
      'pointerdown',
      (e) => isOnPod(e) && watchDrag(session, e),
      options,
    )
    const unbind = bindKeys(page, {
      Delete(event) {
        const subject = subjectAt(event.target) ?? uiStore(page.run).getState().selection
        const isOnTab = event.target instanceof Element && event.target.closest('[role="tablist"]')
        if (subject?.kind !== 'pod' || event.repeat || isOnTab) return
        shortcutHandler(page, () => void deletePod(session, subject))(event)
      },
    })
    ended.signal.addEventListener('abort', unbind)
    return () => ended.abort()
  }, [session, frame])
}

function watchDrag(session: Session, start: PointerEvent): void {
  const pod = start.target as Element
  const place = pod.getBoundingClientRect()
  const ended = new AbortController()
  const check = (event: PointerEvent) => {
    if (distance(start, event) < DRAG_MIN_PX) return
    ended.abort()
    const hasScrolled = distance(place, pod.getBoundingClientRect()) > 1
    if (!hasScrolled && start.button === 0) explainDrag(session, subjectAt(pod)!)
  }
  addEventListener(start.pointerType === 'touch' ? 'pointerup' : 'pointermove', check, ended)
  for (const type of ['pointerup', 'pointercancel'])
    addEventListener(type, () => ended.abort(), ended)
}

/** What follows a pod's deletion, by the kind of its controller. */
const REPLACEMENTS: { readonly [kind: string]: string } = {
  none: "it's gone, because no controller owns it",
  Node: 'the kubelet recreates it on the same machine',
  DaemonSet: 'its DaemonSet creates a new pod for the same node',
  ReplicaSet: 'its ReplicaSet creates a new pod, and the scheduler picks its worker',
  StatefulSet: 'its StatefulSet creates a new pod, and the scheduler picks its worker',
}

function explainDrag(session: Session, subject: Subject): void {
  const pod = session.cluster.pods.get(subject.key)
  const rule = 'Pods never move.'
  const isLive = pod && !pod.metadata.deletionTimestamp
  const kind = (pod && controllerOf(pod)?.kind) ?? 'none'
  const fate = REPLACEMENTS[kind] ?? `its ${kind} creates a new pod if it needs one`
  const text =
    !isLive || hidesExplanations(spoilersOf(session.page))
      ? rule
      : `${rule} If you delete this one, ${fate}.`
  const action = isLive
    ? { label: 'Delete pod', run: () => deletePod(session, subject) }
    : undefined
  postNotice(session.page, { text, tone: 'plain', action })
}
