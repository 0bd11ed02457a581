import { useEffect, useRef, useState } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import type { Status } from '#engine/api/generated/meta-v1'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { containerViews } from '../../kinds/pod/container-view'
import { useCapability } from '../../session/capabilities'
import { pathOf } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { Hint } from '../parts'
import { streamLog } from './log-stream'

const POLL_INTERVAL_MS = 1000
const TAILS = [50, 200, 1000]

interface Query {
  readonly path: string
  readonly container: string
  readonly previous: boolean
  readonly tail: number
}

type LogResult =
  | { readonly state: 'asking' }
  | { readonly state: 'read'; readonly text: string }
  | { readonly state: 'refused'; readonly message: string }

function requestOf({ path, container, previous, tail }: Query): ApiRequest {
  const query = { container, tailLines: String(tail), ...(previous ? { previous: 'true' } : {}) }
  return { method: 'GET', path: `${path}/log`, query }
}

function resultOf({ status, body }: ApiResponse): LogResult {
  if (status === 200 && typeof body === 'string') return { state: 'read', text: body }
  // A real API server sends an empty log as 204 No Content.
  if (status === 204) return { state: 'read', text: '' }
  const message = (body as Status | undefined)?.message
  return { state: 'refused', message: message ?? `The API server responded with ${status}.` }
}

/**
 * Fetches a container's log and, if `follow` is set, keeps it current. A real cluster streams it. The
 * simulator is polled every second, while the page is visible and virtual time advances.
 */
function useLog(query: Query, follow: boolean): LogResult {
  const { engine, lab } = useSession()
  const polls = useCapability('clock')
  const { path, container, previous, tail } = query
  const [result, setResult] = useState<LogResult>({ state: 'asking' })
  useEffect(() => {
    const request = requestOf({ path, container, previous, tail })
    let closed = false
    let busy = false
    let lastPollTime: number | undefined
    const show = (next: LogResult) => setResult((old) => (isSameResult(old, next) ? old : next))
    const poll = async () => {
      const now = lab.get()?.time
      if (busy || document.visibilityState !== 'visible' || lastPollTime === now) return
      busy = true
      lastPollTime = now
      const response = await engine.transport.send(request)
      busy = false
      if (!closed) show(resultOf(response))
    }
    setResult({ state: 'asking' })
    if (follow && !polls && !previous) {
      return streamLog(engine.transport, request, {
        linesMax: tail,
        onText: (text) => show({ state: 'read', text }),
        onError: (response) => show(resultOf(response)),
      }).close
    }
    void poll()
    const timer = follow && polls ? setInterval(() => void poll(), POLL_INTERVAL_MS) : undefined
    return () => {
      closed = true
      clearInterval(timer)
    }
  }, [engine, lab, polls, path, container, previous, tail, follow])
  return result
}

function isSameResult(a: LogResult, b: LogResult): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

/** The Logs tab, which reads a pod's `log` subresource as `kubectl logs` does. */
export function Logs({ pod }: { readonly pod: Pod }) {
  // List regular containers before init and ephemeral containers, because users usually want their
  // logs.
  const views = containerViews(pod).toSorted(
    (a, b) => Number(b.role === 'main') - Number(a.role === 'main'),
  )
  const names = views.map((view) => view.container.name)
  const [selectedContainer, setSelectedContainer] = useState<string>()
  const [previous, setPrevious] = useState(false)
  const [follow, setFollow] = useState(true)
  const [tail, setTail] = useState(TAILS[1]!)
  const annotated = pod.metadata.annotations?.['kubectl.kubernetes.io/default-container']
  const container = selectedContainer ?? names.find((name) => name === annotated) ?? names[0] ?? ''
  const result = useLog({ path: pathOf(pod), container, previous, tail }, follow)
  const restarts = views.find((view) => view.container.name === container)?.restarts
  return (
    <div className="flex h-full min-h-60 flex-col gap-2">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5 text-[13px]">
        {names.length > 1 && (
          <label className="flex items-center gap-1.5">
            Container
            <select
              className="field h-auto px-1.5 py-0.5"
              value={container}
              onChange={(event) => setSelectedContainer(event.target.value)}
              data-testid="log-container"
            >
              {names.map((name) => (
                <option key={name} value={name}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        )}
        <label className="flex items-center gap-1.5">
          Last
          <select
            className="field h-auto px-1.5 py-0.5"
            value={tail}
            onChange={(event) => setTail(Number(event.target.value))}
          >
            {TAILS.map((lines) => (
              <option key={lines} value={lines}>
                {lines} lines
              </option>
            ))}
          </select>
        </label>
        <Checkbox label="Previous run" on={previous} set={setPrevious} testId="log-previous" />
        <Checkbox label="Follow" on={follow} set={setFollow} testId="log-follow" />
      </div>
      <LogText result={result} follow={follow} empty={emptyText(previous, restarts ?? 0)} />
    </div>
  )
}

function emptyText(previous: boolean, restarts: number): string {
  if (previous) return 'The previous run has no output.'
  return restarts > 0
    ? 'No output yet. Select “Previous run” to see the output before the restart.'
    : 'No output yet'
}

interface CheckboxProps {
  readonly label: string
  readonly on: boolean
  readonly testId: string
  set(on: boolean): void
}

function Checkbox({ label, on, set, testId }: CheckboxProps) {
  return (
    <label className="flex items-center gap-1.5">
      <input
        type="checkbox"
        className="accent-accent"
        checked={on}
        onChange={(event) => set(event.target.checked)}
        data-testid={testId}
      />
      {label}
    </label>
  )
}

interface LogTextProps {
  readonly result: LogResult
  readonly follow: boolean
  readonly empty: string
}

function LogText({ result, follow, empty }: LogTextProps) {
  const box = useRef<HTMLPreElement>(null)
  const text = result.state === 'read' ? result.text : ''
  useEffect(() => {
    if (follow && text !== '' && box.current) box.current.scrollTop = box.current.scrollHeight
  }, [follow, text])
  if (result.state === 'refused') {
    return (
      <p
        role="alert"
        className="tone-amber rounded-lg px-3 py-2 text-[13px] wrap-anywhere"
        data-testid="log-error"
      >
        {result.message}
      </p>
    )
  }
  if (result.state === 'read' && text === '') return <Hint>{empty}</Hint>
  return (
    <pre
      ref={box}
      className="min-h-0 flex-1 overflow-auto rounded-lg border border-line bg-stage px-2.5 py-2 font-mono text-xs leading-[18px] whitespace-pre-wrap wrap-anywhere"
      aria-label="Log"
      role="log"
      aria-live="off"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
      tabIndex={0}
      data-testid="log"
    >
      {text}
    </pre>
  )
}
