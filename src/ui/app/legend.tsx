import '../stage/pods/pod-cell.css'
import type { ReactNode } from 'react'
import type { BarrierType } from '../kinds/machine/node-marks'
import {
  BARRIER_LOOKS,
  boxAttributes,
  FULL_LOOK,
  type Look,
  STATE_LOOKS,
  type StateLookName,
  TRAIT_LOOKS,
  type Traits,
  WARNING_LOOKS,
} from '../marks/looks'
import { type Mark, MarkChip } from '../marks/mark'
import { Cube } from '../marks/pod-cube'
import { CELL_ICON } from '../marks/pod-icon'
import { UsageBar } from '../marks/usage-bar'
import { supports } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import type { Capability } from '../session/owners/session'
import { OWNERLESS_HUE } from '../session/view/palette'
import { BarrierBar, BarrierSigns } from '../stage/cards/barrier'
import { RequestBar } from '../stage/load/request-bar'
import { NewWord } from '../stage/pods/pod-label'

const MACHINES: readonly (readonly [mark: Mark, meaning: string, needs?: Capability])[] = [
  [{ sign: 'ready', tone: 'green', word: 'Ready' }, 'the node reports Ready'],
  [{ sign: 'arc', tone: 'blue', word: 'NotReady' }, "new; hasn't been Ready yet"],
  [
    { sign: 'notReady', tone: 'red', word: 'NotReady' },
    'the node reports a problem or sends no heartbeat',
  ],
  [{ sign: 'plug', tone: 'grey', word: 'off' }, 'powered off', 'xray'],
  [{ sign: 'power', tone: 'blue', word: 'booting' }, 'powered on, still booting', 'xray'],
  [{ sign: 'torn', tone: 'amber', word: 'cut off' }, 'running but unreachable', 'xray'],
  [
    { sign: 'alert', tone: 'red', word: 'Off · API still says Ready' },
    "the API doesn't know yet",
    'xray',
  ],
  [{ sign: 'alert', tone: 'amber', word: 'Pressure' }, 'low on memory or disk space'],
  [{ sign: 'crown', tone: 'amber', word: 'leader' }, 'leads etcd', 'xray'],
]

const SAMPLE_BLOCKS = [1, 1, 2].map((hue, index) => ({ key: `${index}`, hue, share: 0.25 }))

/** On an attached cluster, it leaves out the looks that need the simulator. */
function LookRow({ look, children }: { readonly look: Look; readonly children: ReactNode }) {
  const session = useSession()
  if (look.isSimulated && !supports(session, 'xray')) return null
  return (
    <li className="flex items-center gap-3">
      {children}
      <span className="text-muted">{look.meaning}</span>
    </li>
  )
}

interface SampleProps extends Traits {
  readonly look: Look
  /** The pod's state. The default is ready. */
  readonly name?: StateLookName
}

function PodSample({ look, name = 'ready', ...traits }: SampleProps) {
  const { icon: Icon = STATE_LOOKS[name].icon, tone, word } = look
  return (
    <LookRow look={look}>
      <span
        className={`pod-cell pod-sample tone-${tone}`}
        data-hue={traits.isOwnerless ? OWNERLESS_HUE : 1}
        {...boxAttributes(name, traits)}
      >
        <Icon size={14} {...CELL_ICON} />
        {look === TRAIT_LOOKS.new ? <NewWord /> : <span className="pod-name">{word}</span>}
      </span>
    </LookRow>
  )
}

/** The legend of pod states, drawn as the stage draws them. */
export function PodLegend() {
  return (
    <ul className="grid gap-1.5 text-sm" data-testid="legend">
      {Object.entries(STATE_LOOKS).map(([name, look]) => (
        <PodSample key={name} look={look} name={name as StateLookName} />
      ))}
      <PodSample look={TRAIT_LOOKS.old} isOld />
      <PodSample look={TRAIT_LOOKS.ownerless} isOwnerless />
      <PodSample look={TRAIT_LOOKS.new} />
      {Object.values(WARNING_LOOKS).map((look) => (
        <PodSample key={look.word} look={look} />
      ))}
      <li className="flex items-center gap-3">
        <span className="flex w-32 shrink-0 gap-2 px-1.5" data-hue={1}>
          {(['full', 'starting', 'unready', 'empty'] as const).map((state) => (
            <Cube key={state} state={state} width={20} />
          ))}
        </span>
        <span className="text-muted">a workload's sockets: ready, starting, not ready, empty</span>
      </li>
      <li className="flex items-center gap-3">
        <span className="w-32 shrink-0 px-1.5 text-(--hue)" data-hue={1}>
          <UsageBar use={{ resource: 'cpu', used: 3, request: 2, limit: 5 }} />
        </span>
        <span className="text-muted">usage; the tick is the request, the end is the limit</span>
      </li>
    </ul>
  )
}

/** The legend of the status badges on machines. */
export function MachineLegend() {
  const session = useSession()
  const rows = MACHINES.filter(([, , needs]) => supports(session, needs))
  return (
    <ul className="grid gap-1.5 text-sm" data-testid="machine-legend">
      {Object.entries(BARRIER_LOOKS).map(([type, look]) => {
        const barriers = [{ type: type as BarrierType, name: look.word, texts: [look.word] }]
        return (
          <LookRow key={type} look={look}>
            <span className="relative mx-1 mt-2.5 flex w-30 shrink-0 justify-center">
              <BarrierBar barriers={barriers} />
              <BarrierSigns barriers={barriers} width={0} />
            </span>
          </LookRow>
        )
      })}
      <LookRow look={FULL_LOOK}>
        <span className="flex w-32 shrink-0">
          <RequestBar shares={{ blocks: SAMPLE_BLOCKS, share: 0.75, isFull: true }} />
        </span>
      </LookRow>
      {rows.map(([mark, meaning]) => (
        <li key={meaning} className="flex items-center gap-3">
          <span className="flex min-w-32 shrink-0">
            <MarkChip mark={mark} />
          </span>
          <span className="text-muted">{meaning}</span>
        </li>
      ))}
    </ul>
  )
}
