import { memo, useMemo } from 'react'
import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import { PODS } from '#engine/api/resources'
import { widthOf } from '../../base/text-width'
import { statusWithoutRelated, summaryOf } from '../../kinds/built-in-kinds'
import { podMatcher } from '../../kinds/cluster/matcher'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { objectAttribute } from '../../kinds/graph/graph'
import { imagesOf } from '../../kinds/pod/names'
import { revisionOf } from '../../kinds/workloads/revisions'

import { KindIcon } from '../../marks/kind-icon'
import { toneTextClass } from '../../marks/tone-icon'
import { useSession } from '../../session/owners/contexts'
import { filterStore } from '../../session/view/filter-state'
import { applyFailureStore } from '../../session/work/apply-failure'
import { useShownPod } from '../pods/pod-hooks'
import { PodRow } from '../pods/pod-row'
import { usePodRate } from '../requests/pod-rate'
import { StageItem } from '../stage-item'
import { positionOf } from '../surface/placement'

import { Stepper, useCounts } from '../workloads/stepper'
import type { ObjectCard } from './app-map'
import { CardTitle, roomFor, TITLE_FONT_SIZE, useLiveObject } from './card-parts'
import type { Size } from './layout/map'
import { layOutRows, type RowItem } from './layout/pod-rows'
import { TROUBLE_WORDS } from './trouble'
import { useWorkload } from './use-workload'
import { StandInMark, WorkloadFrame } from './workload-frame'

/** The width of the header's icon, gaps and padding. */
const CHROME_WIDTH = 52
const STAND_IN_WIDTH = 20

const STEPPER_WIDTH = 54
/** The room that a header with − and + needs beside its title, whatever the number of replicas. */
const STEPPER_ROOM_MIN = 150
/** A narrower pod shows its rate in place of its node. */
const NODE_AND_RATE_WIDTH = 230

/** A workload, with its ReplicaSets or Jobs and their pods. */
export function WorkloadCard({ card, slot }: { readonly card: ObjectCard; readonly slot: Size }) {
  const { node } = card
  const { object, replicas, rows, state: ownState, trouble, label } = useWorkload(card)
  // A specific cause, such as “image not found”, is shown in preference to a general word such as “Down”.
  const hasCause = !ownState.isCount && ownState.tone === 'red'
  const state: typeof ownState =
    trouble && !hasCause
      ? { text: TROUBLE_WORDS[trouble], tone: trouble === 'down' ? 'red' : 'amber', isCount: false }
      : ownState
  const { items } = useMemo(() => layOutRows(rows, slot), [rows, slot])
  const blindSpot = useBlindSpot(PODS)
  const wanted = replicas?.wanted ?? 0
  const room = slot.width - CHROME_WIDTH - (node.isStandIn ? STAND_IN_WIDTH : 0)
  const textWidth = (text: string) => widthOf(text, 600) * 12
  const besideTitle = room - roomFor(card.title, 600, TITLE_FONT_SIZE)
  const [count] = useCounts(node.subject)
  const hasStepper = count?.field === 'replicas' && besideTitle >= STEPPER_ROOM_MIN
  const wantsWidth = textWidth(`wants ${wanted}`) + 14 + (hasStepper ? STEPPER_WIDTH : 0)
  const hasWants = hasStepper || (replicas && besideTitle >= wantsWidth + textWidth(state.text))
  // The pods below show how many are ready, so only a count that falls short is repeated.
  const text = hasWants && state.isCount && state.tone === 'green' ? '' : state.text
  const titleWidth = room - textWidth(text) - (hasWants ? wantsWidth : 0)
  const wants = (
    <span className="text-muted">
      wants <b className="text-ink">{wanted}</b>
    </span>
  )
  const hasFailed = applyFailureStore.use((state) => state.failure !== undefined)
  const draftText = hasFailed ? 'The last Apply failed' : 'Apply the manifest to create it'
  const emptyText = object
    ? [blindSpot ?? 'No pods', summaryOf(object)]
    : [node.presence === 'draft' && draftText]
  return (
    <WorkloadFrame node={node} label={label} trouble={trouble} hasPodItem={items.length > 0}>
      <p className="app-header" title={label}>
        <KindIcon kind={node.kind} />
        <CardTitle card={card} width={titleWidth} /> {node.isStandIn && <StandInMark />}
        <span className={`app-state ${toneTextClass[state.tone]}`}>{text}</span>
        {hasStepper ? (
          <Stepper subject={node.subject} count={count} isOnCard>
            {wants}
          </Stepper>
        ) : (
          hasWants && wants
        )}
      </p>
      {items.length === 0 && (
        <p className="app-detail px-2.5">{emptyText.filter(Boolean).join(' · ')}</p>
      )}
      {items.map((item) => (
        <div key={keyOfItem(item)} className="app-item" style={positionOf(item.rect)}>
          {item.type === 'owner' && <OwnerRow {...item} isOnly={rows.length === 1} />}
          {item.type === 'rest' && <span title={`${item.count} more pods`}>+{item.count}</span>}
          {item.type === 'pod' && <AppPod podKey={item.key} width={item.rect.width} />}
        </div>
      ))}
    </WorkloadFrame>
  )
}

function keyOfItem(item: RowItem): string | number {
  return item.type === 'pod' ? item.key : item.type === 'owner' ? item.owner.id : item.rect.y
}

/** The label above the pods of a ReplicaSet or a Job. With several ReplicaSets, each shows its desired replicas. */
function OwnerRow({ owner, isOnly }: Extract<RowItem, { type: 'owner' }> & { isOnly: boolean }) {
  const { lab } = useSession()
  const object = useLiveObject(owner.id)
  if (!object) return null
  const revision = revisionOf(object)
  const images = imagesOf((object as ReplicaSet).spec.template).map((image) =>
    image.split('/').at(-1),
  )
  return (
    <StageItem
      subject={owner.subject}
      className="stage-part app-row"
      title={`${owner.kind} ${owner.name}`}
      data-testid="app-row"
      data-object={objectAttribute(owner)}
    >
      <span className="app-lines" data-inline>
        <span className="truncate">
          {revision > 0 ? `${owner.kind}, revision ${revision}` : `${owner.kind} ${owner.name}`}
        </span>{' '}
        {revision > 0 && <span>· {images.join(', ')}</span>}
      </span>{' '}
      {owner.kind === 'ReplicaSet'
        ? !isOnly && `wants ${(object as ReplicaSet).spec.replicas}`
        : statusWithoutRelated(object, lab.get()?.epochMs ?? 0).word}
    </StageItem>
  )
}

interface PodProps {
  readonly podKey: string
  readonly width: number
}

/** A pod as a row or a tile, dimmed if it doesn't match the filter. */
export const AppPod = memo(function AppPod({ podKey, width }: PodProps) {
  const found = useShownPod(podKey)
  const rate = usePodRate(podKey)
  const filter = filterStore.use()
  if (!found) return null
  const { pod, view } = found
  const note =
    width >= NODE_AND_RATE_WIDTH ? [rate, pod.spec?.nodeName].filter(Boolean).join(' · ') : rate
  return (
    <div className={podMatcher(filter)(pod, view) ? 'size-full' : 'size-full opacity-25'}>
      <PodRow podKey={podKey} width={width} note={note} />
    </div>
  )
})
