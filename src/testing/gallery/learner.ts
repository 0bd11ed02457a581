import type { Event, Pod } from '#engine/api/generated/core-v1'
import type { Status } from '#engine/api/generated/meta-v1'
import { type KubeObject, type ResourceRef, resourcePath, splitKey } from '#engine/api/object'
import { EVENTS, PODS } from '#engine/api/resources'
import type { Connection, ConnectionFrame } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { shellPath } from '#engine/lab/lab'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { usedDefinitions, withSecondApply } from '#manifest/parse/new-definitions'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { availablePods, endpointsOf, nodeOf, podsOf } from '../scenario/queries'
import { type Scenario, scenario } from '../scenario/scenario'

/**
 * Enough virtual time for every kube-proxy to program its rules after a Service's endpoints change.
 */
const proxySyncMicros = seconds(2)
const commandTimeout = minutes(1)

/** The stdout, stderr and exit code of a command that ran in a container. */
export interface CommandOutput {
  readonly output: string
  readonly errors: string
  readonly code: number
}

/**
 * A simulated user with a cluster of their own, for tests that apply an example and follow its
 * instructions.
 */
export class Learner {
  readonly scenario: Scenario

  constructor(options: Parameters<typeof scenario>[0] = {}) {
    this.scenario = scenario({ seed: 11, masters: 1, ...options })
    this.scenario.boot()
  }

