// `kubectl cluster-info`. Mirrors `ClusterInfoOptions.Run` in k8s.io/kubectl.
import type { Service } from '../../../../api/generated/core-v1'
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { dump } from './dump'

const systemNamespace = 'kube-system'

export const clusterInfo: Command = {
  ...interfaceOf('cluster-info'),
  commands: [dump],
  *run(call) {
    const { client } = call
    try {
      const services = yield* client.list<Service>(
        yield* client.resource('services'),
        systemNamespace,
        { labelSelector: 'kubernetes.io/cluster-service=true' },
      )
      yield* call.print(`Kubernetes control plane is running at ${client.url}\n`)
      for (const service of services) {
        const { labels, name } = service.metadata
        const displayName = labels?.['kubernetes.io/name'] || name
        yield* call.print(`${displayName} is running at ${serviceUrl(service, client.url)}\n`)
      }
    } finally {
      yield* call.print(
        "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n",
      )
    }
  },
}

/**
 * Returns the URLs of a Service's load balancer if it has one, otherwise the Service's proxy URL on
 * the API server.
 */
function serviceUrl({ metadata, spec, status }: Service, server: string): string {
  const { ports = [] } = spec ?? {}
  const [ingress] = status?.loadBalancer?.ingress ?? []
  if (ingress) {
    return ports.map(({ port }) => `http://${ingress.ip || ingress.hostname}:${port} `).join('')
  }
  const [port] = ports
  const scheme = port && /^https|^443$/.test(port.name ?? String(port.port)) ? 'https:' : ''
  const name = port?.name ? `${metadata.name}:${port.name}` : metadata.name
  return `${server}/api/v1/namespaces/${metadata.namespace}/services/${scheme}${name}/proxy`
}
