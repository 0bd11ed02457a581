// What the cards of all objects share.
import { useMemo, useSyncExternalStore } from 'react'
import type { KubeObject } from '#engine/api/object'
import { widthOf } from '../../base/text-width'
import { type GraphNode, objectAttribute } from '../../kinds/graph/graph'
import { graphOf } from '../../kinds/graph/source'
import { useHue } from '../../kinds/workloads/hues'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { ObjectCard } from './app-map'
import { ruleAttributes, useRulePart } from './rule/rule-state'

export const TITLE_FONT_SIZE = 13
const SHORT_KINDS: { readonly [kind: string]: string } = {
  '': 'Selector',
  HorizontalPodAutoscaler: 'Autoscaler',
  PersistentVolumeClaim: 'Claim',
  PodDisruptionBudget: 'Disruption budget',
}

/** Returns the width to reserve for a text. It has some slack, because hinting widens small text. */
export const roomFor = (text: string, weight: number, fontSize: number): number =>
  widthOf(text, weight) * fontSize * 1.05

export const kindLabel = ({ kind }: GraphNode): string => SHORT_KINDS[kind] ?? kind

/** Returns the object of a node or a row. Undefined unless it is in the cluster. */
export function useLiveObject(id: string): KubeObject | undefined {
  const source = graphOf(useSession())
  return useValue(useMemo(() => source.objectOf(id), [source, id]))
}

export function useNodeHue({ role, namespace, name, presence }: GraphNode): number {
  const hasHue = presence === 'live' && (role === 'service' || role === 'workload')
  return useHue(role === 'service' ? 'services' : 'workloads', hasHue ? `${namespace}/${name}` : '')
}

export function useCardAttributes(node: GraphNode) {
  const { cursorNode } = graphOf(useSession())
  const hasCursor = useSyncExternalStore(cursorNode.subscribe, () => cursorNode.get() === node.id)
  const rulePart = useRulePart(node.id)
  return {
    ...ruleAttributes(rulePart),
    'aria-description': rulePart?.label,
    subject: node.subject,
    'data-testid': 'app-card',
    'data-object': objectAttribute(node),
    'data-presence': node.presence,
    'data-role': node.role,
    'data-hue': useNodeHue(node),
    'data-cursor': hasCursor || undefined,
  }
}

/** Whether a card's kind fits in front of its whole name. */
export function kindFits({ node, title }: ObjectCard, width: number): boolean {
  return (widthOf(`${kindLabel(node)} `, 400) + widthOf(title, 600)) * TITLE_FONT_SIZE <= width
}

/** Cuts a name in the middle, because the names in a chart differ only at their ends. */
function fitTitle(title: string, width: number): string {
  let text = title
  for (let kept = title.length - 1; kept > 3; kept -= 1) {
    if (widthOf(text, 600) * TITLE_FONT_SIZE <= width) break
    const head = Math.floor(kept / 3)
    text = `${title.slice(0, head)}…${title.slice(head - kept)}`
  }
  return text
}

interface TitleProps {
  readonly card: ObjectCard
  readonly width: number
  readonly hasKind?: boolean
}

export function CardTitle({ card, width, hasKind = kindFits(card, width) }: TitleProps) {
  return (
    <span className="app-title">
      {hasKind && `${kindLabel(card.node)} `}
      <b>{fitTitle(card.title, width)}</b>
    </span>
  )
}
