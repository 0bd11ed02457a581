import { useLayoutEffect, useRef } from 'react'
import { keyOf } from '#engine/api/object'
import { podMarksOf } from '../../kinds/pod/marks'
import { useSession } from '../../session/owners/contexts'
import { prefersReducedMotion } from '../surface/reduced-motion'
import type { Cell } from './cell-allocator'

const TRAVEL = { duration: 550, easing: 'cubic-bezier(0.45, 0, 0.2, 1)' }
/** If more pods than this are bound at once, they appear without an animation. */
const TRAVELING_PODS_MAX = 12

/**
 * Animates each newly bound pod from its placeholder on the workload's card to its cell on a machine. A pod from the
 * waiting area slides there without this hook. Returns the ref for the layer of the cells.
 */
export function useTravel(visible: readonly { readonly cell: Cell }[]) {
  const session = useSession()
  const table = session.cluster.pods
  const layer = useRef<HTMLDivElement>(null)
  const marks = podMarksOf(session)
  const previous = useRef({ table, visible, pods: table.all(), marks: marks.get() })
  useLayoutEffect(() => {
    const before = previous.current
    previous.current = { table, visible, pods: table.all(), marks: marks.get() }
    if (before.table !== table || before.pods.length === 0) return
    const fresh = visible.filter(({ cell }) => !cell.name && cell.pods[0]!.mark === 'new')
    if (fresh.length === 0) return
    const drawn = before.visible.map(({ cell }) => cell.pods[0]!.pod)
    const bound = before.pods.filter(
      (pod) => pod.spec.nodeName && before.marks[keyOf(pod)] !== 'born',
    )
    const known = new Set([...drawn, ...bound].map(({ metadata }) => metadata.uid))
    const arrived = fresh.filter(({ cell }) => !known.has(cell.pods[0]!.pod.metadata.uid))
    if (arrived.length > TRAVELING_PODS_MAX) return
    for (const { cell } of arrived) travel(layer.current!, cell)
  }, [table, visible, marks])
  return layer
}

function travel(layer: HTMLElement, { id, rect }: Cell): void {
  const element = layer.querySelector(`[data-subject="pod:${id}"]`)
  const from = layer
    .closest('.surface')
    ?.querySelector(`[data-pod="${id}"]`)
    ?.getBoundingClientRect()
  if (!element || !from?.width || prefersReducedMotion()) return
  const to = element.getBoundingClientRect()
  const zoom = to.width / rect.width
  const [x, y] = [rect.x + (from.x - to.x) / zoom, rect.y + (from.y - to.y) / zoom]
  const transform = `translate(${x}px, ${y}px) scale(${from.height / to.height})`
  element.animate([{ transform, offset: 0 }], TRAVEL)
}
