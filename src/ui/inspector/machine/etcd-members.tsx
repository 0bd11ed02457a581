import { Crown } from 'lucide-react'
import type { ReactNode } from 'react'
import type { EtcdInspection, MachineInspection } from '#engine/lab/inspections/inspection'
import type { EtcdState } from '#engine/lab/state'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { Explanation } from '../../marks/explanation'
import { useInspections } from '../../session/engine/use-inspection'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { Hint, Section, SubjectLink } from '../parts'

/** The rows after the role, with the figures of `etcdctl endpoint status`. */
const ROWS: readonly (readonly [label: string, cell: (member: EtcdInspection) => ReactNode])[] = [
  ['Term', ({ term }) => term],
  ['Index', ({ commitIndex }) => commitIndex],
  ['Applied', ({ appliedIndex }) => appliedIndex],
  ['DB size', ({ dbBytes }) => sizeText(dbBytes)],
  ['In use', ({ dbBytesInUse }) => sizeText(dbBytesInUse)],
  ['Quota', ({ quotaBytes }) => sizeText(quotaBytes)],
  [
    'Alarms',
    ({ alarms }) => (alarms.length > 0 ? <b className="text-red">{alarms.join(', ')}</b> : 'none'),
  ],
]

/** Formats a size with decimal units, as etcdctl does: `2.1 GB`, `340 kB`. */
function sizeText(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, bytes)) / 3))
  const value = bytes / 1000 ** power
  return `${value < 10 && power > 0 ? value.toFixed(1) : Math.round(value)} ${['B', 'kB', 'MB', 'GB'][power]}`
}

/** All etcd members side by side, each with its own view of the cluster. */
export function EtcdMembers() {
  const members = useValue(useSession().lab)?.etcd ?? []
  const requests = members.map(({ machine }) => ({ kind: 'machine', machine }) as const)
  const inspections = useInspections<MachineInspection>(requests)?.map((one) => one?.etcd) ?? []
  const clusterIds = new Set(inspections.flatMap((one) => one?.clusterId ?? []))
  return (
    <Section title="Members">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table must be scrollable by keyboard */}
      <section className="overflow-x-auto" aria-label="etcd members" tabIndex={0}>
        <table className="data-table text-xs whitespace-nowrap" data-testid="etcd-members">
          <thead>
            <tr>
              <td />
              {members.map(({ machine }) => (
                <th key={machine} scope="col" className="pr-0 pl-2 text-right">
                  <SubjectLink subject={componentSubject(machine, 'etcd')}>{machine}</SubjectLink>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            <Row
              label="Role"
              members={members}
              cell={(index) => <Role member={members[index]!} />}
            />
            {ROWS.map(([label, cell]) => (
              <Row
                key={label}
                label={label}
                members={members}
                cell={(index) => (inspections[index] ? cell(inspections[index]) : '–')}
              />
            ))}
          </tbody>
        </table>
      </section>
      {clusterIds.size > 1 && (
        <Explanation>
          <Hint>
            These members have different cluster IDs, so they reject each other's messages.
          </Hint>
        </Explanation>
      )}
    </Section>
  )
}

interface RowProps {
  readonly label: string
  readonly members: readonly EtcdState[]
  cell(index: number): ReactNode
}

function Row({ label, members, cell }: RowProps) {
  return (
    <tr>
      <th scope="row" className="text-muted">
        {label}
      </th>
      {members.map(({ machine }, index) => (
        <td key={machine} className="pr-0 pl-2 text-right">
          {cell(index)}
        </td>
      ))}
    </tr>
  )
}

function Role({ member: { role, nonVoter } }: { readonly member: EtcdState }) {
  if (role !== 'leader') return <span className="whitespace-normal">{nonVoter ?? role}</span>
  return (
    <b className="inline-flex items-center gap-1">
      <Crown size={12} aria-hidden className="text-amber" /> leader
    </b>
  )
}
