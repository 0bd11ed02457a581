import type { Kind, Tone } from '../kinds/kind'
import { type ConditionLike, conditionMeaning } from '../kinds/objects/conditions'
import { Explanation } from '../marks/explanation'
import { ToneIcon } from '../marks/tone-icon'
import { Hint, timeText } from './parts'
import { useEpoch } from './use-now'

const ORDER = [
  'PodScheduled',
  'PodReadyToStartContainers',
  'Initialized',
  'ContainersReady',
  'Ready',
  'Available',
  'Progressing',
]

/** Sorts conditions in lifecycle order. Unknown types come last, in their original order. */
function sortConditions(rows: readonly ConditionLike[]): readonly ConditionLike[] {
  const rank = ({ type }: ConditionLike) => {
    const index = ORDER.indexOf(type)
    return index < 0 ? ORDER.length : index
  }
  return [...rows].sort((a, b) => rank(a) - rank(b))
}

const TONES: { readonly [tone: string]: Tone } = { good: 'green', bad: 'amber', unknown: 'grey' }

/**
 * Lists an object's conditions, each with a plain-language explanation and Kubernetes' own reason
 * and message.
 */
export function ConditionList({
  kind,
  rows,
}: {
  readonly kind: Kind
  readonly rows: readonly ConditionLike[]
}) {
  const epochMs = useEpoch()
  if (rows.length === 0) return <Hint>No conditions yet</Hint>
  return (
    <ul className="space-y-2 text-[13px]">
      {sortConditions(rows).map((row) => {
        const { text, tone } = conditionMeaning(kind, row)
        return (
          <li key={row.type} className="flex gap-1.5">
            <span className="mt-0.5">
              <ToneIcon tone={TONES[tone] ?? 'grey'} />
            </span>
            <div className="min-w-0 flex-1">
              <div className="flex flex-wrap items-baseline gap-x-2">
                <span translate="no" className="min-w-0 font-medium wrap-anywhere">
                  {row.type}
                </span>
                <span translate="no" className="text-muted">
                  {row.status}
                </span>
                <span className="ml-auto font-mono text-xs text-muted tabular-nums">
                  {timeText(row.lastTransitionTime, epochMs)}
                </span>
              </div>
              {text && (
                <Explanation>
                  <p>{text}</p>
                </Explanation>
              )}
              {(row.reason || row.message) && (
                <p translate="no" className="text-xs wrap-anywhere text-muted">
                  {row.reason}
                  {row.reason && row.message ? ': ' : ''}
                  {row.message}
                </p>
              )}
            </div>
          </li>
        )
      })}
    </ul>
  )
}
