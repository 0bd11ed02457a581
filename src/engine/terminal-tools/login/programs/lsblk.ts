// util-linux's `lsblk`: the machine's system disk, and the disks that are attached to it.
import type { ProcessEnv } from '../../../sim/process'
import { attachedDevices } from '../../../userland/files/block-device'
import { machineFiles } from '../../../userland/files/machine-files'
import { hardwareOf } from '../../../userland/shell/hardware'
import { type OptionRules, parseOptions } from '../../../userland/shell/options'
import type { Program } from '../../../userland/shell/process'

const rules: OptionRules = { short: 'b', long: { bytes: 'b' }, operandsMax: 0, usage: '[-b]' }
/** Linux reserves this many minor numbers for each SCSI disk and its partitions. */
const minorsPerDisk = 16

function formatSize(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(bytes) / 10))
  return `${Number((bytes / 1024 ** power).toFixed(1))}${'BKMGT'[power]}`
}

export function lsblk(env: ProcessEnv): Program {
  return function* (process) {
    const options = yield* parseOptions(process, rules)
    if (typeof options === 'number') return options
    const size = (bytes: number) => (options.has('b') ? `${bytes}` : formatSize(bytes))
    const { mounts } = machineFiles(env)
    const systemSize = size(hardwareOf(process.computer).diskBytes)
    const rows = [
      { name: 'sda', minor: 0, size: systemSize, type: 'disk', mountPoints: [] },
      { name: '└─sda1', minor: 1, size: systemSize, type: 'part', mountPoints: ['/'] },
      ...attachedDevices(env.host)
        .sort((a, b) => a.index - b.index)
        .map((device) => ({
          name: device.path.slice('/dev/'.length),
          minor: device.index * minorsPerDisk,
          size: size(device.disk.sizeBytes),
          type: 'disk',
          mountPoints: mounts.filter((mount) => mount.device === device).map(({ at }) => at),
        })),
    ]
    const width = Math.max(4, ...rows.map((row) => row.size.length))
    const header = `NAME   MAJ:MIN RM ${'SIZE'.padStart(width)} RO TYPE `
    const lines = rows.map(({ name, minor, size, type, mountPoints }) => {
      const columns = `${name.padEnd(6)}   8:${`${minor}`.padEnd(3)}  0 ${size.padStart(width)}  0 ${type} `
      return `${columns}${mountPoints.join(`\n${' '.repeat(header.length)}`)}\n`
    })
    yield* process.print(`${header}MOUNTPOINTS\n${lines.join('')}`)
    return 0
  }
}
