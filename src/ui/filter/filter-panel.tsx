import { CircleAlert } from 'lucide-react'
import { type ReactNode, type RefObject, useId, useMemo } from 'react'
import { Dialog } from 'react-aria-components/Dialog'
import { Popover } from 'react-aria-components/Popover'
import { Button } from '../base/controls/button'
import { useOpenOverlay } from '../base/controls/open-overlays'
import { labelError } from '../kinds/cluster/matcher'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import type { PodState } from '../kinds/pod/state'
import { cubeOf, podToneClass } from '../marks/looks'
import { Cube } from '../marks/pod-cube'
import { namespaceNames } from '../session/objects/namespace-names'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { type FilterValues, filterStore, isFiltering } from '../session/view/filter-state'
import { viewStore } from '../session/view/view-settings'
import { stateWords } from './state-words'

interface Props {
  readonly anchor: RefObject<HTMLElement | null>
  onClose(): void
}

const KINDS = [
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'Pod',
  'Service',
  'PersistentVolumeClaim',
]

/**
 * The popover for filtering the stage. Changes apply immediately, and an object must match all of
 * the filters.
 */
export default function FilterPanel({ anchor, onClose }: Props) {
  const filter = filterStore.use()
  const { kinds, states, set, clear } = filter
  useOpenOverlay()
  return (
    <Popover
      isOpen
      triggerRef={anchor}
      placement="bottom end"
      offset={6}
      onOpenChange={(open) => {
        if (!open) onClose()
      }}
      className="w-[min(390px,94vw)] overflow-auto floating p-4 outline-none"
    >
      <Dialog aria-label="Filter" className="space-y-3.5 outline-none" data-testid="filter-panel">
        <LabelField />
        <Namespaces />
        <Choices
          title="Kind"
          hint="Pods also match their owner's kind."
          all={KINDS}
          selected={kinds}
          onChange={(next) => set({ kinds: next })}
        />
        <Choices
          title="Pod state"
          all={Object.keys(stateWords).filter((state) => state !== 'off') as PodState[]}
          selected={states}
          onChange={(next) => set({ states: next })}
          text={(state) => (
            <>
              <Cube look={cubeOf({ state })} size={14} />
              {stateWords[state]}
            </>
          )}
          tone={podToneClass}
        />
        <div className="flex items-center justify-between pt-1">
          <Button disabled={!isFiltering(filter)} onClick={clear} data-testid="filter-clear">
            Clear all
          </Button>
          <span className="text-xs text-muted">{isFiltering(filter) ? '' : 'No filters'}</span>
          <Button variant="primary" onClick={onClose}>
            Done
          </Button>
        </div>
      </Dialog>
    </Popover>
  )
}

function LabelField() {
  const label = filterStore.use((state) => state.label)
  const set = filterStore.use((state) => state.set)
  const error = labelError(label)
  const id = useId()
  return (
    <div>
      <label htmlFor={id} className="mb-1 block text-[13px] font-semibold">
        Labels
      </label>
      <input
        id={id}
        type="text"
        className="field w-full font-mono text-[13px]"
        placeholder="app=web, env in (prod, test), !canary"
        autoComplete="off"
        spellCheck={false}
        aria-invalid={error !== undefined}
        aria-describedby={`${id}-about`}
        value={label}
        onChange={(event) => set({ label: event.target.value })}
        data-testid="filter-label"
      />
      <p id={`${id}-about`} className="mt-1 text-xs text-muted" aria-live="polite">
        {error === undefined ? (
          'A label selector, as in kubectl -l'
        ) : (
          <span className="flex items-start gap-1.5 text-red" data-testid="filter-error">
            <CircleAlert size={13} aria-hidden className="mt-0.5 shrink-0" />
            <span className="wrap-anywhere">Not a valid selector yet: {error}</span>
          </span>
        )}
      </p>
    </div>
  )
}

function Namespaces() {
  const { cluster } = useSession()
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  const namespaces = filterStore.use((state) => state.namespaces)
  const set = filterStore.use((state) => state.set)
  const choices = useValue(useMemo(() => namespaceNames(cluster), [cluster]))
  const existing = choices.filter((name) => showSystem || !isSystemNamespace(name))
  const all = [...new Set([...existing, ...namespaces])]
  return (
    <Choices
      title="Namespace"
      all={all}
      selected={namespaces}
      onChange={(next) => set({ namespaces: next })}
    />
  )
}

interface ChoicesProps<T extends string> {
  readonly title: string
  readonly hint?: string
  readonly all: readonly T[]
  readonly selected: FilterValues['kinds']
  onChange(next: readonly T[]): void
  text?(one: T): ReactNode
  tone?(one: T): string
}

function Choices<T extends string>(props: ChoicesProps<T>) {
  const { title, hint, all, selected, onChange, text, tone } = props
  return (
    <fieldset>
      <legend className="mb-1 text-[13px] font-semibold">{title}</legend>
      <div className="flex max-h-40 flex-wrap gap-1.5 overflow-auto p-0.5">
        {all.map((item) => {
          const isSelected = selected.includes(item)
          return (
            <button
              key={item}
              type="button"
              aria-pressed={isSelected}
              className={`btn ${isSelected && tone ? tone(item) : ''}`}
              data-choice={item}
              onClick={() =>
                onChange(
                  all.filter((other) => (other === item ? !isSelected : selected.includes(other))),
                )
              }
            >
              {text ? text(item) : item}
            </button>
          )
        })}
      </div>
      {hint && <p className="mt-1 text-xs text-muted">{hint}</p>}
    </fieldset>
  )
}
