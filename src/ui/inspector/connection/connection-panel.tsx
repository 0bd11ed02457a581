import { ArrowRight, Pencil } from 'lucide-react'
import { type FormEvent, useEffect, useId, useRef } from 'react'
import { Button } from '../../base/controls/button'
import { CloseButton } from '../../base/controls/close-button'
import { closeConnectionTest, startTraffic, testConnection } from '../../commands/connection-test'
import { defaultSource, sourceLabel } from '../../kinds/traffic/request-source'
import { TRAFFIC_RATES } from '../../kinds/traffic/traffic'
import { useSession } from '../../session/owners/contexts'
import { useAll } from '../../session/sources/hooks'
import { connectionTestStore } from '../../session/work/connection-test'
import { useSourceOptions, useTargetOptions } from './address-options'
import { ResponseView } from './response-view'
import { TrafficView } from './traffic-view'

const FIELD_CLASS = 'h-8 w-full min-w-0 field text-[13px]'

/**
 * The "Test a connection" panel. It sends a request from a pod, a machine or outside the cluster,
 * and shows each hop.
 */
export default function ConnectionPanel() {
  const session = useSession()
  const { isFolded, result } = connectionTestStore.use()
  const opener = useRef(document.activeElement)
  useEffect(() => {
    const before = opener.current
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus()
    }
  }, [])
  return (
    <aside
      className="relative flex h-full flex-col overflow-auto bg-surface px-4 pt-2 pb-5"
      aria-label="Test a connection"
      data-testid="connection-test"
    >
      <div className="-mr-2 flex items-center">
        <h2 className={isFolded ? 'sr-only' : 'flex-1 text-[15px] font-semibold'}>
          Test a connection
        </h2>
        {isFolded && <RepeatButtons />}
        <CloseButton
          label="Close connection test"
          keys="Esc"
          onClick={() => closeConnectionTest(session)}
        />
      </div>
      {isFolded ? <FoldedForm /> : <Form />}
      <div aria-live="polite">{result && <ResponseView {...result} />}</div>
      <TrafficView />
    </aside>
  )
}

/** Returns the source that the user chose, or else the default. */
function useSource(): string {
  const pods = useAll(useSession().cluster.pods)
  return connectionTestStore.use((state) => state.from) ?? defaultSource(pods)
}

/** The buttons that repeat the test while the form is folded. They replace the title, for room. */
function RepeatButtons() {
  const session = useSession()
  const isRunning = connectionTestStore.use((state) => state.isRunning)
  return (
    <div className="flex flex-1 flex-wrap gap-1.5">
      <Button
        aria-busy={isRunning}
        onClick={() => void testConnection(session)}
        data-testid="connection-run"
      >
        {isRunning ? 'Testing…' : 'Test again'}
      </Button>
      <Button onClick={() => void startTraffic(session)} data-testid="traffic-start">
        Keep sending
      </Button>
    </div>
  )
}

/** The form's summary, which the user can click to edit. */
function FoldedForm() {
  const { to, result, change } = connectionTestStore.use()
  const source = useSource()
  const from = sourceLabel(result?.from ?? source)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    // Folding removes the focused field. Leave the focus alone if the user has moved on.
    if (document.activeElement === document.body) button.current?.focus()
  }, [])
  return (
    <button
      ref={button}
      type="button"
      className="relative mt-1 flex shrink-0 flex-wrap items-center gap-x-1.5 rounded-lg border border-line bg-raised py-1 pr-7 pl-2.5 text-left text-[13px] wrap-anywhere hover:bg-hover"
      title={`From ${from} to ${to}. Click to edit.`}
      onClick={() => change({ isFolded: false })}
      data-testid="connection-edit"
    >
      <span className="sr-only">Edit test from</span>
      <span className="text-muted">{from}</span>
      <ArrowRight size={13} className="shrink-0 text-muted" aria-hidden />
      <span className="sr-only">to</span>
      <span className="font-medium">{to}</span>
      <Pencil size={13} className="absolute top-2 right-2.5 text-muted" aria-hidden />
    </button>
  )
}

function Form() {
  const session = useSession()
  const { to, perSecond, isRunning, change } = connectionTestStore.use()
  const submit = (event: FormEvent) => {
    event.preventDefault()
    void testConnection(session)
  }
  return (
    <form onSubmit={submit} className="mt-2 space-y-2.5">
      <SourceSelect value={useSource()} onChange={(value) => change({ from: value })} />
      <TargetInput value={to} onChange={(value) => change({ to: value })} />
      <div className="flex flex-wrap gap-1.5">
        <Button
          type="submit"
          variant="primary"
          disabled={isRunning || to.trim() === ''}
          data-testid="connection-run"
        >
          {isRunning ? 'Testing…' : 'Test connection'}
        </Button>
        <div className="flex items-center gap-1.5">
          <Button
            disabled={to.trim() === ''}
            onClick={() => void startTraffic(session)}
            data-testid="traffic-start"
          >
            Keep sending
          </Button>
          <RateSelect value={perSecond} onChange={(value) => change({ perSecond: value })} />
        </div>
      </div>
    </form>
  )
}

interface RateProps {
  readonly value: number
  onChange(value: number): void
}

function RateSelect({ value, onChange }: RateProps) {
  return (
    <label className="flex items-center gap-1.5 text-[13px]">
      <select
        className="h-8 field px-1.5 tabular-nums"
        value={value}
        onChange={(event) => onChange(Number(event.target.value))}
        aria-label="Requests per second"
        data-testid="traffic-rate"
      >
        {TRAFFIC_RATES.map((rate) => (
          <option key={rate} value={rate}>
            {rate}
          </option>
        ))}
      </select>
      per second
    </label>
  )
}

interface FieldProps {
  readonly value: string
  onChange(value: string): void
}

function SourceSelect({ value, onChange }: FieldProps) {
  const groups = useSourceOptions(value)
  return (
    <label className="flex flex-col gap-1">
      <span className="text-[13px] font-medium">From</span>
      <select
        className={FIELD_CLASS}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        data-testid="connection-from"
      >
        {groups.map(({ label, options }) => (
          <optgroup key={label} label={label}>
            {options.map((option) => (
              <option key={option.value} value={option.value}>
                {option.label}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </label>
  )
}

function TargetInput({ value, onChange }: FieldProps) {
  const ref = useRef<HTMLInputElement>(null)
  useEffect(() => ref.current?.focus(), [])
  const list = useId()
  const targets = useTargetOptions()
  return (
    <label className="flex flex-col gap-1">
      <span className="text-[13px] font-medium">
        To <span className="font-normal text-muted">(name or address)</span>
      </span>
      <input
        ref={ref}
        className={FIELD_CLASS}
        value={value}
        list={list}
        placeholder="web.default"
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => onChange(event.target.value)}
        data-testid="connection-to"
      />
      <datalist id={list}>
        {targets.map((target) => (
          <option key={target.value} value={target.value}>
            {target.label}
          </option>
        ))}
      </datalist>
    </label>
  )
}
