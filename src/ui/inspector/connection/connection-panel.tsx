import { X } from 'lucide-react'
import { type FormEvent, useEffect, useId, useRef } from 'react'
import { closeConnectionTest, startTraffic, testConnection } from '../../commands/connection-test'
import { useConnectionTest } from '../../session/connection-test'
import { useSession } from '../../session/session'
import { useSourceOptions, useTargetOptions } from './address-options'
import { ResponseView } from './response-view'
import { TrafficView } from './traffic-view'

/**
 * The request rates offered, per second. 200 catches very brief outages; lower rates let the
 * simulation run faster at high clock speeds.
 */
const RATES = [10, 50, 200]

const FIELD_CLASS = 'h-8 w-full min-w-0 rounded-lg border border-line bg-raised px-2.5 text-[13px]'

/**
 * The "Test a connection" panel. It sends a request from a pod, a machine or outside the cluster,
 * and shows each hop.
 */
export function ConnectionPanel() {
  const session = useSession()
  const { from, to, perSecond, isRunning, result, change } = useConnectionTest()
  const target = useRef<HTMLInputElement>(null)
  const opener = useRef(document.activeElement)
  useEffect(() => {
    const before = opener.current
    target.current?.focus()
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus()
    }
  }, [])
  const submit = (event: FormEvent) => {
    event.preventDefault()
    void testConnection(session)
  }
  return (
    <aside
      className="relative flex h-full flex-col overflow-auto bg-surface px-4 pt-2.5 pb-5"
      aria-label="Test a connection"
      data-testid="connection-test"
    >
      <div className="flex items-center justify-between">
        <h2 className="text-[15px] font-semibold">Test a connection</h2>
        <button
          type="button"
          className="-mr-2 grid size-7 place-items-center rounded-lg text-muted hover:bg-hover hover:text-ink"
          aria-label="Close connection test"
          title="Close (Esc)"
          onClick={closeConnectionTest}
        >
          <X size={15} aria-hidden />
        </button>
      </div>
      <form onSubmit={submit} className="mt-2 space-y-2.5">
        <SourceSelect value={from} onChange={(value) => change({ from: value })} />
        <TargetInput ref={target} value={to} onChange={(value) => change({ to: value })} />
        <div className="flex flex-wrap gap-1.5">
          <button
            type="submit"
            className="btn btn-primary"
            disabled={isRunning || to.trim() === ''}
            data-testid="connection-run"
          >
            {isRunning ? 'Testing…' : 'Test connection'}
          </button>
          <div className="flex items-center gap-1.5">
            <button
              type="button"
              className="btn"
              disabled={to.trim() === ''}
              onClick={() => void startTraffic(session)}
              data-testid="traffic-start"
            >
              Keep sending
            </button>
            <RateSelect value={perSecond} onChange={(value) => change({ perSecond: value })} />
          </div>
        </div>
      </form>
      <TrafficView />
      <div aria-live="polite">{result && <ResponseView {...result} />}</div>
    </aside>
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
        className="h-8 rounded-lg border border-line bg-raised px-1.5 tabular-nums"
        value={value}
        onChange={(event) => onChange(Number(event.target.value))}
        aria-label="Requests per second"
        data-testid="traffic-rate"
      >
        {RATES.map((rate) => (
          <option key={rate}>{rate}</option>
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

function TargetInput({
  ref,
  value,
  onChange,
}: FieldProps & { readonly ref: React.Ref<HTMLInputElement> }) {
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
