import { Funnel } from 'lucide-react'
import { shortenEnd } from '#engine/std/shorten'
import { filterStore } from '../session/view/filter-state'
import { Breakable, ExpandableList, Hint } from './parts'

type Pairs = { readonly [name: string]: string } | undefined

/** A chip that filters the stage by a label or selector. A second click removes the filter. */
export function FilterChip({ selector }: { readonly selector: string }) {
  const label = filterStore.use((state) => state.label)
  const set = filterStore.use((state) => state.set)
  const isOn = label === selector
  return (
    <button
      type="button"
      className="inline-flex max-w-full items-center gap-1 rounded-full border border-line bg-raised px-2 py-px text-left text-xs leading-[18px] font-medium wrap-anywhere text-accent hover:bg-hover aria-pressed:border-accent aria-pressed:bg-accent-soft"
      aria-pressed={isOn}
      title={isOn ? 'Remove this filter' : `Filter by ${selector}`}
      onClick={() => set({ label: isOn ? '' : selector })}
      data-testid="label"
    >
      {isOn && <Funnel size={11} className="shrink-0" aria-hidden />}
      <span>
        <Breakable text={selector} />
      </span>
    </button>
  )
}

export function Labels({ labels }: { readonly labels: Pairs }) {
  const pairs = Object.entries(labels ?? {})
  if (pairs.length === 0) return <Hint>No labels</Hint>
  return (
    <ExpandableList items={pairs} what="labels" first={8} className="flex flex-wrap gap-1">
      {([name, value]) => (
        <li key={name} className="max-w-full">
          <FilterChip selector={`${name}=${value}`} />
        </li>
      )}
    </ExpandableList>
  )
}

const ANNOTATION_PREVIEW_LENGTH = 120

export function Annotations({ annotations }: { readonly annotations: Pairs }) {
  const pairs = Object.entries(annotations ?? {})
  if (pairs.length === 0) return <Hint>No annotations</Hint>
  return (
    <ExpandableList items={pairs} what="annotations" first={4} className="space-y-1.5">
      {([name, value]) => (
        <li key={name}>
          <p className="wrap-anywhere text-muted">
            <Breakable text={name} />
          </p>
          {value.length > ANNOTATION_PREVIEW_LENGTH ? (
            <details>
              <summary className="truncate font-mono text-xs">
                {shortenEnd(value, ANNOTATION_PREVIEW_LENGTH)}
              </summary>
              <p className="font-mono text-xs wrap-anywhere">{value}</p>
            </details>
          ) : (
            <p className="font-mono text-xs wrap-anywhere">{value}</p>
          )}
        </li>
      )}
    </ExpandableList>
  )
}
