import type { NamespaceChoice } from '#engine/import-export/copy/sources'
import { Button } from '../base/controls/button'

interface Props {
  /** The empty name stands for the cluster-scoped objects. */
  readonly choices: readonly NamespaceChoice[]
  readonly selected: readonly string[]
  onChange(selected: readonly string[]): void
}

/** A checkbox for each namespace, with its number of objects. */
export function NamespacePicker({ choices, selected, onChange }: Props) {
  const toggle = (name: string, isOn: boolean) =>
    onChange(isOn ? [...selected, name] : selected.filter((other) => other !== name))
  const systemLast = choices.toSorted((a, b) => Number(a.isSystem) - Number(b.isSystem))
  const hasSelection = selected.length > 0
  return (
    <fieldset className="min-w-0" data-testid="namespace-picker">
      <legend className="mb-1 flex w-full items-baseline justify-between font-semibold">
        Namespaces <span className="text-[13px] font-normal text-muted">Objects</span>
      </legend>
      <div className="max-h-[calc(36vh/var(--type))] overflow-auto">
        {systemLast.map(({ name, count, isSystem }) => (
          <label key={name} className="flex items-center gap-2 px-0.5 py-1">
            <input
              type="checkbox"
              checked={selected.includes(name)}
              onChange={(event) => toggle(name, event.target.checked)}
            />
            <span className="min-w-0 flex-1 wrap-anywhere">
              {name || 'Cluster-scoped'}
              {isSystem && <span className="text-muted"> (system)</span>}
            </span>
            <span className="text-muted tabular-nums">{count.toLocaleString('en-US')}</span>
          </label>
        ))}
      </div>
      {choices.length > 2 && (
        <div className="mt-2 flex flex-wrap items-center gap-2">
          <Button onClick={() => onChange(hasSelection ? [] : choices.map(({ name }) => name))}>
            {hasSelection ? 'Clear' : 'Select all'}
          </Button>
          <span className="text-muted">
            {selected.length} of {choices.length} selected
          </span>
        </div>
      )}
    </fieldset>
  )
}
