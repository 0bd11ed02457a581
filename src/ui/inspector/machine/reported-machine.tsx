// The sections of a real cluster's machine, which have only what its Node and its pods report.
import type { Node } from '#engine/api/generated/core-v1'
import type { MachineState } from '#engine/lab/state'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { nodeFacts } from '../../kinds/machine/node'
import { useComponents } from '../../marks/machine-hooks'
import { ToneIcon } from '../../marks/tone-icon'
import { componentSummary } from '../component/component-summary'
import { Facts, Hint, Section, SubjectLink } from '../parts'

/** Lists the control plane components that have a mirror pod on a master, or a Lease that it holds. */
export function ReportedComponents({ machine }: { readonly machine: MachineState }) {
  const components = useComponents(machine)
  return (
    <Section title="Control plane">
      {components.length === 0 && <Hint>No static pod of a component is visible.</Hint>}
      <ul className="space-y-1 text-[13px]">
        {components.map((component) => {
          const { name } = component
          const { tone, word } = componentSummary(machine, name, component)
          return (
            <li key={name} className="flex items-center gap-1.5">
              <ToneIcon tone={tone} size={13} />
              <SubjectLink subject={componentSubject(machine.id, name)}>{name}</SubjectLink>
              <span className="ml-auto shrink-0 text-xs text-muted">{word}</span>
            </li>
          )
        })}
      </ul>
    </Section>
  )
}

export function ReportedMachine({ node }: { readonly node: Node }) {
  return (
    <Section title="Machine">
      <Facts facts={nodeFacts(node)} />
    </Section>
  )
}
