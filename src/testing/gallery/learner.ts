import type { Event, Node, Pod } from '../../api/generated/core-v1'
import type { Status, Table } from '../../api/generated/meta-v1'
import { type KubeObject, type ResourceRef, resourcePath, splitKey } from '../../api/object'
import { EVENTS, NODES, PODS } from '../../api/resources'
import type { Connection, ConnectionFrame } from '../../client/connection'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { TrafficResponse } from '../../lab/commands'
import { shellPath } from '../../lab/lab'
import { type Micros, minutes, seconds } from '../../sim/time'
import { parseManifest } from '../../ui/commands/manifest/parse-manifest'
import { availablePods, endpointsOf, nodeOf, podsOf } from '../scenario/queries'
import { type Scenario, scenario } from '../scenario/scenario'

/** Until every proxy has the rules of a Service that has its endpoints. */
const rulesMicros = seconds(2)
const commandMax = minutes(1)
const table = 'application/json;as=Table;v=v1;g=meta.k8s.io'
const drainRetryMicros = seconds(5)

/** What a program that was run in a container has written, and its exit code. */
export interface Ran {
  readonly output: string
  readonly errors: string
  readonly code: number
}

/** Somebody at a cluster of their own who applies an example and does what its text says. */
export class Learner {
  readonly c: Scenario
  #yaml = ''

  constructor(options: Parameters<typeof scenario>[0] = {}) {
    this.c = scenario({ seed: 11, masters: 1, ...options })
    this.c.boot()
  }

