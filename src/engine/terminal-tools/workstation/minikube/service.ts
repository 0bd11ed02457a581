// `minikube service`: the URLs of Services' node ports.

import type { Service } from '../../../api/generated/core-v1'
import { keyOf, resourcePath } from '../../../api/object'
import { SERVICES } from '../../../api/resources'
import { type Task, wait } from '../../../sim/task'
import { keepRunning } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'
import type { KubectlList } from '../../kubectl/client'
import { bodyOf } from '../../kubectl/failure'
import { isMinikube, type MinikubeCall } from './host'
import { selectNode } from './nodes'
import { formatTable } from './table'
import { Forwards, loopback, targetsOf } from './tunnel'

/** The start of Linux's range of ephemeral ports. */
const firstLocalPort = 32_768

export function* service(call: MinikubeCall): Task<number> {
  const { host, process, flags } = call
  const names = flags.operands
  const isList = names[0] === 'list'
  if (names.length === 0 && !flags.is('all')) {
    throw new CliFailure('Name a Service, or run "minikube service list".')
  }
  const namespace = flags.get('namespace') ?? (isList ? undefined : 'default')
  const request = { method: 'GET', path: resourcePath(SERVICES, { namespace }) } as const
  const { items } = bodyOf(yield* wait(host.server.send<KubectlList<Service>>(request)))
  const origin = `${flags.is('https') ? 'https' : 'http'}://${selectNode(host).ip}`
  if (isList) {
    yield* process.print(serviceTable(items, origin))
    return 0
  }
  const services = flags.is('all') ? items : names.map((name) => find(items, name, namespace))
  const urls = services.flatMap((service) => nodePortsOf(service, origin).map(({ url }) => url))
  if (urls.length === 0) return yield* forward(call, services[0])
  if (flags.is('url')) {
    yield* process.print(`${urls.join('\n')}\n`)
    return 0
  }
  const first = services.find((one) => nodePortsOf(one, origin).length > 0) as Service
  yield* process.print(serviceTable(services, origin))
  yield* process.print(`* Opening service ${keyOf(first)} in default browser...\n`)
  return yield* host.openPage(process, urls[0] as string)
}

/** Forwards local ports to a Service without node ports, until the process is killed. */
function* forward(
  { host, process, flags }: MinikubeCall,
  service: Service | undefined,
): Task<number> {
  const targets = service && isMinikube(host) ? targetsOf(service) : []
  if (!service || targets.length === 0) throw noNodePort(service)
  const forwards = new Forwards(host, process)
  const urls = targets.map((target) => {
    let port = firstLocalPort
    while (!forwards.add(port, target)) port++
    return `${flags.is('https') ? 'https' : 'http'}://${loopback}:${port}`
  })
  yield* process.reportError(
    `service ${keyOf(service)} has no node port, so its URL works only while this command runs.`,
  )
  yield* process.print(`${urls.join('\n')}\n`)
  if (!flags.is('url')) yield* host.openPage(process, urls[0] as string)
  return keepRunning
}

function find(services: readonly Service[], name: string, namespace?: string): Service {
  const found = services.find(({ metadata }) => metadata.name === name)
  if (found) return found
  throw new CliFailure(
    `Service '${name}' was not found in '${namespace}' namespace. Choose another with -n, or run "minikube service list".`,
  )
}

function noNodePort(service: Service | undefined): CliFailure {
  if (!service) return new CliFailure('The namespace has no Services.')
  return new CliFailure(
    `service ${keyOf(service)} has no node port. Change its type to NodePort, or use "kubectl port-forward".`,
  )
}

const nodePortsOf = ({ spec }: Service, origin: string) =>
  (spec?.ports ?? [])
    .filter(({ nodePort }) => nodePort)
    .map(({ name, port, nodePort }) => ({
      port: name ? `${name}/${port}` : `${port}`,
      url: `${origin}:${nodePort}`,
    }))

function serviceTable(services: readonly Service[], origin: string): string {
  const rows = services.flatMap((service) => {
    const { namespace = '', name = '' } = service.metadata
    const ports = nodePortsOf(service, origin)
    if (ports.length === 0) return [[namespace, name, 'No node port', '']]
    return ports.map(({ port, url }) => [namespace, name, port, url])
  })
  return formatTable([['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows])
}
