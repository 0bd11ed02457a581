// Reads the files that `kubarium what-if` is given, by the rules of the page's Open.
import fs from 'node:fs'
import path from 'node:path'
import { type AppCandidate, findCandidates } from '#engine/import-export/app/candidates'
import { manifestText } from '#engine/import-export/app/classify'
import { type HomeDirectory, homeDirectoryOf } from '#engine/import-export/app/home-directory'
import {
  checkChosen,
  describeMissed,
  describeMissingApp,
  leftOutFiles,
} from '#engine/import-export/app/left-out'
import { checkStoredSizes, OpenError } from '#engine/import-export/app/limits'
import { commonDirectory } from '#engine/import-export/app/paths'
import { bytesOf } from '#engine/std/bytes'
import { formatCommandLine } from '#engine/std/command-line'
import type { AppFiles } from '#teaching/what-if/trial'
import { listSource, readError } from './list-source'

/** The directory for the files of `--values`. No app's directory has a name with `@`. */
const valuesDirectory = '@values'
const releaseNameMax = 53

interface ReadOptions {
  /** Helm's `--set` and `--values`, for each chart. */
  readonly set?: readonly string[] | undefined
  readonly values?: readonly string[] | undefined
  /** Receives which of several apps was chosen. */
  onNote(note: string): void
}

interface ReadApp extends AppFiles {
  /** One sentence for each file that looks like a manifest, but isn't applied. */
  readonly leftOut: readonly string[]
}

/** Throws an `OpenError` that names the argument. */
export function readApp(args: readonly string[], cwd: string, options: ReadOptions): ReadApp {
  const { set = [], values = [], onNote } = options
  const valueFiles = values.map((arg, index) => ({
    name: `${index + 1}/${path.basename(arg)}`,
    data: reading(arg, () => readValues(arg, cwd)),
  }))
  const helmFlags = [
    ...valueFiles.flatMap(({ name }) => ['-f', `${valuesDirectory}/${name}`]),
    ...set.flatMap((assignment) => ['--set', assignment]),
  ]
  const prefersChart = helmFlags.length > 0
  const parts = args.map((arg) => reading(arg, () => readPart(arg, cwd, { prefersChart, onNote })))
  if (prefersChart && !parts.some(({ kind }) => kind === 'chart'))
    throw new OpenError('--set and --values (-f) need a Helm chart. Name manifests without a flag.')
  const directories: HomeDirectory[] = []
  const commands = parts.map(({ kind, inner, files, name: base }, index) => {
    const name = directories.some((other) => other.name === base) ? `${base}-${index + 1}` : base
    directories.push({ name, files })
    if (kind === 'manifests') return ['kubectl', 'apply', '-R', '-f', name]
    if (kind === 'kustomization') return ['kubectl', 'apply', '-k', name + inner]
    const words = name
      .slice(0, releaseNameMax)
      .toLowerCase()
      .match(/[a-z0-9]+/g)
    return ['helm', 'upgrade', '--install', words?.join('-') ?? 'app', `./${name}`, ...helmFlags]
  })
  if (values.length > 0) directories.push({ name: valuesDirectory, files: valueFiles })
  const leftOut = parts.flatMap((part) => part.leftOut)
  return { directories, line: commands.map(formatCommandLine).join('; '), leftOut }
}

/** Adds the argument to the message of a failure. */
function reading<T>(arg: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw readError(arg, error)
  }
}

function readValues(arg: string, cwd: string): string {
  const content = fs.readFileSync(arg === '-' ? 0 : path.resolve(cwd, arg))
  checkStoredSizes([arg], () => content.length)
  const text = manifestText(content)
  if (text === undefined) throw new OpenError("It isn't text. Save it as UTF-8.")
  return bytesOf(text)
}

function readPart(
  arg: string,
  cwd: string,
  { prefersChart, onNote }: ReadOptions & { readonly prefersChart: boolean },
) {
  const source = listSource(arg, cwd)
  const { root, sizes, classes, diskPath } = source
  const all = findCandidates(root, [...sizes.keys()], classes)
  const named = all.find((one) => one.path === root && one.kind !== 'manifests')
  const chosen = named ?? all.find(({ kind }) => prefersChart && kind === 'chart') ?? all[0]
  if (!chosen) throw new OpenError(describeMissingApp(source))
  const shown = ({ path: own }: AppCandidate) =>
    (diskPath
      ? path.relative(cwd, diskPath(own)).replaceAll(path.sep, '/')
      : own.slice(root.length + 1)) || '.'
  if (!named && all.length > 1) {
    const others = all.filter((one) => one !== chosen).map(shown)
    const advice = diskPath ? 'You can also name' : 'Unpack it to name'
    onNote(`${arg} has several apps. This is ${shown(chosen)}. ${advice} ${others.join(', ')}.`)
  }
  checkChosen(source, chosen)
  const leftOut = describeMissed(leftOutFiles(source, chosen, all))
  const top = commonDirectory([`${root}/`, ...chosen.files])
  const directory = homeDirectoryOf(top, chosen, source.read(chosen.files))
  return { ...directory, kind: chosen.kind, inner: chosen.path.slice(top.length), leftOut }
}
