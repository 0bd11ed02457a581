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
      <table className="data-table text-[13px]" data-testid="comparison">
        <thead>
          <tr>
            <th>
              <span className="sr-only">What</span>
            </th>
            <th>desired</th>
            <th>observed</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, desired, observed, matches }) => (
            <tr key={label}>
              <th scope="row" className="text-muted">
                {label}
              </th>
              <td>{desired}</td>
              <td className="font-medium">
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
