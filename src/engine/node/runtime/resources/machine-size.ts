import { mustQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'
import type { MachineHost } from '../../../sim/process'

export interface MachineSize {
  /** The number of CPUs, which is fractional on a machine with a size such as `1500m`. */
  readonly cpus: number
  readonly memoryBytes: number
}

const defaultSize = { cpu: '4', memory: '8Gi' }

export function machineSize({ size = defaultSize }: MachineHost): MachineSize {
  return {
    cpus: quantityMilliValue(mustQuantity(size.cpu)) / 1000,
    memoryBytes: quantityValue(mustQuantity(size.memory)),
  }
}
