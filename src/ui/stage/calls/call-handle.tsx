import './call-handle.css'
import { Plus } from 'lucide-react'
import { type PointerEvent, useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { distance, type Point } from '../../base/rect'
import { canEditCalls, editCall, openAddCall } from '../../commands/workloads/call-actions'
import { callableServices } from '../../kinds/graph/call-edit'
import type { AppGraph, GraphNode } from '../../kinds/graph/graph'
import { graphOf } from '../../kinds/graph/source'
import { usePage, useSession } from '../../session/owners/contexts'
import { notify } from '../../session/view/ui-state'

/** A press that moves less than this is a click. */
const DRAG_MIN_PX = 6
const NO_TARGET = "Drop a call on a Service that the workload doesn't call yet."

interface Drag {
  readonly start: Point
  readonly end: Point
  /** The card under the pointer, and its Services. Undefined unless the workload can call one of them. */
  readonly target?: { readonly box: DOMRect; readonly services: readonly GraphNode[] } | undefined
}

/**
 * The handle that the user drags from a stand-in's workload to a Service, so that the workload calls it. A click opens
 * the dialog "Add a call", which is also in the card's menu. Mount it beside the card, in its React Flow node.
 */
export function CallHandle({ node }: { readonly node: GraphNode }) {
  const page = usePage()
  const session = useSession()
  const [drag, setDrag] = useState<Drag>()
  const press = useRef<Point>(undefined)
  const hasMoved = useRef(false)
  const end = () => {
    press.current = undefined
    setDrag(undefined)
  }
  useEscape(drag && end)
  if (node.owner || !canEditCalls(session)) return null
  const onMove = ({ clientX: x, clientY: y, currentTarget }: PointerEvent) => {
    if (!press.current || (!drag && distance(press.current, { x, y }) < DRAG_MIN_PX)) return
    hasMoved.current = true
    const box = currentTarget.getBoundingClientRect()
    const start = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
    const target = targetAt({ x, y }, graphOf(session).declared.get(), node.id)
    setDrag({ start, end: { x, y }, target })
  }
  const onDrop = () => {
    const [to, other] = drag?.target?.services ?? []
    if (other) openAddCall(page, node.id, to?.id)
    else if (to) void editCall(session, { from: node.id, to, change: 'add' })
    else if (drag) notify(page, NO_TARGET)
    end()
  }
  return (
    <>
      <button
        type="button"
        tabIndex={-1}
        className="call-handle nopan"
        aria-label={`Add a call from ${node.name}`}
        title="Drag to a Service to add a call"
        data-dragging={drag ? true : undefined}
        onPointerDown={(event) => {
          if (event.button !== 0) return
          event.currentTarget.setPointerCapture(event.pointerId)
          press.current = { x: event.clientX, y: event.clientY }
          hasMoved.current = false
        }}
        onPointerMove={onMove}
        onPointerUp={onDrop}
        onPointerCancel={end}
        onClick={(event) => {
          event.stopPropagation()
          if (!hasMoved.current) openAddCall(page, node.id)
        }}
      >
        <Plus size={12} strokeWidth={3} aria-hidden />
      </button>
      {drag && createPortal(<DragLine {...drag} />, document.body)}
    </>
  )
}

/** Finds the callable Services of the card at a point: the card itself, or those that select it. */
function targetAt({ x, y }: Point, graph: AppGraph, from: string): Drag['target'] {
  const cards = document.elementsFromPoint(x, y).map((each) => each.closest('.react-flow__node'))
  const card = cards.find((each) => each !== null)
  const id = card?.getAttribute('data-id')
  const selecting = graph.edges.filter(({ relation, to }) => relation === 'selects' && to === id)
  const ids = [id, ...selecting.map((edge) => edge.from)]
  const services = callableServices(graph, from).filter((service) => ids.includes(service.id))
  return card && services.length > 0 ? { box: card.getBoundingClientRect(), services } : undefined
}

function DragLine({ start, end, target }: Drag) {
  const { x = 0, y = 0, width, height } = target?.box ?? {}
  return (
    <svg className="stage-path call-drag" aria-hidden data-testid="call-drag">
      {target && <rect x={x} y={y} width={width} height={height} rx={12} />}
      <path
        d={`M${start.x},${start.y}L${end.x},${end.y}`}
        strokeDasharray={target ? undefined : 5}
      />
      <circle cx={end.x} cy={end.y} r={4} />
    </svg>
  )
}

/** Calls `cancel`, if defined, for Escape. The key then doesn't clear the selection. */
function useEscape(cancel: (() => void) | undefined): void {
  useEffect(() => {
    if (!cancel) return
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return
      event.stopPropagation()
      cancel()
    }
    addEventListener('keydown', onKeyDown, { capture: true })
    return () => removeEventListener('keydown', onKeyDown, { capture: true })
  }, [cancel])
}
