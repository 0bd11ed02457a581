// `dmesg`, in the variants of busybox and util-linux. It prints a few fixed boot messages, and
// the OOM killer's victims.
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { formatDate } from '../../dates'
import { hardwareOf, kernelBuild, type OomKill } from '../../hardware'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'crn:s:',
  gnu: {
    short: 'HTwkxLtl:',
    long: { human: 'H', ctime: 'T', follow: 'w', level: 'l' },
  },
  ignored: 'c r n s H w x L l',
  redundant: 'k',
  operandsMax: 0,
  usage: '[-cr] [-n LEVEL] [-s SIZE]',
}

/** The bit of CAP_SYSLOG, which containers do not have by default. */
const capSyslog = 2 ** 34

export function* dmesg(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const {
    kernel,
    bootedAt,
    capabilities = 0,
    memoryBytes,
    cpus,
    oomKills = [],
  } = hardwareOf(process.computer)
  const maySyslog = Math.floor(capabilities / capSyslog) % 2 === 1
  if (process.files.user.uid !== 0 || !maySyslog) {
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
  const entries = [
    ...lines.map((line, i) => [i * 1_234, line] as const),
    ...oomKills.map((kill) => [kill.uptime, formatKill(kill)] as const),
  ]
  for (const [uptime, line] of entries) {
    const time = options.has('T')
      ? formatDate(bootedAt + uptime, '%a %b %e %T %Y')
      : (uptime / seconds(1)).toFixed(6).padStart(12)
    yield* process.print(options.has('t') ? `${line}\n` : `[${time}] ${line}\n`)
  }
  return 0
}

/** Formats the message of the kernel's `__oom_kill_process`, without its other memory figures. */
function formatKill({ name, pid, residentBytes, oomScoreAdj, isCgroup }: OomKill): string {
  const reason = isCgroup ? 'Memory cgroup out of memory' : 'Out of memory'
  const details = `anon-rss:${Math.round(residentBytes / 1_024)}kB, oom_score_adj:${oomScoreAdj}`
  return `${reason}: Killed process ${pid} (${name}) ${details}`
}
