import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { ignoredGap, recordError, refusedGap } from '../../../std/gap'
import { packageIndexPath } from '../../files/machine-files'
import { reportGap, reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { newLineReader } from '../servers/lines'
import { packagePrograms, packageVersion, recordPackages } from './contents'
import { installPrograms } from './install'

const readingListsOutput =
  'Reading package lists...\nBuilding dependency tree...\nReading state information...\n'

/** Debian's `apt-get` and `apt`. Installing a package adds only its best-known programs. */
export function* aptGet(process: Process): Task<number> {
  const { args, files, computer } = process
  const [verb, ...names] = args.slice(1).filter((arg) => !arg.startsWith('-'))
  yield* reportAptOptions(process)
  const assumesYes = args.some((arg) => /^(-\w*y\w*|--yes|--assume-yes)$/.test(arg))
  const isQuiet = args.some((arg) => /^-q+$/.test(arg))
  const printUnlessQuiet = (text: string) => process.print(isQuiet ? '' : text)
  if (
    verb === undefined ||
    !/^(update|upgrade|install|remove|purge|clean|autoremove|dist-upgrade|show|list|search)$/.test(
      verb,
    )
  ) {
    if (verb === undefined) {
      yield* process.print('apt 3.0.3 (amd64)\nUsage: apt-get [options] command\n')
      return 1
    }
    const isReal =
      /^(autoclean|autopurge|build-dep|check|download|full-upgrade|policy|reinstall|source)$/.test(
        verb,
      )
    const reason = isReal ? refusedGap('program', `apt ${verb}`) : `Invalid operation ${verb}`
    yield* process.errors.write(`E: ${recordError(computer, reason)}\n`)
    return 100
  }
  if (files.user.uid !== 0) {
    yield* process.errors.write(
      verb === 'update'
        ? 'Reading package lists...\nE: List directory /var/lib/apt/lists/partial is missing. - Acquire (13: Permission denied)\n'
        : 'E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\nE: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?\n',
    )
    return 100
  }
  if (verb === 'update') {
    yield* wait(computer.sleep(seconds(2)))
    if (!files.write(packageIndexPath, '').ok) {
      yield* process.errors.write(
        'E: List directory /var/lib/apt/lists/partial is missing. - Acquire (30: Read-only file system)\n',
      )
      return 100
    }
    yield* printUnlessQuiet(
      'Get:1 http://deb.debian.org/debian stable InRelease [140 kB]\nGet:2 http://deb.debian.org/debian stable/main amd64 Packages [9670 kB]\nFetched 9810 kB in 2s (4905 kB/s)\nReading package lists...\n',
    )
    return 0
  }
  if (verb !== 'install') {
    if (/^(remove|purge|show|list|search)$/.test(verb))
      yield* reportGap(process, ignoredGap('program', `apt ${verb}`))
    yield* printUnlessQuiet(
      `${readingListsOutput}0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n`,
    )
    return 0
  }
  yield* printUnlessQuiet(readingListsOutput)
  return yield* install(process, names, { assumesYes, isQuiet })
}

function* install(
  process: Process,
  requested: readonly string[],
  { assumesYes, isQuiet }: { readonly assumesYes: boolean; readonly isQuiet: boolean },
): Task<number> {
  const { files, computer } = process
  const printUnlessQuiet = (text: string) => process.print(isQuiet ? '' : text)
  const isInstalled = (name: string) => {
    const programs = packagePrograms(name) ?? []
    return programs.length > 0 && programs.every((program) => files.exists(`/usr/bin/${program}`))
  }
  for (const name of requested.filter(isInstalled)) {
    yield* printUnlessQuiet(`${name} is already the newest version (${packageVersion(name)}).\n`)
  }
  const names = requested.filter((name) => !isInstalled(name))
  const missing = names.filter(
    (name) => !files.exists(packageIndexPath) || packagePrograms(name) === undefined,
  )
  if (missing.length > 0) {
    yield* process.errors.write(
      missing.map((name) => `E: Unable to locate package ${name}\n`).join(''),
    )
    return 100
  }
  yield* process.errors.write(recordPackages(process, names))
  const count = `0 upgraded, ${names.length} newly installed, 0 to remove and 0 not upgraded.\n`
  if (names.length === 0) {
    yield* printUnlessQuiet(count)
    return 0
  }
  yield* printUnlessQuiet(
    `The following NEW packages will be installed:\n  ${names.join(' ')}\n${count}`,
  )
  if (!assumesYes) {
    yield* process.print('Do you want to continue? [Y/n] ')
    const reply = yield* newLineReader(process.input)()
    if (reply === undefined || !/^\s*(y|$)/i.test(reply)) {
      yield* process.print('Abort.\n')
      return 1
    }
  }
  yield* wait(computer.sleep(seconds(2 + names.length)))
  for (const name of names) {
    if (!installPrograms(process, packagePrograms(name) ?? [], '/usr/bin', 'gnu/')) {
      yield* process.errors.write('E: Unable to write to /var/cache/apt/\n')
      return 100
    }
    yield* printUnlessQuiet(`Setting up ${name} (${packageVersion(name)}) ...\n`)
  }
  return 0
}

/** The options of apt that are simulated, or that change nothing because no package has extras. */
const silentOptionPattern =
  /^(-[yqf]+|--(yes|assume-yes|quiet|fix-(missing|broken)|no-install-(recommends|suggests)|allow-[a-z-]+|auto-?remove|purge))$/

export function reportAptOptions(process: Process): Task<void> {
  const ignored = process.args.filter((arg) => arg[0] === '-' && !silentOptionPattern.test(arg))
  return reportUnsimulated(process, ignored)
}
