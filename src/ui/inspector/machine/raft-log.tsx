import type { EtcdInspection } from '../../../lab/inspection'
import { Hint, Section } from '../parts'

const KINDS: { readonly [kind: string]: string } = {
  empty: "a new leader's first entry",
  publish: "a member's name and addresses",
  confChange: 'a membership change',
}

/**
 * Shows the latest Raft log entries as `term·index` boxes: filled if applied, outlined if
 * committed, and dashed otherwise.
 */
export function RaftLog({ inspection }: { readonly inspection: EtcdInspection }) {
  const { log, commitIndex, appliedIndex } = inspection
  return (
    <Section title="Latest Raft log entries">
      {log.length === 0 ? (
        <Hint>Empty. All entries are in the snapshot.</Hint>
      ) : (
        <ol className="flex flex-wrap gap-1" data-testid="raft-log">
          {log.map(({ index, term, kind }) => {
            const committed = index <= commitIndex
            const applied = index <= appliedIndex
            const state = applied
              ? 'applied'
              : committed
                ? 'committed, not yet applied'
                : 'not yet committed'
            const text = `Index ${index}, term ${term}: ${KINDS[kind] ?? kind}, ${state}`
            return (
              <li
                key={index}
                title={text}
                data-index={index}
                data-term={term}
                data-committed={committed}
                className={`rounded-md border px-1.5 py-0.5 font-mono text-xs tabular-nums ${boxTone(committed, applied)}`}
              >
                <span aria-hidden>
                  {term}·{index}
                </span>
                <span className="sr-only">{text}</span>
              </li>
            )
          })}
        </ol>
      )}
      <p className="mt-1.5 text-xs text-muted">
        term·index. Filled: committed and applied. Outlined: committed. Dashed: not committed yet.
      </p>
    </Section>
  )
}

function boxTone(committed: boolean, applied: boolean): string {
  if (applied) return 'border-accent bg-accent-soft text-accent'
  return committed ? 'border-accent text-accent' : 'border-dashed border-amber text-amber'
}
