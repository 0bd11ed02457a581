// Runs the simulator's kubectl against a real cluster, so that the page's actions take the same code
// path in both. The counterpart of `Laptop.run`.

import type { Connection, ConnectionFrame, ObjectOutcome } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { AttachedProgramBody } from '#engine/lab/host/attached-program'
import { shellPath } from '#engine/lab/lab'
import type { Task } from '#engine/sim/task'
import { commandPathOf, runKubectl as kubectlTask } from '#engine/terminal-tools/kubectl/kubectl'
import { withForcedDryRun } from './kubectl-dry-run'
import { createEnvironment } from './kubectl-environment'

/** The subcommands of the page's actions that have the flag `--dry-run`. */
const withDryRunFlag: readonly string[] = [
  'apply',
  'autoscale',
  'cordon',
  'create',
  'delete',
  'drain',
  'patch',
  'rollout undo',
  'scale',
  'set image',
  'uncordon',
].map((name) => `kubectl ${name}`)

/** The other subcommands of the page's actions. */
const withoutDryRunFlag: readonly string[] = [
  'rollout pause',
  'rollout restart',
  'rollout resume',
  'wait',
].map((name) => `kubectl ${name}`)

/** The exit code of a process that SIGHUP ended. */
const hangUpCode = 129

/** Adds kubectl, at `shellPath`, to a guarded transport. */
export function withKubectl(transport: Transport, namespace: string): Transport {
  return {
    ...transport,
    connect: (request, onFrame) =>
      request.path === shellPath
        ? runKubectl(transport, namespace, request, onFrame)
        : transport.connect(request, onFrame),
  }
}

/**
 * Serves a `connect` to `shellPath`. kubectl sends every request to `transport`, and has no access to
 * real files, programs, ports or URLs. `namespace` is the default for objects that name none.
 */
export function runKubectl(
  transport: Transport,
  namespace: string,
  request: ApiRequest,
  onFrame: (frame: ConnectionFrame) => void,
): Connection {
  const ended = new AbortController()
  const { signal } = ended
  const send = (frame: ConnectionFrame) => {
    if (!signal.aborted) onFrame(frame)
  }
  const end = (status: number, details: object) => {
    send({ type: 'done', response: { status, body: { kind: 'Status', ...details } } })
    ended.abort()
  }
  const start = async () => {
    const message = validate(request)
    if (message !== undefined) return end(400, { code: 400, reason: 'BadRequest', message })
    send({ type: 'open' })
    const code = await drive(commandTask(transport, request, { namespace, signal, send }), signal)
    end(200, { code })
  }
  // The first frame follows the return, so that the caller has the connection by then.
  Promise.resolve()
    .then(start)
    .catch((error: unknown) => end(500, { code: 500, message: `kubectl failed: ${error}` }))
  return {
    send: ({ type }) => {
      if (type === 'hangUp') end(200, { code: hangUpCode })
    },
  }
}

/** Returns the reason why a request isn't run. Undefined if it is valid. */
function validate({ command, body }: ApiRequest): string | undefined {
  if (!Array.isArray(command) || command[0] !== 'kubectl' || !command.every(isString)) {
    return 'kubarium attach runs only kubectl.'
  }
  const path = commandPathOf(command.slice(1))
  if (![...withDryRunFlag, ...withoutDryRunFlag].includes(path))
    return `kubarium attach doesn't run "${path}".`
  const { files = {}, isDryRun = false } = (body ?? {}) as AttachedProgramBody
  if (typeof isDryRun !== 'boolean') return 'isDryRun must be a boolean.'
  const areTexts = typeof files === 'object' && files && Object.values(files).every(isString)
  return areTexts ? undefined : 'files must map paths to strings.'
}

const isString = (value: unknown): value is string => typeof value === 'string'

interface CommandContext {
  readonly namespace: string
  readonly signal: AbortSignal
  send(frame: ConnectionFrame): void
}

function commandTask(
  transport: Transport,
  { command = [], body }: ApiRequest,
  { namespace, signal, send }: CommandContext,
): Task<number> {
  const { files = {}, isDryRun } = (body ?? {}) as AttachedProgramBody
  const args = command.slice(1)
  const path = commandPathOf(args)
  const onOutcome = (outcome: ObjectOutcome) => send({ type: 'outcome', outcome })
  // Only apply reports each object before and after. In other dry runs, the transport does.
  const reportsWrites = isDryRun === true && path !== 'kubectl apply'
  const env = createEnvironment({
    transport: isDryRun
      ? withForcedDryRun(transport, reportsWrites ? onOutcome : undefined)
      : transport,
    namespace,
    files,
    signal,
    write: (channel, bytes) => {
      if (!isFalseSecretWarning(bytes)) send({ type: 'bytes', channel, bytes })
    },
    onOutcome: reportsWrites ? undefined : onOutcome,
  })
  // The flag keeps kubectl from waiting for deletions that a dry run never starts.
  const addsFlag = isDryRun && withDryRunFlag.includes(path)
  return kubectlTask(env, addsFlag ? [...args, '--dry-run=server'] : args)
}

/** kubectl misses the last-applied annotation of every Secret, because the redaction removes it. */
const isFalseSecretWarning = (bytes: string): boolean =>
  bytes.startsWith('Warning: resource secrets/') && bytes.includes(' is missing the ')

/** Runs a task in real time. After an abort, the task is never resumed. */
async function drive(task: Task<number>, signal: AbortSignal): Promise<number> {
  let value: unknown
  while (!signal.aborted) {
    const step = task.next(value)
    if (step.done) return step.value
    value = await new Promise((resolve) => step.value.onDone(resolve))
  }
  return hangUpCode
}
