// `kubectl create service`. Mirrors `ServiceOptions.createService` in k8s.io/kubectl.
import type { ServicePort } from '../../../../api/generated/core-v1'
import {
  isDNS1123Subdomain,
  isValidPortName,
  isValidPortNum,
} from '../../../../api/machinery/names'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { createSubcommand, metadataOf } from './subcommand'

type ServiceType = 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalName'

export const createService: Command = {
  ...interfaceOf('create service'),
  commands: [
    serviceSubcommand('ClusterIP'),
    serviceSubcommand('ExternalName', ['external-name']),
    serviceSubcommand('LoadBalancer'),
    serviceSubcommand('NodePort'),
  ],
}

function serviceSubcommand(type: ServiceType, requiredFlags: readonly string[] = []): Command {
  return createSubcommand(`create service ${type.toLowerCase()}`, {
    resource: 'services',
    errorPrefix: `failed to create ${type} service: `,
    requiredFlags,
    build(call, name) {
      const labels = { app: name }
      const { flags } = call
      const clusterIP = flags.text('clusterip')
      const externalName = flags.text('external-name')
      const ports = flags.list('tcp').map((pair) => parseServicePort(call, pair))
      if (ports.length === 0 && clusterIP !== 'None' && type !== 'ExternalName') {
        throw new CliFailure('at least one tcp port specifier must be provided')
      }
      if (externalName && isDNS1123Subdomain(externalName).length > 0) {
        throw new CliFailure(`invalid service external name ${externalName}`)
      }
      return {
        kind: 'Service',
        apiVersion: 'v1',
        metadata: { ...metadataOf(call, name), labels },
        spec: {
          ...(ports.length > 0 ? { ports } : {}),
          selector: labels,
          ...(clusterIP ? { clusterIP } : {}),
          type,
          ...(externalName ? { externalName } : {}),
        },
        status: { loadBalancer: {} },
      }
    },
  })
}

/** Parses a `--tcp` value, such as `80`, `5678:8080` or `80:http`, into a Service port. */
function parseServicePort({ flags }: Call, pair: string): ServicePort {
  const [first = '', second] = pair.split(':')
  const port = parsePortNumber(first)
  const nodePort = flags.number('node-port')
  return {
    name: pair.replaceAll(':', '-'),
    protocol: 'TCP',
    port,
    targetPort: second === undefined ? port : parseTargetPort(second),
    ...(nodePort > 0 ? { nodePort } : {}),
  }
}

function parsePortNumber(text: string): number {
  if (!/^\d+$/.test(text))
    throw new CliFailure(`strconv.ParseUint: parsing "${text}": invalid syntax`)
  if (Number(text) > 65_535) {
    throw new CliFailure(`strconv.ParseUint: parsing "${text}": value out of range`)
  }
  return Number(text)
}

function parseTargetPort(text: string): number | string {
  const isNumber = /^[-+]?\d+$/.test(text)
  const errors = isNumber ? isValidPortNum(Number(text)) : isValidPortName(text)
  if (errors.length > 0) throw new CliFailure(errors.join(','))
  return isNumber ? Number(text) : text
}