  /**
   * Applies a manifest, as the editor's Apply button does. Returns the error messages, or an empty
   * list on success.
   */
  async apply(yaml: string): Promise<readonly string[]> {
    const { documents, errors: parseErrors } = parseManifest(yaml)
    if (parseErrors.length > 0) return parseErrors.map(({ message }) => message)
    const files = { 'example.yaml': yaml }
    const line = 'kubectl apply -f example.yaml'
    const definitions = usedDefinitions(documents.map(({ value }) => value))
    const command =
      definitions.length > 0 ? ['bash', '-c', withSecondApply(line, definitions)] : line.split(' ')
    const { errors, end } = this.#run({
      method: 'POST',
      path: shellPath,
      body: { files },
      command,
    })
    if (definitions.length > 0 && (end.body as Status).code === 0) return []
    return errorLines(errors)
  }

  /** Applies a manifest in a server-side dry run with strict validation. Returns the errors. */
  dryRun(yaml: string): readonly string[] {
    const command = 'kubectl apply --dry-run=server --validate=strict -f dry-run.yaml'.split(' ')
    const body = { files: { 'dry-run.yaml': yaml } }
    return errorLines(this.#run({ method: 'POST', path: shellPath, body, command }).errors)
  }

  until(description: string, condition: () => boolean, timeout?: Micros): void {
    this.scenario.until(description, condition, timeout)
  }

  wait(duration: Micros): void {
    this.scenario.advance(duration)
  }

  /**
   * Waits until exactly `count` pods with this `app` label are ready, and returns them sorted by
   * name.
   */
  waitForReady(app: string, count = 1, timeout?: Micros): readonly Pod[] {
    const available = () => availablePods(this.scenario, app)
    this.until(`${count} pods of ${app} are ready`, () => available().length === count, timeout)
    return available().toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))
  }

  /**
   * Waits until a Service has `count` endpoints and every node routes to them. Returns the pods'
   * names.
   */
  waitForEndpoints(service: string, count = 1): readonly string[] {
    const names = () => endpointsOf(this.scenario, service)
    this.until(`${service} has ${count} endpoints`, () => names().length === count)
    this.wait(proxySyncMicros)
    return names()
  }

  /** Returns the names of the pods that are currently a Service's endpoints. */
  endpoints(service: string): readonly string[] {
    return endpointsOf(this.scenario, service)
  }

  pod(name: string): Pod | undefined {
    return this.scenario.view(PODS).get(keyOf(PODS, name))
  }

  /** Returns every pod with this `app` label, including finished pods. */
  pods(app: string): readonly Pod[] {
    return podsOf(this.scenario, app)
  }

  nodes(app: string): readonly string[] {
    return this.pods(app).map(nodeOf).sort()
  }

  get<T extends KubeObject>(ref: ResourceRef<T>, name: string): T {
    return (
      this.scenario.get(ref, keyOf(ref, name)) ??
      this.scenario.fail(`there is no ${ref.kind} ${name}`)
    )
  }

  deletePod(pod: Pod | string): void {
    this.scenario.delete(PODS, keyOf(PODS, pod))
  }

  /**
   * Deletes an object like `kubectl delete`: its dependents are garbage-collected in the
   * background.
   */
  deleteObject(ref: ResourceRef, name: string): void {
    const body = { propagationPolicy: 'Background' }
    const { status } = this.scenario.sendRaw({ method: 'DELETE', path: pathOf(ref, name), body })
    this.scenario.expect(`${ref.resource} ${name} is deleted`, status === 200)
  }

  /** Returns a container's log, like `kubectl logs`, or `''` if the request fails. */
  log(pod: Pod | string, container = '', extraQuery: { readonly previous?: string } = {}): string {
    const { status, body } = this.scenario.sendRaw({
      method: 'GET',
      path: `${pathOf(PODS, pod)}/log`,
      query: { ...(container === '' ? {} : { container }), ...extraQuery },
    })
    return status === 200 ? String(body) : ''
  }

  /** Returns the Events of the objects whose name starts with `prefix`. */
  events(prefix: string): readonly Event[] {
    const { all } = this.scenario.view(EVENTS)
    return all.filter(({ involvedObject }) => involvedObject.name?.startsWith(prefix))
  }

  /**
   * Formats the Events of the objects whose name starts with `prefix` as `REASON: MESSAGE`, one per
   * line.
   */
  eventLog(prefix: string): string {
    return this.events(prefix)
      .map(({ reason, message }) => `${reason}: ${message}`)
      .join('\n')
  }

  /** Runs a shell line in a container, like `kubectl exec POD -c CONTAINER -- sh -c LINE`. */
  shell(pod: Pod | string, line: string, container = ''): CommandOutput {
    return this.exec(pod, ['sh', '-c', line], container)
  }

  exec(pod: Pod | string, command: readonly string[], container = ''): CommandOutput {
    const query = { stdout: 'true', stderr: 'true', ...(container === '' ? {} : { container }) }
    const path = `${pathOf(PODS, pod)}/exec`
    const { output, errors, end } = this.#run({ method: 'POST', path, query, command })
    return { output, errors, code: exitCode(end.body as Status) }
  }

  /** Runs a command in a pod or on the user's workstation, and waits until it exits. */
  #run(request: ApiRequest & { readonly command: readonly string[] }) {
    const channels = ['', '', '']
    let end: ApiResponse | undefined
    const onFrame = (frame: ConnectionFrame) => {
      if (frame.type === 'bytes') channels[frame.channel] += frame.bytes
      else if (frame.type === 'done') end = frame.response
    }
    this.scenario.inject<Connection>('client.exec', () =>
      this.scenario.cluster.connect(request, onFrame),
    )
    this.until(`${request.command.join(' ')} exits`, () => end !== undefined, commandTimeout)
    const [, output = '', errors = ''] = channels
    return { output, errors, end: end as ApiResponse }
  }

  /** Runs a shell line in a container and returns its stdout. Fails unless it exits with 0. */
  outputOf(pod: Pod | string, line: string, container = ''): string {
    const { output, errors, code } = this.shell(pod, line, container)
    this.scenario.expect(`${line} exits with ${code}: ${errors}`, code === 0)
    return output
  }
}

const errorLines = (stderr: string): readonly string[] =>
  stderr.split('\n').filter((line) => line !== '' && !line.startsWith('Warning: '))

const nameOf = ({ metadata }: KubeObject): string => metadata.name ?? ''

/** Returns an object's key. A namespaced object's name without a namespace refers to `default`. */
function keyOf({ namespaced }: ResourceRef, object: KubeObject | string): string {
  if (typeof object !== 'string') return `${object.metadata.namespace}/${nameOf(object)}`
  return namespaced && !object.includes('/') ? `default/${object}` : object
}

const pathOf = (ref: ResourceRef, object: KubeObject | string): string =>
  resourcePath(ref, splitKey(keyOf(ref, object)))

function exitCode({ status, message, details }: Status): number {
  if (status === 'Success') return 0
  const cause = details?.causes?.find(({ reason }) => reason === 'ExitCode')
  if (!cause) throw new Error(message)
  return Number(cause.message)
}