  /** The editor's Apply. Answers what was refused, in the server's words. */
  async apply(yaml = this.#yaml): Promise<readonly string[]> {
    this.#yaml = yaml
    const { errors: faults } = parseManifest(this.#yaml)
    if (faults.length > 0) return faults.map(({ message }) => message)
    const files = { 'example.yaml': yaml }
    const { errors } = this.#run({
      method: 'POST',
      path: shellPath,
      body: { files },
      command: ['kubectl', 'apply', '-f', 'example.yaml'],
    })
    return errors.split('\n').filter((line) => line !== '' && !line.startsWith('Warning: '))
  }

  /** Changes the text in the editor and applies it. The words to change must be there. */
  async change(from: string | RegExp, to: string): Promise<void> {
    const changed = this.#yaml.replace(from, to)
    this.c.expect(`there is a text to change: ${from}`, changed !== this.#yaml)
    const refused = await this.apply(changed)
    if (refused.length > 0) this.c.fail(`refused: ${refused.join('; ')}`)
  }

  until(what: string, holds: () => boolean, within?: Micros): void {
    this.c.until(what, holds, within)
  }

  wait(duration: Micros): void {
    this.c.advance(duration)
  }

  /** Until so many pods with this `app` label are ready. Gives them by name. */
  ready(app: string, count = 1, within?: Micros): readonly Pod[] {
    const available = () => availablePods(this.c, app)
    this.until(`${count} pods of ${app} are ready`, () => available().length === count, within)
    return available().toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))
  }

  /** Until a Service leads to so many pods from everywhere. Gives their names. */
  served(service: string, count = 1): readonly string[] {
    const names = () => endpointsOf(this.c, service)
    this.until(`${service} leads to ${count} pods`, () => names().length === count)
    this.wait(rulesMicros)
    return names()
  }

  /** Names of the pods that a Service leads to now. */
  endpoints(service: string): readonly string[] {
    return endpointsOf(this.c, service)
  }

  /** One line of `kubectl get`, by column. */
  row(ref: ResourceRef, name: string): { readonly [column: string]: string } {
    const { body } = this.c.sendRaw({ method: 'GET', path: pathOf(ref, name), accept: table })
    const { columnDefinitions, rows } = body as Table
    const cells = rows[0]?.cells ?? []
    return Object.fromEntries(
      columnDefinitions.map((column, at) => [column.name.toUpperCase(), String(cells[at])]),
    )
  }

  pod(name: string): Pod | undefined {
    return this.c.view(PODS).get(keyOf(PODS, name))
  }

  /** Every pod of an `app`, finished ones included. */
  pods(app: string): readonly Pod[] {
    return podsOf(this.c, app)
  }

  nodes(app: string): readonly string[] {
    return this.pods(app).map(nodeOf).sort()
  }

  node(name: string): Node {
    return this.c.view(NODES).get(name) as Node
  }

  get<T extends KubeObject>(ref: ResourceRef<T>, name: string): T {
    return this.c.get(ref, keyOf(ref, name)) ?? this.c.fail(`there is no ${ref.kind} ${name}`)
  }

  delete(pod: Pod | string): void {
    this.c.delete(PODS, keyOf(PODS, pod))
  }

  /** `kubectl delete`: what the object owns goes after it. */
  remove(ref: ResourceRef, name: string): void {
    const body = { propagationPolicy: 'Background' }
    const { status } = this.c.sendRaw({ method: 'DELETE', path: pathOf(ref, name), body })
    this.c.expect(`${ref.resource} ${name} is deleted`, status === 200)
  }

  /** `kubectl logs`. */
  log(pod: Pod | string, container = '', more: { readonly previous?: string } = {}): string {
    const { status, body } = this.c.sendRaw({
      method: 'GET',
      path: `${pathOf(PODS, pod)}/log`,
      query: { ...(container === '' ? {} : { container }), ...more },
    })
    return status === 200 ? String(body) : ''
  }

  /** Events about objects whose name begins so. */
  events(name: string): readonly Event[] {
    const { all } = this.c.view(EVENTS)
    return all.filter(({ involvedObject }) => involvedObject.name?.startsWith(name))
  }

  /** `REASON: MESSAGE` of each, one to a line. */
  told(name: string): string {
    return this.events(name)
      .map(({ reason, message }) => `${reason}: ${message}`)
      .join('\n')
  }

  /** One GET. `from` is `outside` or a pod's name. */
  fetch(url: string, from = 'outside'): TrafficResponse {
    return this.c.request(from === 'outside' ? from : `pod/default/${from}`, url)
  }

  /** The text of a page that must answer with 200. */
  page(url: string, from = 'outside'): string {
    const { status, body, error = '' } = this.fetch(url, from)
    this.c.expect(`${url} answers ${status} ${error}`, status === 200)
    return body
  }

  /** `kubectl exec POD -c CONTAINER -- sh -c LINE`. */
  shell(pod: Pod | string, line: string, container = ''): Ran {
    return this.exec(pod, ['sh', '-c', line], container)
  }

  exec(pod: Pod | string, command: readonly string[], container = ''): Ran {
    const query = { stdout: 'true', stderr: 'true', ...(container === '' ? {} : { container }) }
    const path = `${pathOf(PODS, pod)}/exec`
    const { output, errors, end } = this.#run({ method: 'POST', path, query, command })
    return { output, errors, code: exitCode(end.body as Status) }
  }

  /** A program in a pod, or on the user's own computer. */
  #run(request: ApiRequest & { readonly command: readonly string[] }) {
    const written = ['', '', '']
    let end: ApiResponse | undefined
    const hear = (frame: ConnectionFrame) => {
      if (frame.type === 'bytes') written[frame.channel] += frame.bytes
      else if (frame.type === 'done') end = frame.response
    }
    this.c.inject<Connection>('client.exec', () => this.c.cluster.connect(request, hear))
    this.until(`${request.command.join(' ')} has ended`, () => end !== undefined, commandMax)
    const [, output = '', errors = ''] = written
    return { output, errors, end: end as ApiResponse }
  }

  /** What a command prints that must succeed. */
  print(pod: Pod | string, line: string, container = ''): string {
    const { output, errors, code } = this.shell(pod, line, container)
    this.c.expect(`${line} ends with ${code}: ${errors}`, code === 0)
    return output
  }

  /** Asks for the eviction of a pod. Answers why a budget refuses it. */
  evict(pod: Pod): string | undefined {
    const { name, namespace } = pod.metadata
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } }
    const answer = this.c.sendRaw({ method: 'POST', path: `${pathOf(PODS, pod)}/eviction`, body })
    return answer.status === 201 ? undefined : (answer.body as Status).message
  }

  /** `kubectl drain`: no new pods for the node, and those of an `app` go as their budget allows. */
  drain(node: string, app: string): void {
    this.c.patch(NODES, node, { spec: { unschedulable: true } })
    for (const pod of this.pods(app).filter((one) => nodeOf(one) === node)) {
      this.until(`${nameOf(pod)} may go`, () => {
        const isRefused = this.evict(pod) !== undefined
        if (isRefused) this.wait(drainRetryMicros)
        return !isRefused
      })
      this.until(`${nameOf(pod)} is gone`, () => this.pod(nameOf(pod)) === undefined)
    }
  }
}

export const nameOf = ({ metadata }: KubeObject): string => metadata.name ?? ''

/** Names without a namespace are in `default`. */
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
