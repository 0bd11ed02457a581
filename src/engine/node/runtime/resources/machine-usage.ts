// A machine's use of memory and disk, as cAdvisor reads it from the kernel.
import type { MachineHost } from '../../../sim/process'
import { systemDisk } from '../../../userland/files/machine-space'
import type { Hardware } from '../../../userland/shell/hardware'
import type { NodeListener, NodeUsage } from '../cri'
import { imageLayers } from './container-disk'
import { machineMemory } from './machine-memory'

export function nodeUsage(host: MachineHost): NodeUsage {
  const { totalBytes, workingSetBytes, podsLimitBytes, podsBytes } = machineMemory(host)
  const { capacityBytes, usedBytes } = systemDisk(host)
  return {
    memory: { capacityBytes: totalBytes, usedBytes: workingSetBytes },
    podsMemory: { capacityBytes: podsLimitBytes, usedBytes: podsBytes },
    disk: { capacityBytes, usedBytes },
    imageBytes: imageLayers(host).bytesOf('all'),
  }
}

export function watchNode(host: MachineHost, listener: NodeListener): void {
  machineMemory(host).listener = listener
  systemDisk(host).onGrowth = () => listener.onGrowth('disk')
}

/** Returns what `free`, `df` and `dmesg` print about a machine. */
export function memoryAndDisk(
  host: MachineHost,
): Pick<Hardware, 'memoryBytes' | 'usedBytes' | 'diskBytes' | 'diskUsedBytes' | 'oomKills'> {
  const { memory, disk } = nodeUsage(host)
  return {
    memoryBytes: memory.capacityBytes,
    usedBytes: memory.usedBytes,
    oomKills: machineMemory(host).oomKills,
    diskBytes: disk.capacityBytes,
    diskUsedBytes: disk.usedBytes,
  }
}
