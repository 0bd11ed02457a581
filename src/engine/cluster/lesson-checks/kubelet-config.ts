// Answers a check's `kubeletConfig` with the settings that a kubelet serves at `/configz`.
import { fail } from '../../api/cel/values'
import { Kubelet } from '../../node/kubelet/kubelet'
import type { Simulation } from '../../sim/simulation'

export function findKubeletConfig(sim: Simulation, machine: string): object {
  const process = sim.machine(machine)?.process('kubelet')
  const kubelet = process?.alive ? process.program : undefined
  return kubelet instanceof Kubelet
    ? kubelet.configuration
    : fail(`no kubelet runs on "${machine}"`)
}
