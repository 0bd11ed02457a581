// The one way in which the page changes a real cluster: it shows the command, dry-runs it, and runs
// it only after the user has confirmed it.
import type { Secret } from '#engine/api/generated/core-v1'
import type { ObjectOutcome } from '#engine/client/connection'
import type { Attachment } from '#engine/lab/host/attachment'
import { textOf } from '#engine/std/bytes'
import type { Session } from '../../session/owners/session'
import { connectProgram, type ProgramCallbacks, type ProgramExit } from '../program'
import { interpretDryRun } from './dry-run'
import { notesOf } from './notes'
import { type Review, reviewStore } from './review-state'
import { isSecret, omittedKeysProblem, placeholderProblem } from './secrets'
import {
  hasControlCharacters,
  namedNamespace,
  type ReviewedCommand,
  scriptOf,
  stepsOf,
} from './steps'
import type { ReviewedWrite } from './write'

interface RunOptions extends ProgramCallbacks {
  readonly signal: AbortSignal
  readonly isDryRun?: boolean
}

const DECLINED: ProgramExit = { code: 1, stderr: '', isDeclined: true }

/** The file that stands in for stdin. kubectl's errors give stdin this name. */
const STDIN = 'STDIN'

/**
 * Opens the review of a write, and runs the write if the user confirms it. If the user closes a failed
 * dry run, `onOutcome` receives its errors. A write during another one's review is declined.
 */
export async function reviewAndRun(
  session: Session,
  write: ReviewedWrite,
  options: RunOptions,
): Promise<ProgramExit> {
  const { attachment } = session
  if (!attachment || reviewStore(session).getState().review || options.signal.aborted)
    return DECLINED
  const steps = stepsOf(write, attachment.defaultNamespace)
  if (!(await review(session, { write, steps, attachment }, options))) return DECLINED
  options.onStart?.()
  const exit = await runSteps(session, steps, options)
  const definitions = write.args[0] === 'apply' ? (write.manifest?.newDefinitions ?? []) : []
  if (exit.code === 0 || definitions.length === 0) return exit
  const args = ['wait', '--for=condition=Established', ...definitions.map((name) => `crd/${name}`)]
  const waited = await runSteps(session, [{ args, firstIndex: 0 }], { signal: options.signal })
  return waited.code === 0 ? runSteps(session, steps, options) : exit
}

interface Plan {
  readonly write: ReviewedWrite
  readonly steps: readonly ReviewedCommand[]
  readonly attachment: Attachment
}

/** Shows the review until the user decides. Resolves to true if the user has confirmed the write. */
function review(session: Session, plan: Plan, options: RunOptions): Promise<boolean> {
  const { write, steps, attachment } = plan
  const closed = new AbortController()
  const { signal } = closed
  const outcomes: ObjectOutcome[] = []
  return new Promise((resolve) => {
    const close = (isConfirmed: boolean) => {
      if (signal.aborted) return
      closed.abort()
      reviewStore(session).setState({ review: undefined })
      const refused = current.dryRun?.changes.filter(({ error }) => error !== undefined) ?? []
      for (const outcome of outcomes) {
        if (refused.some(({ index }) => index === outcome.index)) options.onOutcome?.(outcome)
      }
      resolve(isConfirmed)
    }
    let current: Review = {
      verb: verbOf(write),
      script: scriptOf(steps, attachment),
      notes: notesOf(write, attachment),
      confirm: () => current.dryRun?.isConfirmable && close(true),
      cancel: () => close(false),
    }
    const update = (changes: Partial<Review>) => {
      current = { ...current, ...changes }
      if (!signal.aborted) reviewStore(session).setState({ review: current })
    }
    const preview = async () => {
      const problems = await problemsOf(session, plan, current.script)
      update({ problems })
      if (problems.length > 0 || !attachment.allowsWrites) return
      const onOutcome = (outcome: ObjectOutcome) => outcomes.push(outcome)
      const exit = await runSteps(session, steps, { signal, isDryRun: true, onOutcome })
      update({ dryRun: interpretDryRun(write, outcomes, exit) })
    }
    options.signal.addEventListener('abort', current.cancel, { signal })
    update({})
    preview().catch((error: unknown) => update({ problems: [`The review failed: ${error}`] }))
  })
}

function verbOf({ args: [command = '', next = ''] }: ReviewedWrite): string {
  if (command === 'create' && next.endsWith('/eviction')) return 'evict'
  return command === 'rollout' || command === 'set' ? `${command} ${next}` : command
}

/** The reasons why a write is unsafe even as a command to copy. */
async function problemsOf(
  { engine }: Session,
  { write, attachment }: Plan,
  script: string,
): Promise<readonly string[]> {
  if (hasControlCharacters(script)) {
    return ['The command contains a control character, which a terminal may act on. Remove it.']
  }
  const applied = write.args[0] === 'apply' ? write.manifest?.objects : undefined
  const secrets = [write.edited, ...(applied ?? []).map(({ value }) => value)].filter(isSecret)
  const problems = secrets.map(async (secret) => {
    const placeholder = applied && placeholderProblem(secret)
    if (placeholder) return placeholder
    const namespace = namedNamespace(secret) ?? attachment.defaultNamespace
    const path = `/api/v1/namespaces/${namespace}/secrets/${secret.metadata?.name}`
    const { status, body } = await engine.transport.send<Secret>({ method: 'GET', path })
    if (status === 200) return omittedKeysProblem(secret, body as Secret)
    // kubectl can't read the Secret after a 403 either, and then changes nothing.
    if (status === 403 || status === 404) return undefined
    return `Couldn't check which keys Secret ${secret.metadata?.name} has now. Try again.`
  })
  return (await Promise.all(problems)).filter((problem) => problem !== undefined)
}

/** Runs every step, as kubectl continues with the next object after an error. */
async function runSteps(
  session: Session,
  steps: readonly ReviewedCommand[],
  { signal, isDryRun = false, onLine, onOutcome }: RunOptions,
): Promise<ProgramExit> {
  let code = 0
  let stderr = ''
  for (const { args, stdin, firstIndex } of steps) {
    if (signal.aborted) return { code: 1, stderr }
    const command = ['kubectl', ...args.map((arg, i) => (args[i - 1] === '-f' ? STDIN : arg))]
    const body = { ...(stdin !== undefined && { files: { [STDIN]: stdin } }), isDryRun }
    const running = connectProgram(
      session,
      { command, body },
      { onLine, onOutcome: (one) => onOutcome?.({ ...one, index: firstIndex + one.index }) },
    )
    signal.addEventListener('abort', running.stop)
    const exit = await running.ended
    signal.removeEventListener('abort', running.stop)
    // `kubectl cordon` exits with 0 after an error.
    code ||= exit.code || Number(/^error: /m.test(exit.stderr))
    stderr += textOf(exit.stderr)
  }
  return { code, stderr }
}
