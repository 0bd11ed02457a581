import type { ObjectOutcome } from '../../../client/connection'
import { formatCommandLine } from '../../../std/command-line'
import { type SimulatedProgram, startProgram } from '../../commands/kubectl'
import { withSecondApply } from '../../commands/manifest/new-definitions'
import { parseStderr } from '../../commands/program'
import type { ManifestObject, Write } from '../../commands/review/write'
import { useShellHistory } from '../../commands/shell/shell-history'
import { syncedTabContents } from '../../commands/shell/synced-tab-contents'
import { impersonationFlags } from '../../session/acting-user'
import { lastApplyOf } from '../../session/last-apply'
import type { Session } from '../../session/session'
import type { LineSpan } from '../text/text-editor'

/** A tab's name and text, with the lines to act on. `lines` is undefined for the whole tab. */
export interface ManifestText {
  readonly name: string
  readonly text: string
  readonly lines?: LineSpan | undefined
  /** The manifest's CRDs that aren't served yet, although it has objects of their kinds. */
  readonly newDefinitions?: readonly string[] | undefined
}

const commands = {
  apply: { verb: 'apply', flags: [] },
  'dry-run': { verb: 'apply', flags: ['--dry-run=server'] },
  'delete-preview': { verb: 'delete', flags: ['--dry-run=server'] },
  // Don't wait for the deletion, because the stage shows the objects terminating.
  delete: { verb: 'delete', flags: ['--wait=false'] },
} as const

export type ManifestAction = keyof typeof commands

interface KubectlCommand extends Required<Omit<SimulatedProgram, 'staysPaused'>> {
  /** The command line as it appears in the terminal's history. */
  readonly line: string
}

/**
 * Builds the kubectl command for an editor action, as a user would type it. The tab becomes a file
 * of the same name.
 */
export function commandFor(
  action: ManifestAction,
  { name, text, lines, newDefinitions = [] }: ManifestText,
): KubectlCommand {
  const file = fileOf(name)
  const files = { [file]: text }
  const { verb, flags } = commands[action]
  const allFlags = [...flags, ...impersonationFlags()]
  const kubectl = (source: string) => ['kubectl', verb, '-f', source, ...allFlags]
  const pipeline = lines
    ? [['sed', '-n', `${lines.first},${lines.last}p`, file], kubectl('-')]
    : [kubectl(file)]
  const once = pipeline.map(formatCommandLine).join(' | ')
  const isRepeated = action === 'apply' && newDefinitions.length > 0
  if (!lines && !isRepeated) return { command: kubectl(file), line: once, files }
  const line = isRepeated ? withSecondApply(once, newDefinitions) : once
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
  /** Set if kubectl never ran, because the user didn't confirm the write or couldn't. */
  readonly isDeclined?: true
}

interface RunManifestOptions {
  readonly objects: readonly ManifestObject[]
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
  { objects, signal, staysPaused, onOutcome }: RunManifestOptions,
): Promise<KubectlResult> {
  const { line, ...program } = commandFor(action, manifest)
  useShellHistory.getState().add(line)
  for (const [file, text] of Object.entries(program.files))
    syncedTabContents(session).set(file, text)
  const byIndex = new Map<number, ObjectOutcome>()
  const running = startProgram(
    session,
    { ...program, staysPaused, write: writeFor(action, manifest, objects) },
    {
      onOutcome(outcome) {
        // A second `kubectl apply` reports the objects that the first one wrote as unchanged.
        if (!byIndex.get(outcome.index)?.operation) byIndex.set(outcome.index, outcome)
        onOutcome(byIndex.size)
      },
    },
  )
  signal.addEventListener('abort', running.stop)
  if (signal.aborted) running.stop()
  const { code, stderr, isDeclined } = await running.ended
  signal.removeEventListener('abort', running.stop)
  if (action === 'apply' && !isDeclined) lastApplyOf(session).set({ line, errors: stderr })
  const outcomes = [...byIndex.values()].sort((a, b) => a.index - b.index)
  const { warnings, error } = parseStderr(stderr)
  const isExplained =
    code === 0 || isDeclined || signal.aborted || outcomes.some(({ failure }) => failure)
  return { outcomes, warnings, ...(!isExplained && { error }), ...(isDeclined && { isDeclined }) }
}

/** The same action as a write to a real cluster. A missing object doesn't fail a delete there. */
function writeFor(
  action: ManifestAction,
  { text, newDefinitions = [] }: ManifestText,
  objects: readonly ManifestObject[],
): Write {
  const { verb, flags } = commands[action]
  const args = [verb, '-f', '-', ...flags, ...(verb === 'delete' ? ['--ignore-not-found'] : [])]
  return { args, manifest: { text, objects, newDefinitions } }
}
