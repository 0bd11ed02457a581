import type { PodState } from '../kinds/pod/state'
import { type Mark, MarkChip } from '../marks/mark'
import { Cube } from '../marks/pod-cube'
import { PodIcon, podToneClass } from '../marks/pod-icon'
import { UsageBar } from '../marks/usage-bar'
import { supports } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import type { Capability } from '../session/owners/session'

const PODS: readonly (readonly [state: PodState, word: string, meaning: string])[] = [
  ['unscheduled', 'waits', 'no node yet'],
  ['creating', 'creating', 'pulling images or starting containers'],
  ['running', 'running', 'running, but not ready for requests'],
  ['ready', 'ready', "receives requests from Services; has its workload's color"],
  ['backing-off', 'backing off', 'failed; the ring counts down to the next try'],
  ['failed', 'failed', "failed; won't restart"],
  ['succeeded', 'succeeded', 'finished successfully'],
  ['terminating', 'terminating', 'shutting down within its grace period'],
  ['unknown', 'node lost', 'its node sends no heartbeat'],
  ['off', 'API: Ready', 'its machine is off; the label is what the API reports'],
]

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

/** The legend of pod states, drawn as the stage draws them. */
export function PodLegend() {
  return (
    <ul className="grid gap-1.5 text-sm" data-testid="legend">
      {PODS.map(([state, word, meaning]) => (
        <li key={state} className="flex items-center gap-3">
          <span
            className={`pod-cell pod-sample ${podToneClass(state)}`}
            data-look={state}
            data-hue={1}
          >
            <PodIcon view={{ state, word, sentence: meaning, restarts: 0, progress: 0.5 }} />
            <span className="pod-name">{word}</span>
          </span>
          <span className="text-muted">{meaning}</span>
        </li>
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
    <ul className="grid gap-1.5 text-sm">
      {rows.map(([mark, meaning]) => (
        <li key={meaning} className="flex items-center gap-3">
          <span className="flex min-w-28 shrink-0">
            <MarkChip mark={mark} />
          </span>
          <span className="text-muted">{meaning}</span>
        </li>
      ))}
    </ul>
  )
}
