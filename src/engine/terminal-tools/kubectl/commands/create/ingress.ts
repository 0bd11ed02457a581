// `kubectl create ingress`. Mirrors `CreateIngressOptions.createIngress` in k8s.io/kubectl.

import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { createSubcommand, metadataOf } from './subcommand'

/** Matches a `--rule` value such as `foo.com/bar=service:8080,tls=secret`. */
const ruleFormat = /^([\w*\-.]*)\/([^=]*)=([\w-]+):([\w-]+)(?:,tls(?:=([\w-]*))?)?$/

interface Rule {
  readonly host: string
  readonly path: object
  /**
   * The name of the rule's TLS secret. Undefined if the rule has no `tls`, and `''` for `tls`
   * without a secret name.
   */
  readonly secret?: string
}

export const createIngress = createSubcommand('create ingress', {
  resource: 'ingresses',
  errorPrefix: 'failed to create ingress: ',
  build(call, name) {
    const { flags } = call
    const ingressClassName = flags.text('class')
    const backend = flags.text('default-backend')
    const ruleArgs = flags.list('rule')
    if (!backend && ruleArgs.length === 0) {
      throw new CliFailure(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      )
    }
    const rules = ruleArgs.map(parseRule)
    const annotations = parseAnnotations(call)
    if (backend && backend.split(':').length !== 2) {
      throw new CliFailure('default-backend should be in format servicename:serviceport')
    }
    const [service = '', port = ''] = backend.split(':')
    const tls = tlsOf(rules)
    return {
      kind: 'Ingress',
      apiVersion: 'networking.k8s.io/v1',
      metadata: { ...metadataOf(call, name), ...annotations },
      spec: {
        ...(ingressClassName ? { ingressClassName } : {}),
        ...(backend ? { defaultBackend: backendOf(service, port) } : {}),
        ...(tls.length > 0 ? { tls } : {}),
        ...(rules.length > 0 ? { rules: groupRulesByHost(rules) } : {}),
      },
      status: { loadBalancer: {} },
    }
  },
})

function parseAnnotations({ flags }: Call): object {
  const pairs = flags.list('annotation').map((arg) => {
    const index = arg.indexOf('=')
    if (index >= 0) return [arg.slice(0, index), arg.slice(index + 1)]
    throw new CliFailure(`annotation ${arg} is invalid and should be in format key=[value]`)
  })
  return pairs.length > 0 ? { annotations: Object.fromEntries(pairs) } : {}
}

function parseRule(text: string): Rule {
  const [, host = '', path = '', service = '', port = '', secret] = ruleFormat.exec(text) ?? []
  if (service === '') {
    throw new CliFailure(
      `rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
    )
  }
  const isPrefix = path.endsWith('*')
  const http = {
    path: `/${isPrefix ? path.slice(0, -1) : path}`,
    pathType: isPrefix ? 'Prefix' : 'Exact',
    backend: backendOf(service, port),
  }
  return { host, path: http, ...(text.includes(',') ? { secret: secret ?? '' } : {}) }
}

const backendOf = (name: string, port: string) => ({
  service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
})

function groupRulesByHost(rules: readonly Rule[]): readonly object[] {
  const hosts = [...new Set(rules.map(({ host }) => host))]
  return hosts.map((host) => ({
    ...(host ? { host } : {}),
    http: { paths: rules.filter((rule) => rule.host === host).map(({ path }) => path) },
  }))
}

/**
 * Builds `spec.tls`, grouping hosts by secret. Each host appears once, with the secret of its first
 * TLS rule.
 */
function tlsOf(rules: readonly Rule[]): readonly object[] {
  const bySecret = new Map<string, string[]>()
  const seen = new Set<string>()
  for (const { host, secret } of rules) {
    if (secret === undefined || seen.has(host)) continue
    seen.add(host)
    bySecret.set(secret, [...(bySecret.get(secret) ?? []), ...(host ? [host] : [])])
  }
  return [...bySecret].flatMap(([secretName, hosts]) =>
    hosts.length > 0 || secretName
      ? [{ ...(hosts.length > 0 ? { hosts } : {}), ...(secretName ? { secretName } : {}) }]
      : [],
  )
}
