import { Snail, Unplug } from 'lucide-react'
import { useMemo } from 'react'
import type { LinkState, MachineState } from '../../../lab/state'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { Bounded, Section, SubjectLink } from '../parts'

interface Fault extends LinkState {
  readonly way: 'to' | 'from'
}

/** Lists the cut or degraded network links to and from a machine. */
export function Links({ machine }: { readonly machine: MachineState }) {
  const { lab } = useSession()
  const { id } = machine
  const source = useMemo(
    () =>
      derive([lab], (): readonly Fault[] =>
        (lab.get()?.machines ?? []).flatMap((other) =>
          other.id === id
            ? other.links.map((link): Fault => ({ ...link, way: 'to' }))
            : other.links
                .filter(({ to }) => to === id)
                .map((link): Fault => ({ ...link, to: other.id, way: 'from' })),
        ),
      ),
    [lab, id],
  )
  const groups = alike(useValue(source))
  return (
    <Section title="Connections">
      {groups.length === 0 ? (
        <p className="text-[13px]">All connected</p>
      ) : (
        <Bounded items={groups} what="connections" first={5}>
          {({ fault, count }) => (
            <li
              key={`${fault.way} ${fault.to}`}
              className="flex items-center gap-1.5"
              data-testid="link"
            >
              {fault.state === 'cut' ? (
                <Unplug size={14} className="shrink-0 text-red" aria-hidden />
              ) : (
                <Snail size={14} className="shrink-0 text-amber" aria-hidden />
              )}
              <span>
                {fault.way}{' '}
                {count === 1 ? (
                  <SubjectLink subject={{ kind: 'machine', key: fault.to }}>{fault.to}</SubjectLink>
                ) : (
                  `${count} machines`
                )}
                : {faultText(fault)}
              </span>
            </li>
          )}
        </Bounded>
      )}
    </Section>
  )
}

interface Group {
  /** The group's first link fault, which represents all of them. */
  readonly fault: Fault
  readonly count: number
}

const LINES_MAX = 3

/**
 * Collapses link faults with the same direction and description into one line if there are more
 * than `LINES_MAX` of them.
 */
function alike(faults: readonly Fault[]): readonly Group[] {
  const groups = new Map<string, Fault[]>()
  for (const fault of faults) {
    const sort = `${fault.way} ${faultText(fault)}`
    groups.set(sort, [...(groups.get(sort) ?? []), fault])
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
