import type { PropsWithChildren } from 'react'
import type { MachineState } from '../../../lab/state'
import { PowerButton } from './power-button'

/** The band at the top of a machine's card. It is dark in both themes, unless the machine is off. */
export function MachineHead({ machine, children }: PropsWithChildren<{ machine: MachineState }>) {
  return (
    <div className="machine-band" data-theme={machine.power === 'off' ? undefined : 'dark'}>
      <div className="machine-head fitting">{children}</div>
      <PowerButton machine={machine} />
    </div>
  )
}
