// Draws the namespace frames of the row layout, and dims the workload rows that aren't in focus.
import { ChevronDown, ChevronRight } from 'lucide-react'
import { formatCount } from '../../base/words'
import { type Focus, focusOf } from '../../kinds/cluster/focus'
import { usePage, useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { namesHeading } from '../focus/stage-focus'
import NamespaceFrame from '../namespaces/namespace-heading'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { barePodsIn, type StageRow } from './row'
import { foldButtonId } from './row-chips'
import { setFrameOpen, useBrokenRows } from './row-scroll'

export default function FrameCards() {
  const { frames, shown, wireDrop, head, serviceColumn } = useStageContext().layout.rows!
  const focus = useValue(focusOf(useSession()))
  const rows = [...shown.values()]
  return (
    <>
      {[...frames].map(([namespace, rect]) => {
        const first = rows.find((row) => row.isFramed && row.namespace === namespace)!
        return (
          <Card key={namespace} rect={rect}>
            <NamespaceFrame
              name={namespace}
              columns={[head.width, serviceColumn.right - serviceColumn.left]}
            >
              {first.isFoldable && <FoldButton row={first} />}
            </NamespaceFrame>
          </Card>
        )
      })}
      {rows.map((row, index) => {
        const frame = frames.get(row.namespace)
        if (!focus || !frame || row.folded || isRowInFocus(row, focus)) return null
        const next = rows[index + 1]?.label.y ?? Number.POSITIVE_INFINITY
        const y = row.label.y - wireDrop
        const height = Math.min(next - wireDrop, frame.y + frame.height - 1) - y
        return (
          <Card key={row.id} rect={{ x: frame.x + 1, y, width: frame.width - 2, height }}>
            <div className="row-veil" data-testid="row-veil" data-name={row.name} />
          </Card>
        )
      })}
    </>
  )
}

function isRowInFocus({ id, namespace, cards }: StageRow, focus: Focus): boolean {
  const ids = Object.keys(focus.objects)
  return (
    namesHeading(focus, namespace) ||
    [id, ...cards.map(objectIdOfCard)].some((one) => ids.includes(one)) ||
    (id === barePodsIn(namespace) && ids.some((one) => one.startsWith(`Pod ${namespace}/`)))
  )
}

/** Converts a card's key (a Service key, or an Ingress or Gateway path) to an id such as `Service default/web`. */
function objectIdOfCard(key: string): string {
  if (!key.startsWith('/')) return `Service ${key}`
  const [namespace, resource, name] = key.split('/').slice(-3)
  return `${resource === 'ingresses' ? 'Ingress' : 'Gateway'} ${namespace}/${name}`
}

function FoldButton({ row: { namespace, folded } }: { readonly row: StageRow }) {
  const page = usePage()
  const broken = useBrokenRows(folded ?? [])
  const Icon = folded ? ChevronRight : ChevronDown
  const count = folded?.filter(({ kind }) => kind).length
  const text = !folded ? 'Fold' : count ? formatCount(count, 'workload') : 'Show'
  return (
    <StageButton
      id={foldButtonId(namespace)}
      className="stage-part namespace-item frame-fold nopan"
      aria-expanded={!folded}
      aria-label={`${text}${broken[0] ? `, ${broken.length} broken` : ''}, namespace ${namespace}`}
      data-testid="frame-fold"
      onClick={(event) => {
        event.stopPropagation()
        setFrameOpen(page, namespace, !!folded)
      }}
    >
      <Icon size={13} aria-hidden />
      {text}
      {broken[0] && <span className="font-semibold text-red">{broken.length} broken</span>}
    </StageButton>
  )
}
