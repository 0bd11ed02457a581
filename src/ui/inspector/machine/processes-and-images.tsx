import { Skull } from 'lucide-react'
import type { MachineInspection } from '#engine/lab/inspections/inspection'
import type { MachineState } from '#engine/lab/state'
import { Button } from '../../base/controls/button'
import { durationText } from '../../base/time'
import { formatCount } from '../../base/words'
import { killProcess, shortProcessName } from '../../commands/machines/machine-commands'
import { memoryText } from '../../kinds/machine/capacity'
import {
  componentIds,
  componentProcess,
  componentSubject,
} from '../../kinds/machine/component-catalog'
import { ToneIcon } from '../../marks/tone-icon'
import { useSession } from '../../session/owners/contexts'
import { Breakable, ExpandableList, Hint, Section, SubjectLink } from '../parts'
import { useNow } from '../use-now'

interface Props {
  readonly machine: MachineState
  readonly inspection?: MachineInspection
}

/** Lists a machine's processes, each with a button to kill it. */
export function Processes({ machine, inspection }: Props) {
  const now = useNow()
  const session = useSession()
  const { processes } = machine
  return (
    <Section title={`Processes (${processes.length})`}>
      {processes.length === 0 && <Hint>No processes</Hint>}
      <ExpandableList items={processes} what="processes" first={10} className="space-y-0.5">
        {({ name, state }) => {
          const details = inspection?.processes.find((process) => process.name === name)
          const shortName = shortProcessName(name)
          const component = componentIds.find((id) => componentProcess(machine, id)?.name === name)
          const since = details?.startedAt
          const restarts = details?.restarts ?? 0
          return (
            <li
              key={name}
              className="flex min-h-7 items-center gap-1.5"
              data-testid="process"
              data-name={name}
              data-state={state}
            >
              <ToneIcon
                tone={state === 'running' ? 'green' : state === 'exited' ? 'grey' : 'red'}
                size={13}
              />
              <span className="min-w-0 truncate" title={name}>
                {component ? (
                  <SubjectLink subject={componentSubject(machine.id, component)}>
                    {shortName}
                  </SubjectLink>
                ) : (
                  shortName
                )}
              </span>
              <span className="ml-auto shrink-0 text-xs text-muted tabular-nums">
                {state === 'running'
                  ? since === undefined
                    ? ''
                    : durationText(now - since)
                  : state}
                {restarts > 0 ? `, ${formatCount(restarts, 'restart')}` : ''}
              </span>
              <Button
                variant="danger"
                className="h-6 shrink-0 border-transparent px-1.5"
                disabled={state !== 'running'}
                aria-label={`Kill ${shortName}`}
                title={state === 'running' ? `Kill ${shortName}` : `${shortName} isn't running`}
                onClick={() => void killProcess(session, machine.id, name)}
              >
                <Skull size={13} aria-hidden />
              </Button>
            </li>
          )
        }}
      </ExpandableList>
    </Section>
  )
}

/** Lists the container images that a machine has already pulled. */
export function Images({ images }: Pick<MachineInspection, 'images'>) {
  const bytes = images.reduce((sum, image) => sum + image.bytes, 0)
  return (
    <Section title={`Images (${images.length}, ${memoryText(bytes)})`}>
      <ExpandableList items={images} what="images" first={4} className="space-y-0.5">
        {(image) => (
          <li key={image.name} className="flex items-baseline gap-2">
            <span className="min-w-0 font-mono text-xs wrap-anywhere">
              <Breakable text={image.name} />
            </span>
            <span className="ml-auto shrink-0 text-xs text-muted tabular-nums">
              {memoryText(image.bytes)}
            </span>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}
