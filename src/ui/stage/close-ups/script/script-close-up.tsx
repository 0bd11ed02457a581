import './script-close-up.css'
import { countdownText } from '#engine/lab/explanations/caption'
import { formatCount, formatList } from '#engine/lab/explanations/words'
import type { ScriptReport } from '#engine/lab/inspections/scripts'
import { agoText } from '../../../kinds/cluster/reconcilers'
import { useSession } from '../../../session/owners/contexts'
import { useValue } from '../../../session/sources/hooks'
import { Arrow, Box, Empty, Heading, Status } from '../parts'
import { type CallGroup, keyText, type ReconcileRow, reconcileRows } from './reconcile-rows'
import type { Replica, ScriptView } from './replicas'

/** The number of queued keys that the replicas show together. */
const KEYS_MAX = 3

const OUTCOMES = {
  running: ['blue', 'Running'],
  done: ['green', 'Done'],
  requeued: ['blue', 'Requeued'],
  failed: ['red', 'Failed'],
  interrupted: ['red', 'Cut short'],
} as const

const useTime = () => useValue(useSession().lab)?.time ?? 0
const shortName = (pod: string) => pod.replace(/^.+-(?=\w{5}$)/, '…')

/** Draws a user-written controller: each replica's work queue, and the reconciles with their reads and writes. */
export function ScriptCloseUp({ replicas, cards }: ScriptView) {
  const reports = replicas.flatMap(({ report }) => report ?? [])
  const working = reports.filter(({ watched }) => watched.length > 0)
  const [main, ...owned] = working[0]?.watched.map(({ kind }) => kind) ?? []
  const [problem] = reports.flatMap(({ problems }) => problems)
  const count = reports.reduce((sum, { reconcileCount }) => sum + reconcileCount, 0)
  const rows = reconcileRows(reports)
  const keysMax = Math.floor(KEYS_MAX / replicas.length)
  const namesPod = working.length > 1
  const place = problem?.at && `${problem.at.path.split('/').at(-1)}, line ${problem.at.line}`
  const title = formatList([...new Set(reports.map(({ actor }) => actor))]) || undefined
  return (
    <>
      <Heading title={title} cards={cards} isScript>
        {main && (
          <span className="truncate">
            watches <b>{main}</b>
            {owned.length > 0 && `, owns ${formatList(owned)}`}
          </span>
        )}
      </Heading>
      <div className="script">
        <div className="script-replicas cu-stack">
          {replicas.map((replica) => (
            <ReplicaBox key={replica.name} replica={replica} keysMax={keysMax} />
          ))}
        </div>
        <Arrow />
        <div className="cu-stack">
          {problem && (
            <Box tone="red" data-testid="script-problem" title={problem.message}>
              <p className="line-clamp-3 wrap-anywhere">
                <b>{place ?? 'Error'}:</b> {problem.message}
              </p>
            </Box>
          )}
          {rows.length === 0 ? (
            <Empty>No reconciles yet.</Empty>
          ) : (
            <>
              <div className="script-row cu-label">
                <span>{formatCount(count, 'reconcile')}</span>
                <span>Read from its cache</span>
                <span>Sent to the API</span>
                <span>Result</span>
              </div>
              <div className="script-rows cu-clipped">
                {rows.map((row) => (
                  <Row key={row.pod + row.key + row.startedAt} row={row} namesPod={namesPod} />
                ))}
              </div>
            </>
          )}
        </div>
      </div>
    </>
  )
}

function ReplicaBox({ replica, keysMax }: { readonly replica: Replica; readonly keysMax: number }) {
  const { name, tone, word, note, report } = replica
  const isActive = report?.state === 'running'
  return (
    <Box look={isActive ? undefined : tone === 'red' ? 'off' : 'absent'}>
      <p className="cu-flow" data-testid="script-state" title={name}>
        <Status tone={tone}>{word}</Status> <small>{shortName(name)}</small>
      </p>
      {isActive ? <Queue report={report} keysMax={keysMax} /> : <small>{note}</small>}
    </Box>
  )
}

function Queue({ report, keysMax }: { readonly report: ScriptReport; readonly keysMax: number }) {
  const { queue, queueLength, reconciles } = report
  const now = useTime()
  const hasFailed = (key: string) =>
    reconciles.find((each) => each.key === key)?.outcome === 'failed'
  return (
    <div className="script-queue cu-stack" data-testid="script-queue">
      <span className="cu-label">
        Queue: {queueLength > 0 ? formatCount(queueLength, 'key') : 'empty'}
      </span>
      {queue.slice(0, keysMax).map(({ key, dueAt }) => (
        <Box key={key} className="cu-line" tone={hasFailed(key) ? 'red' : 'blue'} title={key}>
          <b className="truncate">{keyText(key)}</b>{' '}
          {dueAt !== undefined && (
            <small>
              {hasFailed(key) ? 'retry' : 'again'} in {countdownText(Math.max(1, dueAt - now))}
            </small>
          )}
        </Box>
      ))}
      {[...Array(keysMax).keys()].slice(queueLength).map((place) => (
        <Box key={place} look="absent" />
      ))}
    </div>
  )
}

function Row({ row, namesPod }: { readonly row: ReconcileRow; readonly namesPod: boolean }) {
  const [tone, word] = OUTCOMES[row.outcome]
  const ago = agoText(useTime() - row.startedAt)
  const omitted = row.callCount - row.calls.length
  return (
    <Box className="script-row" data-testid="reconcile">
      <p title={row.key}>
        <b>{keyText(row.key)}</b>
        <small>{namesPod ? `by ${shortName(row.pod)}` : ago}</small>
      </p>
      <p>{row.reads.map((call) => callTag({ ...call, method: '' }))}</p>
      <p>
        {row.writes.map(callTag)}
        {omitted > 0 && <small>{formatCount(omitted, 'more call')}</small>}
        {omitted + row.writes.length === 0 && <small>No writes</small>}
      </p>
      <p title={row.detail}>
        <Status tone={tone}>{word}</Status>
        {row.folded > 0 && <small>+{row.folded} similar</small>}
      </p>
    </Box>
  )
}

function callTag({ method, text, status }: CallGroup) {
  const tone =
    status === 'pending' ? 'amber' : status !== 'ok' ? 'red' : method ? 'accent' : undefined
  return (
    <span key={method + text + status} className="script-call" data-tone={tone}>
      <b>{method}</b> {text}
      {status !== 'ok' && <b> ({status})</b>}
    </span>
  )
}
