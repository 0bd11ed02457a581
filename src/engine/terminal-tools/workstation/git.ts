// `git clone` of a public GitHub repository. It gets the files, but no history.

import { ignoredOptions } from '../../api/machinery/not-simulated'
import { cloneUrl, parseCloneUrl } from '../../lab/host/clone'
import { type Task, wait } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { type Gap, ignoredGap } from '../../std/gap'
import { isLfsPointer } from '../../std/git-lfs'
import { parseGitHubUrl } from '../../std/github-url'
import { defineFlags } from '../../std/pflag/flags'
import { parseFlagSet } from '../../std/pflag/parse'
import { parseTarArchive, type TarMember } from '../../std/tar-format'
import type { UserFiles } from '../../userland/files/file-system'
import { makePath } from '../../userland/files/make-path'
import { absolute } from '../../userland/files/walk'
import { reportGap } from '../../userland/shell/options'
import type { Process, Program } from '../../userland/shell/process'
import { CliFailure, exitCodeOf, unwrapFile } from '../cobra/failure'
import { missingSubcommand } from './missing-subcommands'

const usage = 'git clone [-b BRANCH] https://github.com/OWNER/NAME [DIRECTORY]'
const cloneFlags = defineFlags({
  bool: 'no-tags progress q|quiet recurse-submodules recursive single-branch',
  int: 'depth',
  string: 'b|branch=HEAD filter',
})
const listedFilesMax = 3

const fatal = (text: string) => new CliFailure(`fatal: ${text}`, 128)
const printError = ({ errors }: Process, line: string) => errors.write(bytesOf(`${line}\n`))

export const git: Program = (process) =>
  exitCodeOf(process.computer, clone(process), ({ message }) => printError(process, message))

const asksForHelp = (verb: string) => /^(--)?(help|version)$/.test(verb)

/** Returns the failure of a subcommand or a flag that isn't simulated. Undefined if there is none. */
function refusalOf([verb = 'help', ...args]: readonly string[]): CliFailure | undefined {
  if (asksForHelp(verb)) return undefined
  if (verb !== 'clone')
    return missingSubcommand(
      `git ${verb}`,
      'Use "git clone -b BRANCH URL", which gets files without their history.',
    )
  const flag = parseFlagSet(cloneFlags, args).error?.unknownFlag
  return flag ? missingSubcommand(`git clone ${flag}`, `Use "${usage}".`) : undefined
}

const ignoredFlagsGap = (args: readonly string[]) =>
  ignoredOptions(args.filter((arg) => /^--(recurs|filter)/.test(arg)))

export const foreseeGap = (args: readonly string[]): Gap | undefined =>
  refusalOf(args)?.gap ?? ignoredFlagsGap(args)

function* clone(process: Process): Task<void> {
  const { computer, files } = process
  const [, verb = 'help', ...args] = process.args
  if (asksForHelp(verb))
    return yield* process.print(`This is Kubarium's simulation of git. It has only:\n  ${usage}\n`)
  const refusal = refusalOf([verb, ...args])
  if (refusal) throw refusal
  const { flags, error } = parseFlagSet(cloneFlags, args)
  const [address, given, extra] = flags.operands
  if (error || !address || extra) throw new CliFailure(`usage: ${usage}`, 129)
  const [name, ref] = [parseGitHubUrl(address)?.path, flags.text('branch')]
  if (!name || !computer.download)
    throw missingSubcommand(
      `git clone ${address}`,
      'Use a public GitHub repository, or drop the folder on the editor.',
    )
  const directory = given ?? name.replace(/.*\//, '')
  const existing = files.list(directory)
  if (existing.ok ? existing.value.length > 0 : files.exists(directory))
    throw fatal(`destination path '${directory}' already exists and is not an empty directory.`)
  const ignored = ignoredFlagsGap(args)
  if (ignored) yield* reportGap(process, ignored)
  if (!flags.is('quiet')) yield* printError(process, `Cloning into '${directory}'...`)
  const url = cloneUrl({ name, ref })
  if (!parseCloneUrl(url)) throw fatal(`repository '${address}' not found`)
  const result = yield* wait(computer.download(url, process.pid))
  if ('reason' in result) throw fatal(`unable to access '${address}': ${result.message}`)
  const { members, error: damage } = parseTarArchive(result.body)
  if (result.status !== 200 || damage) throw fatal('early EOF')
  checkOut(files, absolute(files.cwd, directory), members)
  yield* warn(
    process,
    'Left out to limit the download',
    members.filter(({ type }) => type === 'other'),
  )
  yield* warn(
    process,
    'Only pointers to Git LFS',
    members.filter(({ content }) => isLfsPointer(content)),
  )
}

function checkOut(files: UserFiles, root: string, members: readonly TarMember[]): void {
  const invalid = members.find(({ path }) => path.split('/').includes('..'))
  if (invalid) throw fatal(`invalid path '${invalid.path}'`)
  if (!files.exists(makePath(files, root)))
    throw fatal(`could not create work tree dir '${root}': Permission denied`)
  // Links come last, so that no file is written through one.
  for (const wanted of ['file', 'link']) {
    for (const { path, type, content, target, mode } of members) {
      if (type !== wanted) continue
      const full = `${root}/${path}`
      makePath(files, full.slice(0, full.lastIndexOf('/')))
      const written =
        type === 'link' ? files.makeSymlink(target, full) : files.write(full, content, mode)
      unwrapFile(written, `error: unable to create file ${path}`)
    }
  }
}

function* warn(process: Process, text: string, members: readonly TarMember[]): Task<void> {
  const names = members
    .slice(0, listedFilesMax)
    .map(({ path }) => path)
    .join(', ')
  const more = members.length > listedFilesMax ? ` and ${members.length - listedFilesMax} more` : ''
  const gap = ignoredGap('download', names, `${text}: ${names}${more}.`)
  if (names) yield* printError(process, `kubarium: ${process.computer.recordGap(gap)}`)
}
