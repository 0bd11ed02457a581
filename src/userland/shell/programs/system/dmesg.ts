// `dmesg`, in the variants of busybox and util-linux. It prints a few fixed boot messages.
import type { Task } from '../../../../sim/task'
import { hardwareOf, kernelBuild } from '../../hardware'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'crn:s:',
  gnu: {
    short: 'HTwkxLtl:',
    long: { human: 'H', ctime: 'T', follow: 'w', clear: 'C', level: 'l' },
  },
  usage: '[-cr] [-n LEVEL] [-s SIZE]',
}

/** The bit of CAP_SYSLOG, which containers do not have by default. */
const capSyslog = 2 ** 34

export function* dmesg(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { kernel, capabilities = 0, memoryBytes, cpus } = hardwareOf(process.computer)
  if (process.files.user.uid !== 0 || Math.floor(capabilities / capSyslog) % 2 === 0) {
    const message = process.style === 'gnu' ? 'read kernel buffer failed' : 'klogctl'
    yield* process.reportError(`${message}: Operation not permitted`)
    return 1
  }
  const kb = Math.floor(memoryBytes / 1_024)
  const lines = [
    `Linux version ${kernel} ${kernelBuild}`,
    `Command line: BOOT_IMAGE=/boot/vmlinuz-${kernel} root=/dev/sda1 ro quiet`,
    `Memory: ${kb}K/${kb}K available`,
    `smp: Brought up 1 node, ${cpus} CPU${cpus === 1 ? '' : 's'}`,
  ]
  yield* process.print(
    lines.map((line, i) => `[    0.${String(i * 1_234).padStart(6, '0')}] ${line}\n`).join(''),
  )
  return 0
}
