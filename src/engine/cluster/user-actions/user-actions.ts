import type { Status } from '../../api/generated/meta-v1'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { RequestLog } from '../../control-plane/apiserver/request-log'
import type { EtcdMember } from '../../control-plane/etcd/member'
import type { LabCommand } from '../../lab/commands/commands'
import type { RefusedWrite } from '../../lab/explanations/result'
import type { TerminalCommand } from '../../lab/inspections/inspection'
import type { UserObjectsInspection } from '../../lab/runs/user-objects'
import type { ActionId } from '../../sim/actions'
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { WriteEnd } from '../../terminal-tools/kubectl/environment'
import { ObjectWrites } from './object-writes'
import { SetupHistory } from './setup-history'

/**
 * The maximum number of failed user commands to record, far more than a lesson produces. The oldest
 * are dropped first.
 */
const failuresMax = 500
const labelLengthMax = 200
/**
 * The read-only kubectl commands. Their failures aren't recorded, because these commands can't
 * change the cluster.
 */
const readOnlyVerbs = new Set([
  'api-resources',
  'auth',
  'describe',
  'diff',
  'events',
  'explain',
  'get',
  'logs',
  'top',
  'wait',
])

/**
 * Records the effects and failures of the user's commands, for the summary of a run (`Outcome`).
 * Recording doesn't affect the run.
 */
export class UserActions {
  readonly writes: ObjectWrites
  readonly setup = new SetupHistory()
  /** The error of each command whose last attempt failed, by the command's label. */
  readonly failures = new Map<string, string>()
  /** What was refused in the latest action in which kubectl tried to write. */
  refusedWrites: readonly RefusedWrite[] = []
  /** The user's API requests, shell commands and image builds that are still running. */
  readonly running = new Set<object>()
  /** The commands of the page's terminals. The run's journal, which has their keys, bounds them. */
  readonly terminalCommands: TerminalCommand[] = []
  readonly #requestLog: RequestLog

  constructor(etcd: () => EtcdMember | undefined, requestLog: RequestLog) {
    this.#requestLog = requestLog
    this.writes = new ObjectWrites(etcd)
  }

  /** Sends an API request for the user, and records what it writes. */
  send<T>(request: ApiRequest, send: () => Future<ApiResponse<T>>): Future<ApiResponse<T>> {
    const record = this.writes.track(request)
    const response = send()
    response.onDone(this.#requestLog.trackClient(request))
    response.onDone((done) => {
      if (errorOf(done) === undefined) record(done)
    })
    return response
  }

  /** Returns what an export of the user's objects is computed from. */
  userObjects(): UserObjectsInspection {
    return { kind: 'userObjects', ...this.writes.userObjects(), ownImages: this.setup.images() }
  }

  /** Keeps a user command in the `running` set until its result resolves. */
  trackRunning<T>(result: Future<T>): Future<T> {
    this.running.add(result)
    result.onDone(() => this.running.delete(result))
    return result
  }

  /** Records a command's error, or clears its earlier failure if `error` is undefined. */
  recordResult(command: string, error: string | undefined): void {
    const label = command.slice(0, labelLengthMax)
    this.failures.delete(label)
    if (error === undefined) return
    this.failures.set(label, error)
    const [oldest = ''] = this.failures.keys()
    if (this.failures.size > failuresMax) this.failures.delete(oldest)
  }

  /** A command replaces the refusals of earlier actions, and that of its own earlier attempt. */
  recordWrite({ line, refusal }: WriteEnd, action: ActionId, at: Micros): void {
    const kept = this.refusedWrites.filter((one) => one.action === action && one.line !== line)
    this.refusedWrites = refusal
      ? [...kept, { line, refusal, action, at }].slice(-failuresMax)
      : kept
  }

  recordKubectl(args: readonly string[], error: string | undefined): void {
    if (error !== undefined) this.#requestLog.nameFailedCommand(args)
    const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
    if (flags.some((arg) => readOnlyVerbs.has(arg))) return
    this.recordResult(['kubectl', ...args].join(' '), error)
  }
}

/** The error message of an API response. Undefined if the request succeeded. */
export function errorOf({ status, body }: ApiResponse): string | undefined {
  if (status >= 200 && status < 400) return undefined
  return (body as Status | undefined)?.message ?? `the API server responded with ${status}`
}

/** Labels a lab command with its type and its targets, as in `powerOff worker-2`. */
export function labelOf(command: LabCommand): string {
  const fields = command as { readonly [field: string]: unknown }
  const subjects = ['machine', 'pod', 'image', 'path', 'from', 'to', 'url'].map(
    (name) => fields[name],
  )
  return [command.type, ...subjects.filter((subject) => typeof subject === 'string')].join(' ')
}
