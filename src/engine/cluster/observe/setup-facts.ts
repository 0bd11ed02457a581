// Reads how the machines are set up, for the diagnosis: units, addresses, port mappings and images.

import type { Machinery } from '../../explain/diagnosis/facts'
import type { Kubelet } from '../../node/kubelet/kubelet'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import type { Simulation } from '../../sim/simulation'
import { minutes } from '../../sim/time'
import { type Systemd, systemdName } from '../../terminal-tools/login/systemd'
import { isEnabled } from '../../terminal-tools/login/unit-files'
import { machineFilesIfCreated } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import type { LocalPorts } from '../../userland/net/local-ports'
import { runtimeOf } from './inspection'
import { programOf } from './programs'

const refusalAgeMax = minutes(1)
const runtimeUnits = Object.values(runtimeKinds).map(({ process }) => process)

export function setupFacts(
  sim: Simulation,
  localPorts: LocalPorts,
): Pick<Machinery, 'blockedUnit' | 'kubeletServer' | 'refusedMappings' | 'imageProblem'> {
  return {
    blockedUnit(id, process) {
      const machine = sim.machine(id)
      const files = machine?.alive && machineFilesIfCreated(machine.host(machine.bootOwner))
      if (!files) return undefined
      const names = process === 'runtime' ? runtimeUnits : [process]
      const units = (machine.find(systemdName) as Systemd | undefined)?.units()
      const unit = units?.find(({ program, isStopped }) => isStopped && names.includes(program))
      if (unit?.load === 'masked') return 'masked'
      const isDisabled = unit?.files[0] && !isEnabled(files.for(root), unit.name)
      return isDisabled ? 'disabled' : undefined
    },
    kubeletServer(id) {
      const address = programOf<Kubelet>(sim.machine(id), 'kubelet')?.server
      if (!address) return undefined
      const [host = ''] = address.split(':')
      const isLocal = host === 'localhost' || host === '127.0.0.1'
      return { address, machine: isLocal ? id : sim.machine(host)?.id }
    },
    refusedMappings: (id) =>
      [...localPorts].flatMap(([hostPort, { host, port, refusedAt }]) => {
        const isRecent = refusedAt && sim.epochMs * 1000 + sim.now < refusedAt + refusalAgeMax
        return isRecent && sim.machine(host)?.id === id ? { hostPort, port } : []
      }),
    imageProblem(image) {
      const runtimes = sim.machines.flatMap((machine) => runtimeOf(machine) ?? [])
      const store = runtimes[0]?.imageStore()
      if (!store || store.isInDocker(image) || runtimes.some((one) => one.image(image)))
        return undefined
      const { resolution } = store.resolve(image, () => undefined)
      const kind = resolution.ok ? undefined : resolution.failure.kind
      return kind === 'absent' || kind === 'denied' ? kind : undefined
    },
  }
}
