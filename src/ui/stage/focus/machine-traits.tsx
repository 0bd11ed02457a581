import { capitalize, formatCount } from '../../base/words'
import { nodeMarks } from '../../kinds/machine/node-marks'
import type { MachineFacts } from '../../marks/machine-hooks'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { tierOf } from '../layout/component-slots'
import { TRAIT_LINE } from '../layout/sizes'
import { useStageContext } from '../stage-context'
import { stageFocusOf } from './stage-focus'

/** What sets a focused machine apart: its taints and labels, its zone, its size and its operating system. */
export function MachineTraits({ facts: { machine, node } }: { readonly facts: MachineFacts }) {
  const lines = tierOf(useStageContext().layout, machine.id)?.traitLines
  const { spec, lab } = useSession()
  if (!lines) return null
  const isRented = lab.get()?.provider?.instances.some((one) => one.machine === machine.id)
  const traits = [
    spec.provider === 'cloud' && node && (isRented ? 'cloud VM' : 'own server'),
    machine.zone && `zone ${machine.zone}`,
    `${machine.cpu} cpu`,
    machine.memory,
    capitalize(node?.metadata.labels?.['kubernetes.io/os'] ?? ''),
  ]
  return (
    <div className="machine-traits" style={{ height: lines * TRAIT_LINE }}>
      {nodeMarks(node, { hasRoleTaints: true }).map(({ text, title }) => (
        <b key={title} className="node-mark" title={title} data-testid="node-mark">
          {text}
        </b>
      ))}
      {traits.filter(Boolean).map((trait) => (
        <span key={String(trait)}>{trait} </span>
      ))}
    </div>
  )
}

/** Counts the pods that a focus leaves out, so that a busy worker doesn't look empty. */
export function OtherPods({ id }: { readonly id: string }) {
  const count = useValue(stageFocusOf(useSession()))?.otherPods[id]
  return count && <span className="state-words">{formatCount(count, 'other pod')}</span>
}
