import type { ObjectOutcome } from '#engine/client/connection'
import { formatCommandLine } from '#engine/std/command-line'
import { withSecondApply } from '#manifest/parse/new-definitions'
import { type SimulatedProgram, startProgram } from '../../commands/kubectl'
import { parseStderr } from '../../commands/program'
import type { ReviewedObject, ReviewedWrite } from '../../commands/review/write'
import { shellHistoryStore } from '../../commands/shell/shell-history'
import { pullerOf, syncedTabContents } from '../../commands/shell/synced-tab-contents'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { impersonationFlags } from '../../session/work/acting-user'
import { appliesStore, lastApplyOf } from '../../session/work/last-apply'
import type { LineSpan } from '../text/text-editor'

/** A tab's name and text, with the lines to act on. `lines` is undefined for the whole tab. */
interface TabSource {
  readonly name: string
  readonly text: string
  readonly lines?: LineSpan | undefined
}

/** The arguments that name an app's files, which are on the user's computer already. */
interface AppSource {
  readonly args: readonly string[]
}

export type ManifestSource = (TabSource | AppSource) & {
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
  page: Page,
  action: ManifestAction,
  source: ManifestSource,
): KubectlCommand {
  const { verb, flags } = commands[action]
  const kubectl = (...args: readonly string[]) => [
    'kubectl',
    verb,
    ...args,
    ...flags,
    ...impersonationFlags(page.shown),
  ]
  if ('args' in source) return commandOf([kubectl(...source.args)], {}, repeatedFor(action, source))
  const { name, text, lines } = source
  const file = fileOf(name)
  const pipeline = lines
    ? [['sed', '-n', `${lines.first},${lines.last}p`, file], kubectl('-f', '-')]
    : [kubectl('-f', file)]
  return commandOf(pipeline, { [file]: text }, repeatedFor(action, source))
}

const repeatedFor = (action: ManifestAction, { newDefinitions = [] }: ManifestSource) =>
  action === 'apply' ? newDefinitions : []

function commandOf(
  pipeline: readonly (readonly string[])[],
  files: KubectlCommand['files'],
  newDefinitions: readonly string[],
): KubectlCommand {
  const once = pipeline.map(formatCommandLine).join(' | ')
  const isRepeated = newDefinitions.length > 0
  if (pipeline.length === 1 && !isRepeated) return { command: pipeline[0]!, line: once, files }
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
  readonly objects: readonly ReviewedObject[]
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
  manifest: ManifestSource,
  { objects, signal, staysPaused, onOutcome }: RunManifestOptions,
): Promise<KubectlResult> {
  const { line, ...program } = commandFor(session.page, action, manifest)
  shellHistoryStore(session.page).getState().add(line)
  const { pull } = pullerOf(session)
  if (pull) await pull()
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
  // After a second `kubectl apply` that succeeded, the errors of the first no longer hold.
  if (action === 'apply' && !isDeclined) {
    lastApplyOf(session).set({ line, errors: code === 0 ? '' : stderr })
    if (code === 0) appliesStore(session.page.run).setState(({ count }) => ({ count: count + 1 }))
  }
  const outcomes = [...byIndex.values()].sort((a, b) => a.index - b.index)
  const { warnings, error } = parseStderr(stderr)
  const isExplained =
    code === 0 || isDeclined || signal.aborted || outcomes.some(({ failure }) => failure)
  return { outcomes, warnings, ...(!isExplained && { error }), ...(isDeclined && { isDeclined }) }
}

/** The same action as a write to a real cluster. A missing object doesn't fail a delete there. */
function writeFor(
  action: ManifestAction,
  source: ManifestSource,
  objects: readonly ReviewedObject[],
): ReviewedWrite {
  const { verb, flags } = commands[action]
  const args = [verb, '-f', '-', ...flags, ...(verb === 'delete' ? ['--ignore-not-found'] : [])]
  // An app's files exist only in a simulated cluster.
  const text = 'text' in source ? source.text : ''
  return { args, manifest: { text, objects, newDefinitions: source.newDefinitions ?? [] } }
}
