// Directs the stage during a story, and opens the close-up of each row's actor if the user asks.
import { useEffect } from 'react'
import type { StoryRow } from '#engine/lab/explanations/story'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { Toggle } from '../base/controls/toggle'
import { targetOfObject } from '../session/objects/object-path'
import { usePage } from '../session/owners/contexts'
import { pageStore } from '../session/owners/stores'
import { storyStore } from '../session/teaching/story-state'
import { direct, directionStore } from '../session/view/direction-state'
import { playbackStore } from './playback-state'

const actorCloseUpStore = pageStore(() => ({ isOn: false }))

/**
 * Returns the close-up that shows a row. A kubelet's work is shown by its pod, kube-proxy's by its
 * Service, and the user's request by the API server. Undefined if there is none, as for a power cut.
 */
function closeUpOfRow({ from, to, object, reconciled, isRefused }: StoryRow): CloseUp | undefined {
  const { component, machine } = from.type === 'component' ? from : { component: '', machine: '' }
  const objects = object && targetOfObject(object)
  const pod = object?.kind === 'Pod' ? objects : undefined
  const isRequest = to.type === 'component' && to.component === 'kube-apiserver'
  const request = isRequest ? ({ kind: 'api-server', machine: to.machine } as const) : undefined
  if (isRefused) return request
  if (from.type === 'object') return { kind: 'controller', objects: targetOfObject(from.object) }
  if (reconciled) return { kind: 'controller', machine, objects: targetOfObject(reconciled) }
  switch (component) {
    case 'etcd':
      return { kind: 'etcd', machine }
    case 'kube-apiserver':
      return { kind: 'api-server', machine }
    case 'kube-controller-manager':
      return { kind: 'controller', machine }
    case 'kube-scheduler':
      return { kind: 'scheduler', machine, objects: pod }
    case 'kube-proxy':
      return object?.kind === 'Service' ? { kind: 'service', objects } : undefined
    case '':
      return request
    default:
      return pod && { kind: 'pod', objects }
  }
}

export function useExplainDirection(): void {
  const page = usePage()
  const { isOn } = actorCloseUpStore.use()
  const ownsMoment = storyStore.use((state) => state.ownsMoment)
  const number = storyStore.use((state) => state.arrow?.number)
  useEffect(() => {
    // Only Machines shows components.
    const open = isOn ? directionStore(page).getState().follow?.open : undefined
    const isDirecting = ownsMoment || directionStore(page).getState().follow?.open
    if (isDirecting) direct(page, 'follow', { view: 'machines', focus: [], open })
  }, [ownsMoment, isOn])
  useEffect(() => {
    // Between two rows there is no arrow, and the last close-up stays.
    const row = isOn && number && playbackStore(page).getState().story?.rows[number - 1]
    if (row) direct(page, 'follow', { view: 'machines', focus: [], open: closeUpOfRow(row) })
  }, [isOn, number])
  const isClosedByUser = directionStore.use(({ follow, shown }) => !!follow?.open && !shown.open)
  useEffect(() => {
    if (isClosedByUser) actorCloseUpStore(page).setState({ isOn: false })
  }, [isClosedByUser])
  useEffect(() => () => direct(page, 'follow', undefined), [])
}

export function CloseUpToggle() {
  const page = usePage()
  const { isOn } = actorCloseUpStore.use()
  return (
    <div className="px-3 py-1.5">
      <Toggle isOn={isOn} onChange={(next) => actorCloseUpStore(page).setState({ isOn: next })}>
        Show close-ups
      </Toggle>
    </div>
  )
}
