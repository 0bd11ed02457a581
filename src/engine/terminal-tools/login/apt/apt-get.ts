// `apt-get` and `apt` on a machine. The Kubernetes packages come from their own repository, and all
// other packages are left to Debian's `apt-get`.

import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { type Gap, recordError } from '../../../std/gap'
import { aptGet as debianAptGet, reportAptOptions } from '../../../userland/images/packages/apt'
import { newLineReader } from '../../../userland/images/servers/lines'
import type { Process } from '../../../userland/shell/process'
import { type KubernetesPackage, kubernetesRepository, newPackageBinary } from '../installed-tools'
import { aptCache } from './apt-cache'
import {
  availableReleases,
  type InstalledPackage,
  isKubernetesPackage,
  packageListPath,
  packageListText,
  packageVersion,
  readInstalled,
  writeInstalled,
} from './database'
import { readRepositories, releaseGap, repositoryGap } from './repositories'

/** A change to one package. `from` is undefined for a new package, and `to` for a removal. */
interface Change {
  readonly name: KubernetesPackage
  readonly from: InstalledPackage | undefined
  readonly to: string | undefined
}

const errorExitCode = 100
const installTime = seconds(2)
const readingLists =
  'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n'

export function* aptGet(process: Process): Task<number> {
  const [verb = '', ...operands] = process.args.slice(1).filter((arg) => !arg.startsWith('-'))
  const isApt = process.args[0]?.endsWith('apt')
  if (isApt && /^(list|policy|show)$/.test(verb)) return yield* aptCache(process)
  if (process.files.user.uid !== 0) return yield* debianAptGet(process)
  if (verb === 'update') return yield* update(process)
  if (/^((dist-|full-)?upgrade)$/.test(verb)) return yield* upgrade(process)
  const isOurs = (operand: string) => isKubernetesPackage(operand.split('=')[0] ?? '')
  if (!/^(install|remove|purge)$/.test(verb) || !operands.some(isOurs)) {
    return yield* debianAptGet(process)
  }
  if (operands.every(isOurs)) yield* reportAptOptions(process)
  const code = yield* changePackages(process, verb, operands.filter(isOurs))
  if (code !== 0 || operands.every(isOurs)) return code
  const { variables, files, input, output, errors, style } = process
  const args = process.args.filter((arg) => !isOurs(arg))
  const program = debianAptGet
  return yield* process.exec({ program, args, variables, files, input, output, errors, style })
}

function* fail(process: Process, error: string | Gap): Task<number> {
  yield* process.errors.write(`E: ${recordError(process.computer, error)}\n`)
  return errorExitCode
}

function* update(process: Process): Task<number> {
  const { files } = process
  const urls = readRepositories(files)
  if (urls.includes(kubernetesRepository)) {
    yield* process.print(`Hit:1 ${kubernetesRepository}  InRelease\n`)
    files.write(packageListPath, packageListText())
  } else files.remove(packageListPath)
  let code = yield* debianAptGet(process)
  for (const url of urls.filter((url) => url !== kubernetesRepository)) {
    const gap = repositoryGap(url)
    if (gap?.handling === 'ignored')
      yield* process.errors.write(`W: ${process.computer.recordGap(gap)}\n`)
    else
      code = yield* fail(
        process,
        gap ?? `The repository '${url}  Release' does not have a Release file.`,
      )
  }
  return code
}

function* upgrade(process: Process): Task<number> {
  yield* reportAptOptions(process)
  const [newest] = availableReleases(process.files)
  const outdated = readInstalled(process.files).filter(({ release }) => release < (newest ?? ''))
  const held = outdated.filter(({ isHeld }) => isHeld).map(({ name }) => name)
  yield* process.print(`${readingLists}Calculating upgrade... Done\n`)
  yield* process.print(section('The following packages have been kept back:', held))
  const changes = outdated.flatMap((from) =>
    from.isHeld ? [] : { name: from.name, from, to: newest },
  )
  return yield* applyChanges(process, changes)
}

/** Installs or removes the packages that the operands name, such as `kubeadm=1.36.4-*`. */
function* changePackages(
  process: Process,
  verb: string,
  operands: readonly string[],
): Task<number> {
  const installed = readInstalled(process.files)
  const changes: Change[] = []
  yield* process.print(readingLists)
  for (const operand of operands) {
    const [name, pattern] = operand.split('=') as [KubernetesPackage, string?]
    const from = installed.find((item) => item.name === name)
    const known = [...availableReleases(process.files), ...(from ? [from.release] : [])]
    const gap = verb === 'install' && releaseGap(process.files, operand)
    if (gap) return yield* fail(process, gap)
    if (known.length === 0) return yield* fail(process, `Unable to locate package ${name}`)
    const to = verb === 'install' ? known.find((release) => matches(pattern, release)) : undefined
    if (verb === 'install' && to === undefined) {
      return yield* fail(process, `Version '${pattern}' for '${name}' was not found`)
    }
    if (to !== from?.release) changes.push({ name, from, to })
    else if (to)
      yield* process.print(`${name} is already the newest version (${packageVersion(to)}).\n`)
  }
  return yield* applyChanges(process, changes)
}

