import { Snail, Unplug } from 'lucide-react'
import type { LinkState, MachineState } from '#engine/lab/state'
import { useLab } from '../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'
import { ExpandableList, Section, SubjectLink } from '../parts'

interface LinkFault extends LinkState {
  readonly direction: 'to' | 'from'
}

/** Lists the cut or degraded network links to and from a machine, if there are any. */
export function Links({ machine }: { readonly machine: MachineState }) {
  const { id } = machine
  const groups = groupFaults(
    useLab(
      (state): readonly LinkFault[] =>
        (state?.machines ?? []).flatMap((other) =>
          other.id === id
            ? other.links.map((link): LinkFault => ({ ...link, direction: 'to' }))
            : other.links
                .filter(({ to }) => to === id)
                .map((link): LinkFault => ({ ...link, to: other.id, direction: 'from' })),
        ),
      [id],
    ),
  )
  const isHidden = spoilersStore.use(hidesMachineFaults)
  if (groups.length === 0 || isHidden) return null
  return (
    <Section title="Connections">
      <ExpandableList items={groups} what="connections" first={5}>
        {({ fault, count }) => (
          <li
            key={`${fault.direction} ${fault.to}`}
            className="flex items-center gap-1.5"
            data-testid="link"
          >
            {fault.state === 'cut' ? (
              <Unplug size={14} className="shrink-0 text-red" aria-hidden />
            ) : (
              <Snail size={14} className="shrink-0 text-amber" aria-hidden />
            )}
            <span>
              {fault.direction}{' '}
              {count === 1 ? (
                <SubjectLink subject={{ kind: 'machine', key: fault.to }}>{fault.to}</SubjectLink>
              ) : (
                `${count} machines`
              )}
              : {faultText(fault)}
            </span>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}

interface Group {
  /** The first of several similar link faults that are shown as one line. */
  readonly fault: LinkFault
  readonly count: number
}

const LINES_MAX = 3

/**
 * Collapses link faults with the same direction and description into one line if there are more
 * than `LINES_MAX` of them.
 */
function groupFaults(faults: readonly LinkFault[]): readonly Group[] {
  const groups = new Map<string, LinkFault[]>()
  for (const fault of faults) {
    const groupKey = `${fault.direction} ${faultText(fault)}`
    groups.set(groupKey, [...(groups.get(groupKey) ?? []), fault])
  }
  return [...groups.values()].flatMap((group): Group[] =>
    group.length > LINES_MAX
      ? [{ fault: group[0]!, count: group.length }]
      : group.map((fault) => ({ fault, count: 1 })),
  )
}

function faultText({ state, extraLatencyMicros = 0, lossPermille = 0 }: LinkState): string {
  if (state === 'cut') return 'cut'
  const parts = [
    extraLatencyMicros > 0 ? `${extraLatencyMicros / 1000} ms slower` : '',
    lossPermille > 0 ? `${lossPermille / 10}% packet loss` : '',
  ].filter((part) => part !== '')
  return parts.length > 0 ? `slow, ${parts.join(', ')}` : 'slow'
}
