import '../surface/cell-button.css'
import './tree.css'
import { ChevronDown, ChevronUp, Network } from 'lucide-react'
import { memo } from 'react'
import { splitKey } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Rect } from '../../base/rect'
import { useGap } from '../../kinds/cluster/visibility'
import type { PodState } from '../../kinds/pod/state'
import { PodIcon, podToneClass } from '../../marks/pod-icon'
import { stateWords } from '../../marks/state-words'
import { partsOfPath } from '../../session/object-path'
import { StageButton, StageItem } from '../stage-item'
import type { IsNear } from '../surface/culling'
import { Wire, WireTag } from '../surface/wire'
import { useExpanded } from './expanded'
import { OwnerCardView } from './owner-card'
import { type OwnerTree, olderId, type PodGroup } from './owner-trees'
import type { TreeLayout } from './ownership-layout'
import { PodChip } from './pod-chip'

function edgeLabel(key: string): string {
  const [from = '', to = ''] = key.split('>')
  const name = (path: string) => path.slice(path.lastIndexOf('/') + 1)
  return `${name(from)} owns ${to === '*' ? 'its pods' : name(to)}`
}

interface TreeProps {
  readonly tree: OwnerTree
  readonly layout: TreeLayout
  /**
   * Tests whether a rectangle is near enough to the viewport to render. Undefined to render the
   * whole tree.
   */
  readonly isNear?: IsNear
}

export const Tree = memo(function Tree({ tree, layout, isNear }: TreeProps) {
  const root = layout.cards.get(tree.id)
  return (
    <>
      <svg className="wires" width="1" height="1" aria-hidden>
        {layout.edges.map(({ key, path }) => (
          <Wire key={key} wireKey={`owner:${key}`} path={path} tone="calm" />
        ))}
      </svg>
      {layout.edges.map(({ key, tag: { x, y } }) => (
        <WireTag
          key={key}
          wireKey={`owner:${key}`}
          x={x}
          y={y}
          tone="calm"
          label={edgeLabel(key)}
        />
      ))}
      {root && <OwnerCardView card={tree.root} rect={root} root />}
      {tree.branches.map(({ card, group }) => {
        const rect = card && layout.cards.get(card.id)
        return (
          <div key={group.id} className="contents">
            {card && rect && <OwnerCardView card={card} rect={rect} root={false} />}
            <Group group={group} layout={layout} isNear={isNear} />
          </div>
        )
      })}
      {layout.older && <OlderButton tree={tree} rect={layout.older} />}
      {tree.services.map(({ service, pods }) => {
        const rect = layout.services.get(service)
        return rect && <ServiceChip key={service} service={service} pods={pods} rect={rect} />
      })}
    </>
  )
})

interface ServiceChipProps {
  readonly service: string
  readonly pods: number
  readonly rect: Rect
}

/** The chip of a Service that selects some of a tree's pods. */
function ServiceChip({ service, pods, rect }: ServiceChipProps) {
  const { name } = splitKey(service)
  return (
    <StageItem
      subject={{ kind: 'service', key: service }}
      className="service-chip"
      style={rectStyle(rect)}
      aria-description={`Service ${name} selects ${pods} of these pods`}
      title={`The selector of Service ${service} matches ${pods} of these pods`}
      data-testid="service"
      data-name={name}
    >
      <Network size={13} aria-hidden className="shrink-0" />
      <span className="truncate">{name}</span>
      <span className="ml-auto font-normal text-muted">selects {pods}</span>
    </StageItem>
  )
}

function rectStyle({ x, y, width, height }: Rect) {
  return { left: x, top: y, width, height }
}

function OlderButton({ tree, rect }: { readonly tree: OwnerTree; readonly rect: Rect }) {
  const toggle = useExpanded((state) => state.toggle)
  const id = olderId(tree.id)
  const open = useExpanded((state) => state.toggled.has(id))
  const count = tree.older.length
  const Icon = open ? ChevronUp : ChevronDown
  return (
    <StageButton
      className="cell-button quiet"
      style={rectStyle(rect)}
      id={id}
      data-testid="older-revisions"
      aria-expanded={open}
      title="ReplicaSets without pods, kept for rollbacks"
      onClick={() => toggle(id)}
    >
      <Icon size={14} aria-hidden />
      {count === 1 ? '1 older revision' : `${count} older revisions`}
    </StageButton>
  )
}

interface GroupProps {
  readonly group: PodGroup
  readonly layout: TreeLayout
  readonly isNear?: IsNear
}

function Group({ group, layout, isNear }: GroupProps) {
  const { id } = group
  const cell = (name: string) => {
    const rect = layout.cells.get(`${id}|${name}`)
    return rect && (!isNear || isNear(rect)) ? rect : undefined
  }
  const bracket = cell('bracket')
  const toggle = cell('toggle')
  const hidden = cell('hidden')
  const none = cell('none')
  return (
    <>
      {bracket && <div className="bracket" style={rectStyle(bracket)} aria-hidden />}
      {group.pods.map((key) => {
        const rect = layout.pods.get(key)
        return rect && (!isNear || isNear(rect)) ? (
          <PodChip key={key} podKey={key} rect={rect} />
        ) : null
      })}
      {group.stacks.map(({ state, count }) => {
        const rect = cell(state)
        return rect && <Stack key={state} group={group} state={state} count={count} rect={rect} />
      })}
      {toggle && <ToggleGroup group={group} rect={toggle} />}
      {hidden && (
        <p className="cell-note" style={rectStyle(hidden)}>
          {group.hidden} hidden by the filter
        </p>
      )}
      {none && <NoPods group={group} rect={none} />}
    </>
  )
}

function NoPods({ group, rect }: { readonly group: PodGroup; readonly rect: Rect }) {
  const gap = useGap(PODS, partsOfPath(group.id)?.namespace)
  return (
    <p className="cell-note" style={rectStyle(rect)} title={gap}>
      {gap ? "pods aren't visible" : 'no pods'}
    </p>
  )
}

interface StackProps {
  readonly group: PodGroup
  readonly state: PodState
  readonly count: number
  readonly rect: Rect
}

function Stack({ group, state, count, rect }: StackProps) {
  const toggle = useExpanded((opened) => opened.toggle)
  const view = { state, word: stateWords[state], sentence: '', restarts: 0, progress: 0.5 }
  return (
    <StageButton
      className={`cell-button stack ${podToneClass[state]}`}
      style={rectStyle(rect)}
      id={`${group.id}|${state}`}
      data-testid="stack"
      data-state={state}
      data-count={count}
      aria-description={`${count} pods ${stateWords[state]}. Show all`}
      title={`${count} pods ${stateWords[state]}. Click to show all.`}
      onClick={() => toggle(group.id)}
    >
      <PodIcon view={view} />
      {stateWords[state]}
      <span className="count">{count}</span>
    </StageButton>
  )
}

function ToggleGroup({ group, rect }: { readonly group: PodGroup; readonly rect: Rect }) {
  const toggle = useExpanded((state) => state.toggle)
  const stacked = group.stacks.length > 0
  const Icon = stacked ? ChevronDown : ChevronUp
  return (
    <StageButton
      className="cell-button quiet"
      style={rectStyle(rect)}
      id={`${group.id}|toggle`}
      data-testid="toggle-stack"
      aria-expanded={!stacked}
      onClick={() => toggle(group.id)}
    >
      <Icon size={14} aria-hidden />
      {stacked ? `Show all ${group.total - group.hidden}` : 'Collapse'}
    </StageButton>
  )
}
