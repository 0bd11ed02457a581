// Guesses which Service an app's users open, and which paths their browsers then call.

import type { Deployment } from '../../api/generated/apps-v1'
import type { ConfigMap, Pod, Service, ServicePort } from '../../api/generated/core-v1'
import { serviceSelects } from '../../api/networking/service-selector'
import { toolNames, wordsIn } from '../calls/products'
import { isOtherProtocol } from '../calls/protocol-ports'
import { hasToolName } from './side-tools'

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

export const TOOL_SCORE = -4
/** Low enough that an exposed gRPC Service ranks below a site that isn't exposed. */
export const GRPC_SCORE = -7

/** `grpc-web` and `grpc-gateway` translate for browsers. */
const namesGrpc = (name = ''): boolean => /(^|-)grpc(?!-?(web|gateway|ui))/i.test(name)

export const isGrpcPort = (port: ServicePort | undefined): boolean =>
  [port?.name, port?.appProtocol, `${port?.targetPort}`].some(namesGrpc)

/** What a word in a Service's name adds to its rank. The first group that has one of its words counts. */
const NAME_SCORES: readonly (readonly [ReadonlySet<string>, number])[] = [
  [words('admin debug exporter management metrics monitoring'), TOOL_SCORE],
  [new Set([...toolNames, ...wordsIn('backOffice')]), TOOL_SCORE],
  [words('client front frontend site storefront ui web webapp webui website www'), 2],
  [words('edge gateway nginx proxy'), 1],
  [words('api back backend dashboard express internal report result results stats worker'), -1],
]

/** The ports of servers other than databases and brokers that don't speak HTTP, such as SSH and DNS. */
const OTHER_SERVER_PORTS = [22, 53, 389, 1025, 2049, 2181, 4317, 26379, 29092, 50051]

const isOtherPort = (port: ServicePort['targetPort']): boolean =>
  typeof port === 'number' && (isOtherProtocol(port) || OTHER_SERVER_PORTS.includes(port))

const speaksHttp = ({ name = '', port, targetPort }: ServicePort): boolean =>
  !isOtherPort(port) && !isOtherPort(targetPort) && !/^grpc/.test(name)

/** Returns a Service's TCP port that is most likely to serve HTTP. Undefined if it has none. */
export function webPortOf({ spec }: Pick<Service, 'spec'>): ServicePort | undefined {
  const ports = (spec?.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  const others = ports.filter((port) => !isGrpcPort(port))
  return (
    others.find(({ name, port }) => name === 'http' || port === 80) ??
    others.find(speaksHttp) ??
    ports[0]
  )
}

/** Whether a browser could open a Service, as far as its ports show. */
export function isWebService(service: Service): boolean {
  const port = webPortOf(service)
  return port !== undefined && speaksHttp(port)
}

/** Scores how much a Service's name sounds like an app's front end, and not like a tool or an API. */
export function nameScore(name: string): number {
  if (namesGrpc(name)) return GRPC_SCORE
  if (hasToolName(name)) return TOOL_SCORE
  const parts = name.split(/-|(?=(?:api|backend|client|frontend)\b)/)
  return NAME_SCORES.find(([known]) => parts.some((part) => known.has(part)))?.[1] ?? 0
}

/** The hosts of each version of a Deployment, because every change of a status ranks the Services again. */
const hostsCache = new WeakMap<Deployment, readonly string[]>()

/** Returns the names that Deployments' variables use as hosts. Such Services are behind the main entrance. */
export function namedHosts(deployments: readonly Deployment[]): ReadonlySet<string> {
  const hostsOf = (deployment: Deployment) => {
    const variables =
      deployment.spec?.template.spec?.containers.flatMap(({ env = [] }) => env) ?? []
    const hosts =
      hostsCache.get(deployment) ??
      variables.flatMap(({ value = '' }) => /^(?:\w+:\/\/)?([a-z0-9-]+)/.exec(value)?.[1] ?? [])
    hostsCache.set(deployment, hosts)
    return hosts.filter((host) => host !== deployment.metadata.name)
  }
  return new Set(deployments.flatMap(hostsOf))
}

/** Returns the prefixes of the locations that an nginx configuration passes to another server. */
export function proxiedPaths(config: string): readonly string[] {
  const paths: string[] = []
  const blocks: (string | undefined)[] = []
  let statement = ''
  for (const token of config.replace(/(^|\s)#.*/g, '').split(/([{};])/)) {
    if (token === '{') blocks.push(/^location\s+(?:=\s*|\^~\s*)?(\/[\w./-]*)$/.exec(statement)?.[1])
    else if (token === '}') blocks.pop()
    else if (token !== ';') statement = token.trim()
    else if (/^proxy_pass\s/.test(statement))
      paths.push(...blocks.slice(-1).flatMap((p) => p ?? []))
  }
  return paths
}

interface ConfigTables {
  readonly pods: { all(): readonly Pod[] }
  readonly configMaps: { get(key: string): ConfigMap | undefined }
}

/** Returns the `proxiedPaths` of the ConfigMaps that a Service's pods mount. */
export function proxiedPathsOf(service: Service, tables: ConfigTables): readonly string[] {
  const { namespace } = service.metadata
  const pod = tables.pods.all().find(({ metadata }) => serviceSelects(service, metadata))
  return (pod?.spec?.volumes ?? [])
    .flatMap(({ configMap }) => tables.configMaps.get(`${namespace}/${configMap?.name}`) ?? [])
    .flatMap(({ data = {} }) => Object.values(data).flatMap(proxiedPaths))
}
