import './machine.css'
import type { CSSProperties } from 'react'
import { memo } from 'react'
import { firstFitting, fitText, pixelWidth, shorten } from '../../base/text-width'
import { BARRIER_MEANINGS } from '../../marks/looks'
import type { MachineFacts } from '../../marks/machine-hooks'
import { useEtcd, useMachine } from '../../marks/machine-hooks'
import { MachineTraits } from '../focus/machine-traits'
import { masterRows, tierOf, workerRows } from '../layout/component-slots'
import { FOOT_LINE, SPACING } from '../layout/sizes'
import { useStageContext } from '../stage-context'
import { StageGroup } from '../stage-item'
import { YouTag } from './entrance-cards'
import { MachineComponents } from './machine-components'
import { MachineNotes, WorkerFoot } from './machine-notes'
import type { MachineWords } from './machine-words'
import { machineState, machineStatus } from './machine-words'
import { OrphanNodeCard } from './orphan-node-card'
import { PowerButton } from './power-button'
import { useMachineSignals } from './use-machine-signals'

interface Props {
  readonly id: string
  /** True for a card in the workers' area, which holds pods and isn't magnified. */
  readonly isAmongWorkers?: boolean
  /** How many times smaller the content is drawn, so that more fits. 1 below the detail zoom level. */
  readonly detail?: number
}

/** The card of a master, a worker or an etcd machine. */
export const MachineCard = memo(function MachineCard(props: Props) {
  const facts = useMachine(props.id)
  if (facts) return <Content {...props} facts={facts} />
  return props.isAmongWorkers && <OrphanNodeCard id={props.id} />
})

/** These must match machine.css: the padding and the power button, and the status line's padding. */
const HEAD_SPACING = { wide: 44, narrow: 34 }
const STATUS_SPACING = 24
const WORD_GAP = 6
/** A narrower card has less padding, and a still narrower one a smaller name. */
const NARROW_CARD = 170
const SMALL_NAME_CARD = 130
/** A master of this width has its status beside its name, so that all its components stay visible. */
const STATUS_BESIDE_WIDTH = 230
const STATE_FONT = { size: 12, weight: 600 }

function Content({ facts, isAmongWorkers, detail = 1 }: Props & { readonly facts: MachineFacts }) {
  const { machine, node, view } = facts
  const { id } = machine
  const { layout } = useStageContext()
  const signals = useMachineSignals(facts)
  const etcd = useEtcd(id)
  const card = layout.machines.get(id)!
  const width = card.width / (isAmongWorkers ? 1 : layout.magnification)
  const tier = tierOf(layout, id)
  const isEtcdLine = machine.role === 'etcd' && !tier
  const rows = isEtcdLine
    ? [['etcd'] as const]
    : (isAmongWorkers ? workerRows : masterRows)(layout, id)
  const hasDots = isEtcdLine || (!isAmongWorkers && !layout.hasMasterNames)
  const isOneLine = isEtcdLine || (hasDots && layout.masterHead === SPACING[layout.density].head)
  const hasRows = !isOneLine && (rows.length > 0 || layout.workerComponentRows > 0)

  const isNarrow = width < NARROW_CARD
  const nameFont = { size: width < SMALL_NAME_CARD ? 13 : 14, weight: 620 }
  const headRoom = width - HEAD_SPACING[isNarrow ? 'narrow' : 'wide']
  const name = shorten(view.label, headRoom, nameFont)
  const beside = headRoom - pixelWidth(name, nameFont) - WORD_GAP
  const state = machineState(facts, signals)
  const stateText = state && firstFitting(state.texts, beside, STATE_FONT)
  const status = withState(machineStatus(facts, signals), stateText ? undefined : state)
  const sharesRow = hasRows && !tier?.named[0] && (isAmongWorkers || width < STATUS_BESIDE_WIDTH)
  const place = sharesRow ? 'row' : isAmongWorkers ? 'foot' : 'head'
  const afterState = beside - (stateText ? pixelWidth(stateText, STATE_FONT) + WORD_GAP : 0)
  const statusText =
    status &&
    (place === 'head'
      ? firstFitting(status.texts, afterState)
      : fitText(status.texts, width - STATUS_SPACING, STATE_FONT))
  const statusLine = <Phrase className="machine-status" words={status} text={statusText} />
  const components = <MachineComponents machine={machine} rows={rows} hasDots={hasDots} />

  const hasMember = machine.role !== 'worker' && machine.power !== 'unknown' && !isAmongWorkers
  const etcdRole = hasMember ? (etcd?.role ?? 'down') : undefined
  const sentence = `${view.sentence}${etcdRole ? ` etcd: ${etcdRole}` : ''}`
  const barriers = view.barriers.map(({ name, type }) => `${name}: it ${BARRIER_MEANINGS[type]}.`)
  return (
    <StageGroup
      subject={{ kind: 'machine', key: id }}
      aria-label={`Machine ${id}, ${machine.role === 'etcd' ? '' : `${machine.role}, `}${sentence}`}
      data-testid="machine"
      data-name={id}
      data-object={node && `Node/${id}`}
      data-role={machine.role}
      data-runs-workloads={machine.runsWorkloads}
      data-power={machine.power}
      data-physical={view.physical}
      data-ready={machine.role === 'etcd' ? '' : view.ready}
      data-etcd-role={etcdRole}
      data-etcd-term={hasMember ? (etcd?.term ?? '') : undefined}
      className="card machine-card"
      title={[view.sentence, status?.texts[0], ...barriers, machine.zone && `Zone ${machine.zone}`]
        .filter(Boolean)
        .join('\n')}
    >
      <div className="machine-head">
        <div className="fitting">
          <b className="machine-name">{name}</b>{' '}
          <Phrase className="machine-state" words={state} text={stateText} />{' '}
          {layout.terminalHost === id && <YouTag />}
          {isOneLine && machine.power !== 'off' && components}
          {place === 'head' && statusLine}
          <MachineNotes facts={facts} detail={detail} />
        </div>
        <PowerButton machine={machine} />
      </div>
      <MachineTraits facts={facts} />
      {hasRows && (
        <div
          className="machine-body"
          style={tier && ({ '--component-row': `${tier.pitch}px` } as CSSProperties)}
        >
          {components}
          {place === 'row' && statusLine}
        </div>
      )}
      {isAmongWorkers && layout.workerFoot >= FOOT_LINE && (
        <div className="machine-foot">
          {place === 'foot' && statusText ? statusLine : <WorkerFoot facts={facts} />}
        </div>
      )}
    </StageGroup>
  )
}

/** Prefixes the status line with a state, such as `Off`, that didn't fit beside the name, unless it is healthy. */
function withState(
  status: MachineWords | undefined,
  state: MachineWords | undefined,
): MachineWords | undefined {
  if (!state || state.tone === 'green') return status
  const both = status?.texts.map((text) => `${state.texts.at(-1)} · ${text}`) ?? []
  return { ...state, ...status, texts: [...both, ...state.texts] }
}

interface PhraseProps {
  readonly className: string
  readonly words: MachineWords | undefined
  readonly text: string | undefined
}

function Phrase({ className, words, text }: PhraseProps) {
  if (!words || !text) return null
  const [first, second] = words.topics ?? []
  return (
    <span className={`state-words ${className}`} data-tone={words.tone} data-testid={first}>
      <span data-testid={second}>{text}</span>
    </span>
  )
}
