// `apt-cache madison`, `policy` and `show`, `apt list`, and `apt-mark`, for the Kubernetes packages.

import type { Task } from '../../../sim/task'
import { type Gap, refusedGap } from '../../../std/gap'
import type { UserFiles } from '../../../userland/files/file-system'
import type { Options } from '../../../userland/shell/getopt'
import { parseKnownOptions } from '../../../userland/shell/options'
import type { Process } from '../../../userland/shell/process'
import {
  type KubernetesPackage,
  kubernetesPackages,
  kubernetesRepository,
} from '../installed-tools'
import {
  availableReleases,
  isKubernetesPackage,
  packageVersion,
  readInstalled,
  writeInstalled,
} from './database'

const errorExitCode = 100
const origin = `${kubernetesRepository}  Packages`

const table = {
  short: 'aq',
  long: { 'all-versions': 'a', installed: '', upgradable: '' },
  redundant: 'q',
}

type Query = Pick<Process, 'files' | 'args'> & { readonly options: Options }

const installedRelease = (files: UserFiles, name: string): string | undefined =>
  readInstalled(files).find((item) => item.name === name)?.release

function madison({ files }: Query, name: KubernetesPackage): string {
  const line = (release: string) =>
    `${name.padStart(10)} | ${packageVersion(release).padStart(10)} | ${origin}\n`
  return availableReleases(files).map(line).join('')
}

function policy({ files }: Query, name: KubernetesPackage): string {
  const installed = installedRelease(files, name)
  const available = availableReleases(files)
  const known = available.length > 0 || !installed ? available : [installed]
  const table = known.flatMap((release) => [
    ` ${release === installed ? '***' : '   '} ${packageVersion(release)} ${available.length > 0 ? 500 : 100}\n`,
    available.length > 0 ? `        500 ${origin}\n` : '',
    release === installed ? '        100 /var/lib/dpkg/status\n' : '',
  ])
  const text = (release: string | undefined) => (release ? packageVersion(release) : '(none)')
  return `${name}:\n  Installed: ${text(installed)}\n  Candidate: ${text(known[0])}\n  Version table:\n${table.join('')}`
}

function list({ files, options }: Query, name: KubernetesPackage): string {
  const installed = installedRelease(files, name)
  const newest = availableReleases(files)[0] ?? installed
  const line = (release: string, note: string) =>
    `${name}/unknown ${packageVersion(release)} amd64${note}\n`
  if (newest === undefined) return ''
  const isUpgradable = installed !== undefined && installed !== newest
  const selected = options.has('installed') ? installed : newest
  if (!selected || (options.has('upgradable') && !isUpgradable)) return ''
  const noteOf = (release: string) => {
    if (!isUpgradable) return release === installed ? ' [installed]' : ''
    if (release === installed) return ` [installed,upgradable to: ${packageVersion(newest)}]`
    return release === newest ? ` [upgradable from: ${packageVersion(installed)}]` : ''
  }
  const releases = new Set([...(options.has('a') ? availableReleases(files) : []), selected])
  return [...releases].map((release) => line(release, noteOf(release))).join('')
}

/** Prints the first fields of a package's records. `apt` prints only the newest without `-a`. */
function show({ files, args, options }: Query, name: KubernetesPackage): string {
  const known = [
    ...new Set([...availableReleases(files), installedRelease(files, name) ?? []].flat()),
  ]
  const releases = args[0]?.endsWith('apt') && !options.has('a') ? known.slice(0, 1) : known
  return releases
    .map((release) => `Package: ${name}\nVersion: ${packageVersion(release)}\n\n`)
    .join('')
}

const queries = new Map([
  ['madison', madison],
  ['policy', policy],
  ['list', list],
  ['show', show],
])

function* refuse({ computer, errors }: Process, gap: Gap): Task<number> {
  yield* errors.write(`${computer.recordGap(gap)}\n`)
  return errorExitCode
}

export function* aptCache(process: Process): Task<number> {
  const { files, args } = process
  const options = yield* parseKnownOptions(process, table)
  if (typeof options === 'number') return options
  const [verb = '', ...names] = options.operands
  const query = queries.get(verb)
  if (!query) {
    return yield* refuse(
      process,
      refusedGap(
        'program',
        `apt-cache ${verb}`,
        'Kubarium simulates only apt-cache madison, policy and show.',
      ),
    )
  }
  if (verb === 'list') yield* process.print('Listing... Done\n')
  for (const name of names.length === 0 && verb === 'list' ? kubernetesPackages : names) {
    if (isKubernetesPackage(name)) yield* process.print(query({ files, args, options }, name))
    else
      yield* refuse(
        process,
        refusedGap(
          'package',
          name,
          `kubarium: only the versions of ${kubernetesPackages.join(', ')} are simulated.`,
        ),
      )
  }
  return 0
}

export function* aptMark(process: Process): Task<number> {
  const { files } = process
  const options = yield* parseKnownOptions(process, { short: 'q', redundant: 'q' })
  if (typeof options === 'number') return options
  const [verb, ...names] = options.operands
  if (verb === 'showhold') {
    const held = readInstalled(files).filter(({ isHeld }) => isHeld)
    yield* process.print(held.map(({ name }) => `${name}\n`).join(''))
    return 0
  }
  if (verb !== 'hold' && verb !== 'unhold') {
    return yield* refuse(
      process,
      refusedGap(
        'program',
        `apt-mark ${verb}`,
        'Kubarium simulates only apt-mark hold, unhold and showhold.',
      ),
    )
  }
  const isHeld = verb === 'hold'
  const installed = readInstalled(files)
  const selected = installed.filter(({ name }) => names.includes(name))
  for (const name of names.filter((name) => !selected.some((item) => item.name === name))) {
    if (isKubernetesPackage(name))
      yield* process.errors.write(`E: Unable to locate package ${name}\n`)
    else
      yield* refuse(
        process,
        refusedGap('package', name, `Kubarium doesn't simulate a hold on ${name}.`),
      )
  }
  if (selected.length === 0) {
    if (names.every(isKubernetesPackage)) yield* process.errors.write('E: No packages found\n')
    return errorExitCode
  }
  for (const { name, release, isHeld: wasHeld } of selected) {
    writeInstalled(files, name, { release, isHeld })
    const unchanged = isHeld
      ? `${name} was already set on hold.`
      : `${name} was already not on hold.`
    const changed = isHeld ? `${name} set on hold.` : `Canceled hold on ${name}.`
    yield* process.print(`${wasHeld === isHeld ? unchanged : changed}\n`)
  }
  return 0
}
