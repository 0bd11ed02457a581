import '../stage/pods/pod-cell.css'
import { Crown, KeyRound } from 'lucide-react'
import type { ReactNode } from 'react'
import { capitalize } from '../base/words'
import type { Tone } from '../kinds/kind'
import { BARRIER_MEANINGS, type Look, MARK_LOOKS, STATE_LOOKS } from '../marks/looks'
import { Cube } from '../marks/pod-cube'
import { toneTextClass } from '../marks/tone-icon'
import { UsageBar } from '../marks/usage-bar'
import { supports } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import type { Capability } from '../session/owners/session'
import { RequestBar } from '../stage/load/request-bar'

type Row = readonly [word: string, tone: Tone, meaning: string, needs?: Capability]

const MACHINES: readonly Row[] = [
  ['Ready', 'green', 'the node reports Ready'],
  ['NotReady', 'red', 'the node reports a problem or sends no heartbeat'],
  ['Off', 'red', 'powered off; the line below says what the API believes', 'xray'],
  ['Booting', 'blue', 'powered on, still booting', 'xray'],
  ['Cut off', 'red', 'running but unreachable', 'xray'],
  ["Can't report", 'amber', "sends heartbeats, but the control plane can't store them", 'xray'],
  ['MemoryPressure', 'amber', 'low on memory'],
  ...Object.entries(BARRIER_MEANINGS).map(
    ([type, meaning]): Row => [capitalize(type), 'amber', meaning],
  ),
]
const SAMPLE_BLOCKS = [1, 1, 2].map((hue, index) => ({ key: `${index}`, hue, share: 0.25 }))
const SAMPLE = { width: 128, height: 26 }

function LegendRow({
  meaning,
  children,
}: {
  readonly meaning: string
  readonly children: ReactNode
}) {
  return (
    <li className="flex items-center gap-3">
      <span className="flex w-32 shrink-0 items-center gap-1.5" data-hue={1}>
        {children}
      </span>
      <span className="text-muted">{meaning}</span>
    </li>
  )
}

/** On an attached cluster, it leaves out the looks that need the simulator. */
function PodSample({ look, name }: { readonly look: Look; readonly name: string }) {
  const session = useSession()
  if (look.isSimulated && !supports(session, 'xray')) return null
  const isWarning = name === 'ready' && look.tone === 'amber'
  return (
    <LegendRow meaning={look.meaning}>
      <span
        className="pod-cell pod-row"
        style={SAMPLE}
        data-look={name}
        data-warning={isWarning || undefined}
      >
        <Cube look={look.cube} size={20} />
        {look.word}
      </span>
    </LegendRow>
  )
}

/** The legend of pod states, drawn as the stage draws them. */
export function PodLegend() {
  return (
    <ul className="grid gap-1.5 text-sm" data-testid="legend">
      {Object.entries(STATE_LOOKS).map(([name, look]) => (
        <PodSample key={name} look={look} name={name} />
      ))}
      {Object.values(MARK_LOOKS).map((look) => (
        <PodSample key={look.word} look={look} name="ready" />
      ))}
      <LegendRow meaning="the pods that a workload wants: ready, starting, failing, missing">
        {(['ready', 'starting', 'failing', 'missing'] as const).map((look) => (
          <Cube key={look} look={look} size={22} />
        ))}
      </LegendRow>
      <LegendRow meaning="usage; the tick is the request, the end is the limit">
        <span className="flex-1 text-(--hue)">
          <UsageBar use={{ resource: 'cpu', used: 3, request: 2, limit: 5 }} />
        </span>
      </LegendRow>
    </ul>
  )
}

/** The legend of the words and signs on machines. */
export function MachineLegend() {
  const session = useSession()
  return (
    <ul className="grid gap-1.5 text-sm" data-testid="machine-legend">
      {MACHINES.filter(([, , , needs]) => supports(session, needs)).map(([word, tone, meaning]) => (
        <LegendRow key={word} meaning={meaning}>
          <span className={`text-xs font-medium ${toneTextClass[tone]}`}>{word}</span>
        </LegendRow>
      ))}
      <LegendRow meaning="each block is a pod's request; a full worker has no room for another">
        <RequestBar shares={{ blocks: SAMPLE_BLOCKS, share: 0.75, isFull: true }} />
      </LegendRow>
      <LegendRow meaning="leads etcd">
        <Crown size={14} aria-hidden className="text-(--gold)" />
      </LegendRow>
      <LegendRow meaning="holds the Lease; a crossed key has lost it">
        <KeyRound size={14} aria-hidden className="text-(--gold)" />
      </LegendRow>
    </ul>
  )
}
