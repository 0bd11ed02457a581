// `kubeadm init` and `kubeadm init phase`. Mirrors `newCmdInit` in cmd/kubeadm/app/cmd.
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import { type KubeadmCall, listFlag, runPhase } from '../call'
import { validateMachineFlags } from '../node-setup'
import { clusterPhases } from './cluster-phases'
import { loadInitData } from './init-configuration'
import { machinePhases } from './machine-phases'

const phases = Object.entries({ ...machinePhases, ...clusterPhases })

/** Returns the phase of that name, such as `addon`, and those below it, such as `addon/coredns`. */
function selectPhases(selector: string): typeof phases {
  const selected = phases.filter(([name]) => `${name}/`.startsWith(`${selector}/`))
  if (selected.length > 0) return selected
  const names = phases.map(([name]) => name).join(', ')
  throw new CliFailure(`invalid phase name: ${selector}; the phases are ${names}`)
}

export function* init(call: KubeadmCall): Task<void> {
  const data = yield* loadInitData(call)
  yield* validateMachineFlags(data.call)
  const skipped = listFlag(data.call, 'skip-phases').flatMap(selectPhases)
  yield* call.process.print(
    `[init] Using Kubernetes version: ${data.configuration.kubernetesVersion}\n`,
  )
  for (const [name, run] of phases.filter((phase) => !skipped.includes(phase))) {
    yield* runPhase(name, run(data))
  }
}

export function* initPhase(call: KubeadmCall): Task<void> {
  const selected = selectPhases(call.operands.join('/').replace(/\/all$/, ''))
  const data = yield* loadInitData(call)
  yield* validateMachineFlags(data.call)
  for (const [name, run] of selected) yield* runPhase(name, run(data))
}
