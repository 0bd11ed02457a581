// Puts a workshop's files on the user's computer.

import { isBelow, parentOf } from '#engine/import-export/app/paths'
import type { DirectoryFile } from '#engine/lab/inspections/charts'
import type { LabChannel } from '#engine/lab/lab'
import { bytesOf, fromByteArray } from '#engine/std/bytes'
import { formatCommandLine } from '#engine/std/command-line'
import { decodeHead } from '#engine/std/decode-text'
import { joinPath } from '#engine/std/go-path'
import { isMarkdown, isPicture, readTextOrNone } from '../format/files'
import type { WorkingDirectory } from '../format/working-directory'
import type { Asset, Workshop } from '../format/workshop'
import { runLine } from './lines'

/** A scenario's directory is hidden, because on Killercoda the student doesn't see its scripts. */
const directoryOf = ({ name, scenario }: Workshop): string =>
  scenario === undefined ? name : '.scenario'

/** Returns a file's path from the home directory. */
export const homePath = (workshop: Workshop, path: string): string =>
  joinPath(directoryOf(workshop), path)

/** Returns a file's path as a word of the shell. */
export const shellWord = (workshop: Workshop, path: string): string =>
  `~/${formatCommandLine([homePath(workshop, path)])}`

/** Writes the files, and copies a scenario's assets. Returns an error message on failure. */
export async function install(lab: LabChannel, workshop: Workshop): Promise<string | undefined> {
  const files = runFiles(workshop)
  const [written] = await lab.command([
    { type: 'writeDirectory', path: directoryOf(workshop), files },
  ])
  if (written?.ok === false) {
    // If a reload has interrupted an earlier attempt, even the last file exists already.
    const { code } = await runLine(lab, `test -e ${shellWord(workshop, files.at(-1)?.name ?? '')}`)
    if (code !== 0) return written.error
  }
  const scripts = files.filter(isScript)
  const commands = [
    ...(scripts.length > 0
      ? [`chmod +x ${scripts.map(({ name }) => shellWord(workshop, name)).join(' ')}`]
      : []),
    ...workshop.assets.map((asset) => `${writeCommand(asset)} <${shellWord(workshop, asset.path)}`),
  ]
  if (commands.length === 0) return undefined
  const { code, output } = await runLine(lab, commands.join(' && '))
  return code === 0 ? undefined : `The assets weren't copied. ${output}`
}

export const isScript = ({ name, data }: DirectoryFile): boolean =>
  data.startsWith('#!') || name.endsWith('.sh')

/** Pages and pictures stay out of the run, unless they are assets. */
export function runFiles(workshop: Workshop): readonly DirectoryFile[] {
  const { files, pages, assets, setup, scenario = '' } = workshop
  const scripts = new Set([
    setup,
    ...pages.flatMap((page) => [page.background, page.foreground, page.verify]),
  ])
  const named = new Set([...scripts, ...assets.map(({ path }) => path)])
  return [...files]
    .filter(
      ([path]) =>
        named.has(path) || (isBelow(path, scenario) && !isMarkdown(path) && !isPicture(path)),
    )
    .map(([name, content]) => {
      const isParsed =
        scripts.has(name) ||
        hasShebang(content) ||
        /(\.(env|json|sh|tpl|ya?ml)|Dockerfile)$/i.test(name)
      return {
        name,
        data: (isParsed && bytesOf(readTextOrNone(workshop, name))) || fromByteArray(content),
      }
    })
}

const hasShebang = (content: Uint8Array): boolean =>
  decodeHead(new Uint8Array(content.subarray(0, 8)).buffer).startsWith('#!')

export const onMachine = (isOnWorker: boolean, line: string): string =>
  isOnWorker ? formatCommandLine(['ssh', 'node01', line]) : `(${line})`

/** Returns the command that writes its standard input to `target`. */
export function writeCommand({ target, chmod, isOnWorker }: Omit<Asset, 'path'>): string {
  const write = [
    formatCommandLine(['mkdir', '-p', parentOf(target) || '/']),
    `cat >${formatCommandLine([target])}`,
    ...(chmod ? [formatCommandLine(['chmod', chmod, target])] : []),
  ].join(' && ')
  return onMachine(isOnWorker, write)
}

/**
 * Creates a page's directory, with links to the files that it takes from others. Returns the command
 * that changes to it. Undefined for a scenario, whose terminal stays where the student left it.
 */
export async function prepareDirectory(
  lab: LabChannel,
  workshop: Workshop,
  { directory, links }: WorkingDirectory,
): Promise<string | undefined> {
  if (workshop.scenario !== undefined) return undefined
  const linking = [...links].map(([name, path]) => {
    const link = shellWord(workshop, joinPath(directory, name))
    return `[ -f ${link} -a ! -L ${link} ] || ln -sf ${shellWord(workshop, path)} ${link}`
  })
  const parents = [...links.keys()].map((name) => parentOf(joinPath(directory, name)))
  const directories = [...new Set([directory, ...parents])].map((one) => shellWord(workshop, one))
  await runLine(lab, [`mkdir -p ${directories.join(' ')}`, ...linking].join('; '))
  return `cd ${shellWord(workshop, directory)}`
}

/** The `cd` of `prepareDirectory`. Undefined unless `install` has created that directory. */
export function enterInstalled(
  workshop: Workshop,
  { directory }: WorkingDirectory,
): string | undefined {
  const exists = runFiles(workshop).some(
    ({ name }) => !directory || name.startsWith(`${directory}/`),
  )
  return exists && workshop.scenario === undefined
    ? `cd ${shellWord(workshop, directory)}`
    : undefined
}

/** Returns the command that writes a block to a file, relative to the terminal's directory. */
export function saveCommand(name: string, text: string): string {
  const word = (path: string) =>
    path.replace(
      /^(~\/|~$)?(.*)/s,
      (_, home = '', rest) => home + (rest && formatCommandLine([rest])),
    )
  let end = 'EOF'
  while (text.includes(end)) end += '_'
  const directory = parentOf(name) && `mkdir -p ${word(parentOf(name))} && `
  return `${directory}cat >${word(name)} <<'${end}'\n${text.replaceAll('\u00a0', ' ').replace(/[^\P{Cc}\n\t]/gu, '')}\n${end}`
}
