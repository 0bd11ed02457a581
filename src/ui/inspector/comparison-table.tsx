import type { Comparison } from '../kinds/kind'
import { ToneIcon } from '../marks/tone-icon'
import { Section } from './parts'

/**
 * A table of desired and observed values. A difference means that a controller is still reconciling
 * or that something has failed.
 */
export function ComparisonTable({ rows }: { readonly rows: readonly Comparison[] }) {
  if (rows.length === 0) return null
  return (
    <Section title="Desired and observed">
      <table className="w-full text-[13px]" data-testid="comparison">
        <thead>
          <tr className="text-left text-xs text-muted">
            <th className="font-normal">
              <span className="sr-only">What</span>
            </th>
            <th className="py-0.5 pr-2 font-normal">desired</th>
            <th className="font-normal">observed</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, desired, observed, matches }) => (
            <tr key={label} className="border-t border-line align-baseline">
              <th scope="row" className="py-1 pr-2 text-left font-normal text-muted">
                {label}
              </th>
              <td className="py-1 pr-2 tabular-nums">{desired}</td>
              <td className="py-1 font-medium tabular-nums">
                <span className="flex items-center gap-1">
                  <span className="wrap-anywhere">{observed}</span>
                  {matches === true && <ToneIcon tone="green" size={13} />}
                  {matches === false && (
                    <>
                      <ToneIcon tone="amber" size={13} />
                      <span className="sr-only">differs</span>
                    </>
                  )}
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}
