import type { LabCommand } from '../../lab/commands/commands'
import { driverWorkloads } from '../../lab/spec/storage-driver'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'

/**
 * Whether Explain hides a step because it happens in a system namespace. Exceptions: the story's first step (`root`) is
 * in that namespace too, or the user killed a component and the step is the back-off of that component's pod.
 */
export function isHiddenFrom(root: CauseStep, step: CauseStep): boolean {
  const { object } = step
  if (!object || step.actor === 'user' || !isSystemNamespace(object.namespace)) return false
  // The control plane's leader Leases show which instance of a component is active.
  if (object.kind === 'Lease') {
    return object.namespace !== 'kube-system' || object.name === driverWorkloads.controller
  }
  if (root.object?.namespace === object.namespace) return false
  const command = root.detail as LabCommand | undefined
  if (command?.type !== 'crashProcess' || step.machine !== command.machine) return true
  return step.verb !== 'backOff' || !object.name.startsWith(command.process)
}
