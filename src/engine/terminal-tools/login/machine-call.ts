import type { ProcessEnv } from '../../sim/process'
import type { Flags } from '../../std/pflag/flags'
import type { Process } from '../../userland/shell/process'

/** One run of a cobra command on a machine, such as `etcdctl get` or `kubeadm join`. */
export interface MachineCall {
  readonly env: ProcessEnv
  readonly process: Process
  readonly operands: readonly string[]
  readonly flags: Flags
}
