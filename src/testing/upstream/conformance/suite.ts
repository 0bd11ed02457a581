// The fixture for tests ported from Kubernetes' conformance suite. Its upstream counterpart is
// `test/e2e/framework`.
import type { Container, Pod, PodSpec } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import type { KubeObject } from '#engine/api/object'
import { NAMESPACES, PODS, SERVICEACCOUNTS } from '#engine/api/resources'
import type { ConnectionFrame } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { type Micros, minutes } from '#engine/sim/time'
import { type Scenario, scenario } from '../../scenario/scenario'

export const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0'
export const busybox = 'registry.k8s.io/e2e-test-images/busybox:1.37.0-1'

export interface SuiteExecResult {
  readonly stdout: string
  readonly stderr: string
  /** The command's exit code. Undefined if the exec stream never opened. */
  readonly code: number | undefined
  /** The API server's error message if the exec request was rejected. Undefined otherwise. */
  readonly rejection: string | undefined
}

type Spec = Partial<Omit<PodSpec, 'containers'>> & {
  readonly containers: readonly Partial<Container>[]
}
type Meta = Partial<KubeObject['metadata']>

const defaultTimeout = minutes(5)

/** A cluster shared by the conformance tests of one file. Each test runs in its own namespace. */
export class Suite {
  readonly c: Scenario = scenario({ masters: 1, workers: 2 })
  namespace = 'default'
  #count = 0

  constructor() {
    this.c.boot()
  }

  /** Deletes the previous test's namespace and creates a new one. Call it before each test. */
  beginTest(): void {
    const previous = this.namespace
    if (previous !== 'default') this.c.delete(NAMESPACES, previous)
    this.namespace = `test-${++this.#count}`
    const metadata = { name: this.namespace }
    this.c.apply({ apiVersion: 'v1', kind: 'Namespace', metadata })
    const account = `${this.namespace}/default`
    this.c.until(
      'the namespace is ready',
      () => this.c.view(SERVICEACCOUNTS).get(account) !== undefined,
    )
  }

  apply(kind: string, name: string, fields: object, metadata: Meta = {}): void {
    const apiVersions: { readonly [kind: string]: string } = { Deployment: 'apps/v1' }
    const objectMeta = { name, namespace: this.namespace, ...metadata }
    const object = { apiVersion: apiVersions[kind] ?? 'v1', kind, metadata: objectMeta, ...fields }
    this.c.apply(object as KubeObject)
  }

  /**
   * Creates a pod. Its containers default to the agnhost image and to the names `c`, `c1` and so
   * on.
   */
  create(name: string, { containers, ...spec }: Spec, metadata: Meta = {}): void {
    const withDefaults = (container: Partial<Container>, i: number) => ({
      name: i === 0 ? 'c' : `c${i}`,
      image: agnhost,
      ...container,
    })
    this.apply(
      'Pod',
      name,
      { spec: { ...spec, containers: containers.map(withDefaults) } },
      metadata,
    )
  }

  pod(name: string): Pod {
    const pod = this.c.view(PODS).get(`${this.namespace}/${name}`)
    return pod ?? this.c.fail(`no pod ${name}`)
  }

  has(name: string): boolean {
    return this.c.view(PODS).get(`${this.namespace}/${name}`) !== undefined
  }

  until(description: string, holds: () => boolean, timeout: Micros = defaultTimeout): void {
    this.c.until(description, holds, timeout)
  }

  /** Creates a pod and waits until it is Ready. */
  start(name: string, spec: Spec, metadata: Meta = {}): Pod {
    this.create(name, spec, metadata)
    this.until(`${name} is ready`, () => this.has(name) && isReady(this.pod(name)))
    return this.pod(name)
  }

  /**
   * Creates a pod, waits until it terminates, and returns its containers' logs. Fails the test if
   * the pod fails.
   */
  run(name: string, spec: Spec, metadata: Meta = {}): string {
    this.create(name, { restartPolicy: 'Never', ...spec }, metadata)
    const hasTerminated = () => /^(Succeeded|Failed)$/.test(this.pod(name).status.phase ?? '')
    this.until(`${name} has terminated`, () => this.has(name) && hasTerminated())
    const { containers } = this.pod(name).spec
    const text = containers.map((container) => this.log(name, container.name)).join('')
    if (this.pod(name).status.phase === 'Failed') this.c.fail(`${name} failed: ${text}`)
    return text
  }

  path(kind: string, name = ''): string {
    return `/api/v1/namespaces/${this.namespace}/${kind}${name && `/${name}`}`
  }

  log(name: string, container?: string, query: { readonly [name: string]: string } = {}): string {
    const path = this.path('pods', `${name}/log`)
    const { body } = this.c.sendRaw({
      method: 'GET',
      path,
      query: { ...query, ...(container ? { container } : {}) },
    })
    return typeof body === 'string' ? body : ''
  }

  send(request: ApiRequest): ApiResponse {
    return this.c.sendRaw(request)
  }

  /**
   * Applies a JSON merge patch to a core object in the test's namespace, and fails the test if it
   * is rejected.
   */
  patch(kind: string, name: string, body: object): ApiResponse {
    const contentType = 'application/merge-patch+json'
    const response = this.send({ method: 'PATCH', path: this.path(kind, name), contentType, body })
    if (response.status !== 200) this.c.fail(`patch ${name}: ${JSON.stringify(response.body)}`)
    return response
  }

  get(path: string): ApiResponse {
    return this.send({ method: 'GET', path })
  }

  exec(name: string, command: string | readonly string[], container?: string): SuiteExecResult {
    const frames: ConnectionFrame[] = []
    const request = {
      method: 'POST',
      path: this.path('pods', `${name}/exec`),
      command: typeof command === 'string' ? ['/bin/sh', '-x', '-c', command] : command,
      query: { stdout: 'true', stderr: 'true', ...(container ? { container } : {}) },
    } as const
    this.c.inject('test.exec', () =>
      this.c.cluster.outside.connect(request, (frame) => frames.push(frame)),
    )
    this.until(`exec of ${command} finishes`, () => frames.at(-1)?.type === 'done')
    const last = frames.at(-1)
    const status = (last?.type === 'done' ? last.response.body : undefined) as {
      readonly status?: string
      readonly message?: string
      readonly details?: { readonly causes?: readonly { readonly message?: string }[] }
    }
    const text = (channel: number) =>
      frames
        .map((frame) => (frame.type === 'bytes' && frame.channel === channel ? frame.bytes : ''))
        .join('')
    const isOpen = frames.some(({ type }) => type === 'open')
    const cause = Number(status?.details?.causes?.[0]?.message)
    return {
      stdout: text(1),
      stderr: text(2),
      code: isOpen ? (status?.status === 'Success' ? 0 : cause) : undefined,
      rejection: isOpen ? undefined : status?.message,
    }
  }
}
