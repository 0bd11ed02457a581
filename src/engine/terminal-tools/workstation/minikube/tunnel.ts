// `minikube tunnel` as with the Docker driver on macOS and Windows, which forwards ports of
// 127.0.0.1 through ssh.

import type { Service } from '../../../api/generated/core-v1'
import { type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import { INGRESSES, SERVICES } from '../../../api/resources'
import { type Task, wait } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import type { LocalPortTarget } from '../../../userland/net/local-ports'
import type { Process } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'
import type { KubectlList } from '../../kubectl/client'
import { bodyOf } from '../../kubectl/failure'
import { pollInterval } from '../installer/poll'
import { isMinikube, type MinikubeCall, type MinikubeHost } from './host'

export const loopback = '127.0.0.1'
const ingressPorts = [80, 443]

export function* tunnel(call: MinikubeCall): Task<void> {
  const { host, process } = call
  if (host.spec.provider !== 'none') {
    return yield* process.print(
      'No tunnel is needed. LoadBalancer Services get an external IP here.\n',
    )
  }
  if (!isMinikube(host)) {
    throw new CliFailure(
      refusedGap(
        'program',
        'minikube tunnel',
        'Kubarium doesn\'t simulate "minikube tunnel" in this cluster. Run "minikube service NAME --url", or "minikube addons enable metallb".',
      ),
    )
  }
  if (host.state.hasTunnel) {
    throw new CliFailure(
      'Another tunnel process is already running, terminate the existing instance to start a new one',
    )
  }
  host.state.hasTunnel = true
  const forwards = new Forwards(host, process)
  onExit(process, () => {
    host.state.hasTunnel = false
  })
  let isStopped = false
  for (const signal of ['INT', 'TERM', 'HUP'] as const) {
    process.handle(signal, () => {
      isStopped = true
    })
  }
  yield* process.print(`* Tunnel successfully started

* NOTE: Please do not close this terminal as this process must stay alive for the tunnel to be accessible ...

`)
  const announced = new Set<string | undefined>()
  while (!isStopped) {
    for (const { metadata } of yield* sync(host, forwards)) {
      if (!announced.has(metadata.uid))
        yield* process.print(`* Starting tunnel for service ${metadata.name}.\n`)
      announced.add(metadata.uid)
    }
    yield* wait(process.computer.sleep(pollInterval))
  }
  for (const service of (yield* list<Service>(host, SERVICES)) ?? []) {
    if (addressOf(service) !== loopback) continue
    yield* setAddresses(host, service, null)
  }
}

/** Forwards the ports of LoadBalancer Services and Ingresses, and returns those objects. */
function* sync(host: MinikubeHost, forwards: Forwards): Task<readonly KubeObject[]> {
  const services = yield* list<Service>(host, SERVICES)
  const ingresses = services && (yield* list(host, INGRESSES))
  if (!services || !ingresses) return []
  const balancers = services.filter(({ spec }) => spec?.type === 'LoadBalancer')
  forwards.clear()
  for (const service of balancers) {
    for (const target of targetsOf(service)) forwards.add(target.port, target)
  }
  const nodeIp = host.nodes()[0]?.ip as string
  if (ingresses.length > 0)
    for (const port of ingressPorts) forwards.add(port, { host: nodeIp, port })
  for (const service of balancers) {
    if (!addressOf(service)) yield* setAddresses(host, service, [{ ip: loopback }])
  }
  return [...balancers, ...ingresses]
}

/** The TCP ports of a Service's cluster IP. A headless Service has none. */
export function targetsOf({ spec }: Service): readonly LocalPortTarget[] {
  const { clusterIP: host = 'None', ports = [] } = spec ?? {}
  if (host === 'None') return []
  return ports
    .filter(({ protocol }) => protocol === 'TCP')
    .map(({ port }) => ({ host, port, isInternal: true }))
}

/** The local ports that one process forwards. They close when it exits. */
export class Forwards {
  readonly #table: MinikubeHost['localPorts']
  readonly #ports: number[] = []

  constructor(host: MinikubeHost, process: Process) {
    this.#table = host.localPorts
    onExit(process, () => this.clear())
  }

  /** Returns false if the port is in use. */
  add(port: number, target: LocalPortTarget): boolean {
    if (this.#table.has(port)) return false
    this.#table.set(port, target)
    this.#ports.push(port)
    return true
  }

  clear(): void {
    for (const port of this.#ports.splice(0)) this.#table.delete(port)
  }
}

const onExit = ({ computer, pid }: Process, callback: () => void) =>
  computer.processes.find(pid)?.exited.onDone(callback)

const addressOf = ({ status }: Service) => status?.loadBalancer?.ingress?.[0]?.ip

/** Undefined while the API doesn't respond. */
function* list<T extends KubeObject>(
  host: MinikubeHost,
  ref: ResourceRef<T>,
): Task<readonly T[] | undefined> {
  const request = {
    method: 'GET',
    path: resourcePath(ref, {}),
    query: { resourceVersion: '0' },
  } as const
  const response = yield* wait(host.server.send<KubectlList<T>>(request))
  return response.status === 200 ? bodyOf(response).items : undefined
}

/** A failure is left to the next sync. */
function* setAddresses(
  host: MinikubeHost,
  { metadata }: Service,
  ingress: object | null,
): Task<void> {
  const path = `${resourcePath(SERVICES, metadata)}/status`
  const body = { status: { loadBalancer: { ingress } } }
  yield* wait(
    host.server.send({ method: 'PATCH', path, contentType: 'application/merge-patch+json', body }),
  )
}