/** Whether a release matches a version pattern, which may end in `*`. Undefined matches all. */
function matches(pattern: string | undefined, release: string): boolean {
  const version = packageVersion(release)
  if (pattern === undefined || pattern === version) return true
  return pattern.endsWith('*') && version.startsWith(pattern.slice(0, -1))
}

const section = (title: string, names: readonly string[]): string =>
  names.length === 0 ? '' : `${title}\n  ${names.join(' ')}\n`

function* applyChanges(process: Process, changes: readonly Change[]): Task<number> {
  const names = (test: (change: Change) => unknown) => changes.filter(test).map(({ name }) => name)
  const held = names(({ from }) => from?.isHeld)
  const added = names(({ from }) => !from)
  const removed = names(({ to }) => !to)
  const upgraded = names(({ from, to }) => from && to && to > from.release)
  const downgraded = names(({ from, to }) => from && to && to < from.release)
  const [newest = ''] = availableReleases(process.files)
  const left = readInstalled(process.files).filter(
    ({ name, release }) => release < newest && !changes.some((change) => change.name === name),
  )
  yield* process.print(
    [
      section('The following packages will be REMOVED:', removed),
      section('The following NEW packages will be installed:', added),
      section('The following held packages will be changed:', held),
      section('The following packages will be upgraded:', upgraded),
      section('The following packages will be DOWNGRADED:', downgraded),
      `${upgraded.length} upgraded, ${added.length} newly installed, `,
      downgraded.length > 0 ? `${downgraded.length} downgraded, ` : '',
      `${removed.length} to remove and ${left.length} not upgraded.\n`,
    ].join(''),
  )
  if (changes.length === 0) return 0
  const refusal = yield* confirm(process, { held, downgraded, removed })
  if (refusal !== undefined) return refusal
  yield* wait(process.computer.sleep(installTime))
  for (const change of changes) {
    if (!(yield* applyChange(process, change))) {
      return yield* fail(process, 'Sub-process /usr/bin/dpkg returned an error code (1)')
    }
  }
  return 0
}

/** Checks the flags that risky changes need, or asks. Undefined if apt may go on. */
function* confirm(
  process: Process,
  {
    held,
    downgraded,
    removed,
  }: { readonly [kind in 'held' | 'downgraded' | 'removed']: readonly string[] },
): Task<number | undefined> {
  const { args } = process
  if (!args.some((arg) => /^(-[a-z]*y[a-z]*|--yes|--assume-yes)$/.test(arg))) {
    if (held.length + downgraded.length + removed.length === 0) return undefined
    yield* process.print('Do you want to continue? [Y/n] ')
    const reply = yield* newLineReader(process.input)()
    if (reply !== undefined && !/^n/i.test(reply)) return undefined
    yield* process.print('Abort.\n')
    return 1
  }
  const refuse = (flag: string, problem: string) =>
    fail(process, `${problem} and -y was used without ${flag}.`)
  if (downgraded.length > 0 && !args.includes('--allow-downgrades')) {
    return yield* refuse('--allow-downgrades', 'Packages were downgraded')
  }
  if (held.length > 0 && !args.includes('--allow-change-held-packages')) {
    return yield* refuse('--allow-change-held-packages', 'Held packages were changed')
  }
  return undefined
}

/** Replaces or removes a package's executable. A running kubelet keeps its version. */
function* applyChange(process: Process, { name, from, to }: Change): Task<boolean> {
  const { files } = process
  const path = `/usr/bin/${name}`
  const old = from && packageVersion(from.release)
  writeInstalled(files, name, to === undefined ? undefined : { release: to, isHeld: false })
  files.remove(path)
  if (to === undefined) {
    yield* process.print(`Removing ${name} (${old}) ...\n`)
    return true
  }
  const version = packageVersion(to)
  yield* process.print(`Preparing to unpack .../${name}_${version}_amd64.deb ...
Unpacking ${name} (${version})${old ? ` over (${old})` : ''} ...
`)
  if (!files.write(path, newPackageBinary(name, to).content, 0o755).ok) return false
  yield* process.print(`Setting up ${name} (${version}) ...\n`)
  return true
}
