import type { ObjectOutcome } from '../../../client/connection'
import {
  formatCommandLine,
  type ProgramInvocation,
  startProgram,
  stripErrorPrefix,
} from '../../commands/kubectl'
import { useShellHistory } from '../../commands/shell-history'
import { syncedTabContents } from '../../commands/synced-tab-contents'
import type { Session } from '../../session/session'
import type { LineSpan } from '../text/text-editor'

/** A tab's name and text, with the lines to act on. `lines` is undefined for the whole tab. */
export interface ManifestText {
  readonly name: string
  readonly text: string
  readonly lines?: LineSpan | undefined
}

const commands = {
  apply: { verb: 'apply', flags: [] },
  'dry-run': { verb: 'apply', flags: ['--dry-run=server'] },
  'delete-preview': { verb: 'delete', flags: ['--dry-run=server'] },
  // Don't wait for the deletion, because the stage shows the objects terminating.
  delete: { verb: 'delete', flags: ['--wait=false'] },
} as const

export type ManifestAction = keyof typeof commands

interface KubectlCommand extends Required<Omit<ProgramInvocation, 'staysPaused'>> {
  /** The command line as it appears in the terminal's history. */
  readonly line: string
}

/**
 * Builds the kubectl command for an editor action, as a user would type it. The tab becomes a file
 * of the same name.
 */
export function commandFor(
  action: ManifestAction,
  { name, text, lines }: ManifestText,
): KubectlCommand {
  const file = fileOf(name)
  const files = { [file]: text }
  const { verb, flags } = commands[action]
  const kubectl = (source: string) => ['kubectl', verb, '-f', source, ...flags]
  if (!lines) return { command: kubectl(file), line: formatCommandLine(kubectl(file)), files }
  const sedCommand = formatCommandLine(['sed', '-n', `${lines.first},${lines.last}p`, file])
  const line = `${sedCommand} | ${formatCommandLine(kubectl('-'))}`
  return { command: ['bash', '-c', line], line, files }
}

/**
 * Maps a tab name to a file path. Names that the shell or kubectl would misread, such as `-`,
 * dotfiles and URLs, go to `/tmp` instead of the home directory.
 */
const fileOf = (name: string) =>
  /^[^./-][^/]*$/.test(name) ? name : `/tmp/tab-${name.replaceAll('/', '-')}`

/** The result of a kubectl command, with one outcome per object. */
export interface KubectlResult {
  readonly outcomes: readonly ObjectOutcome[]
  readonly warnings: readonly string[]
  /** kubectl's error output. Undefined unless it failed without an error for a specific object. */
  readonly error?: string
}

interface RunManifestOptions {
  readonly signal: AbortSignal
  readonly staysPaused?: boolean | undefined
  onOutcome(count: number): void
}

/**
 * Runs an editor action as kubectl on the user's workstation, and stops it if the signal is
 * aborted.
 */
export async function runManifest(
  session: Session,
  action: ManifestAction,
  manifest: ManifestText,
  { signal, staysPaused, onOutcome }: RunManifestOptions,
): Promise<KubectlResult> {
  const { line, ...program } = commandFor(action, manifest)
  useShellHistory.getState().add(line)
  for (const [file, text] of Object.entries(program.files))
    syncedTabContents(session).set(file, text)
  const outcomes: ObjectOutcome[] = []
  const running = startProgram(
    session,
    { ...program, staysPaused },
    {
      onOutcome(outcome) {
        outcomes.push(outcome)
        onOutcome(outcomes.length)
      },
    },
  )
  signal.addEventListener('abort', running.stop)
  if (signal.aborted) running.stop()
  const { code, stderr } = await running.ended
  signal.removeEventListener('abort', running.stop)
  const lines = stderr.split('\n')
  const warnings = lines.filter((line) => line.startsWith(WARNING_PREFIX))
  const isExplained = code === 0 || signal.aborted || outcomes.some(({ failure }) => failure)
  const errorOutput = lines.filter((line) => !line.startsWith(WARNING_PREFIX)).join('\n')
  const errorField = isExplained ? {} : { error: stripErrorPrefix(errorOutput) }
  return {
    outcomes,
    warnings: warnings.map((warning) => warning.slice(WARNING_PREFIX.length)),
    ...errorField,
  }
}

const WARNING_PREFIX = 'Warning: '
