import type { PropsWithChildren } from 'react'
import type { MachineState } from '../../../lab/state'
import { QuorumSign } from '../planes/quorum-sign'
import { PowerButton } from './power-button'

const LIGHTS: Record<string, string> = { on: 'bg-(--green)', off: 'border-[1.5px]' }

/** The band at the top of a machine's card. It is dark in both themes, unless the machine is off. */
export function MachineHead({ machine, children }: PropsWithChildren<{ machine: MachineState }>) {
  return (
    <div className="machine-band" data-theme={machine.power === 'off' ? undefined : 'dark'}>
      {machine.power !== 'unknown' && (
        <span
          className={`not-narrow size-2 flex-none rounded-full ${LIGHTS[machine.power] ?? 'bg-(--amber)'}`}
        />
      )}
      <div className="machine-head fitting">{children}</div>
      {machine.role !== 'worker' && <QuorumSign id={machine.id} />}
      <PowerButton machine={machine} />
    </div>
  )
}
