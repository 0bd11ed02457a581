import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { parseKnownOptions, reportGap } from '../../shell/options'
import type { Process } from '../../shell/process'
import { assumedGap, printGap } from '../servers/gaps'
import { packagePrograms, packageVersion, recordPackages } from './contents'
import { installPrograms } from './install'

/**
 * Matches the programs that Alpine already has as BusyBox applets, which `apk add` leaves in place.
 */
const busyboxApplet =
  /^(vi|less|nc|ip|ps|top|free|kill|pgrep|pkill|uptime|watch|w|arp|ifconfig|route|netstat|traceroute|tree|unzip)$/

const table = {
  short: 'qst:uUvX:',
  long: {
    'no-cache': '',
    'no-progress': '',
    quiet: 'q',
    repository: 'X',
    simulate: 's',
    update: 'U',
    'update-cache': 'U',
    upgrade: 'u',
    virtual: 't',
  },
  ignored: 's t X',
  redundant: 'no-cache no-progress q u U v',
}

/** Alpine's package manager, `apk`. Installing a package adds only its best-known programs. */
export function* apk(process: Process): Task<number> {
  const { files, computer } = process
  const options = yield* parseKnownOptions(process, table)
  if (typeof options === 'number') return options
  const [verb, ...names] = options.operands
  const release = textOf(
    (() => {
      const read = files.read('/etc/alpine-release')
      return read.ok ? read.value : '3.22.0'
    })(),
  )
    .split('.')
    .slice(0, 2)
    .join('.')
  const fetchOutput = ['main', 'community']
    .map(
      (part) =>
        `fetch https://dl-cdn.alpinelinux.org/alpine/v${release}/${part}/x86_64/APKINDEX.tar.gz\n`,
    )
    .join('')
  if (verb === undefined) {
    yield* process.print(
      'apk-tools 2.14.9, compiled for x86_64.\n\nusage: apk [<OPTIONS>...] COMMAND [<ARGUMENTS>...]\n',
    )
    return 1
  }
  if (files.user.uid !== 0 && /^(add|del|update|upgrade)$/.test(verb)) {
    yield* process.errors.write(
      'ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied\n',
    )
    return 99
  }
  if (verb === 'update' || verb === 'upgrade') {
    yield* wait(computer.sleep(seconds(1)))
    yield* process.print(
      `${fetchOutput}${verb === 'update' ? `v${release}.0\nOK: 25000 distinct packages available\n` : 'OK: 8 MiB in 16 packages\n'}`,
    )
    return 0
  }
  if (verb === 'info') {
    yield* printGap(process, assumedGap('program', 'apk info', 'these packages are installed'))
    yield* process.print('musl\nbusybox\nalpine-baselayout\nalpine-keys\napk-tools\n')
    return 0
  }
  if (verb !== 'add') {
    if (verb !== 'cache') yield* reportGap(process, ignoredGap('program', `apk ${verb}`))
    yield* process.print('OK: 8 MiB in 16 packages\n')
    return 0
  }
  yield* wait(computer.sleep(seconds(1)))
  yield* process.print(fetchOutput)
  const missing = names.filter((name) => packagePrograms(name) === undefined)
  if (missing.length > 0) {
    const text = missing
      .map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`)
      .join('')
    yield* process.errors.write(`ERROR: unable to select packages:\n${text}`)
    return missing.length
  }
  yield* process.errors.write(recordPackages(process, names))
  for (const [i, name] of names.entries()) {
    yield* process.print(
      `(${i + 1}/${names.length}) Installing ${name} (${packageVersion(name)}-r0)\n`,
    )
    const programs = (packagePrograms(name) ?? []).filter((item) => !busyboxApplet.test(item))
    if (installPrograms(process, programs, name === 'tini' ? '/sbin' : '/usr/bin', 'gnu/')) continue
    yield* process.errors.write('ERROR: Unable to write to the database: Read-only file system\n')
    return 1
  }
  yield* process.print(
    `Executing busybox-1.37.0-r19.trigger\nOK: ${8 + names.length * 4} MiB in ${16 + names.length} packages\n`,
  )
  return 0
}
