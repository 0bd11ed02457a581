import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
  IngressClassParametersReference,
  IngressSpec,
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../generated/networking-v1'
import {
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  Path,
  required,
  tooLong,
} from '../../machinery/field'
import {
  isDNS1123Subdomain,
  isValidPortName,
  isWildcardDNS1123Subdomain,
} from '../../machinery/names'
import { formatAddress, isInRange, parseRange } from '../../networking/address-range'
import { ipFamily } from '../../networking/ip-addresses'
import {
  checkCIDR,
  checkDNSSubdomain,
  checkIP,
  checkLabelSelector,
  checkOptionalOneOf,
  checkPort,
  checkPortNumberOrName,
  FIELD_IMMUTABLE,
  nameIsDNSLabel,
  nameIsDNSSubdomain,
  nameIsPathSegment,
  reportInvalid,
} from '../checks'
import { fillUnset, mapField, mapItems, put } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')
const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix']
const BAD_SEQUENCES = ['//', '/./', '/../', '%2f', '%2F']
const BAD_SUFFIXES = ['/..', '/.']
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class'
const PORT_DEFAULTS = { protocol: 'TCP' }
const controllerLengthMax = 250

/** The Ingress strategy (`pkg/registry/networking/ingress`), with `ValidateIngressCreate`. */
export const ingressStrategy: KindStrategy<Ingress> = strategyOf<Ingress>({
  revalidateMetadata: true,
  hasStatus: true,
  hasGeneration: true,
  validate(ingress, errors) {
    validateIngress(ingress.spec ?? {}, errors)
    const annotation = ingress.metadata.annotations?.[CLASS_ANNOTATION]
    const name = ingress.spec?.ingressClassName
    if (annotation === undefined || name === undefined || annotation === name) return
    const detail = 'must match `ingressClassName` when both are specified'
    errors.push(invalid(Path.of('annotations', CLASS_ANNOTATION), annotation, detail))
  },
  validateUpdate: (next, _old, errors) => validateIngress(next.spec ?? {}, errors),
  validateStatusUpdate(next, _old, errors) {
    next.status?.loadBalancer?.ingress?.forEach((item, i) => {
      const at = Path.of('status', 'loadBalancer', 'ingress').index(i)
      if (item.ip) checkIP(item.ip, at.child('ip'), errors)
      if (!item.hostname) return
      checkDNSSubdomain(item.hostname, at.child('hostname'), errors)
      if (ipFamily(item.hostname) === undefined) return
      const detail = 'must be a DNS name, not an IP address'
      errors.push(invalid(at.child('hostname'), item.hostname, detail))
    })
  },
})

function validateIngress(spec: IngressSpec, errors: FieldError[]): void {
  if (!spec.rules?.length && !spec.defaultBackend) {
    const detail = 'either `defaultBackend` or `rules` must be specified'
    errors.push(invalid(SPEC, spec.rules ?? null, detail))
  }
  if (spec.defaultBackend) {
    validateBackend(spec.defaultBackend, SPEC.child('defaultBackend'), errors)
  }
  spec.rules?.forEach((rule, i) => {
    const at = SPEC.child('rules').index(i)
    if (rule.host) checkHost(rule.host, at.child('host'), true, errors)
    if (!rule.http) return
    const paths = at.child('http', 'paths')
    if (!rule.http.paths?.length) errors.push(required(paths))
    rule.http.paths?.forEach((item, j) => {
      validatePath(item, paths.index(j), errors)
    })
  })
  spec.tls?.forEach((tls, i) => {
    const at = SPEC.child('tls').index(i)
    tls.hosts?.forEach((host, j) => {
      checkHost(host, at.child('hosts').index(j), false, errors)
    })
    if (!tls.secretName) return
    reportInvalid(
      nameIsDNSSubdomain(tls.secretName, false),
      tls.secretName,
      at.child('secretName'),
      errors,
    )
  })
  const name = spec.ingressClassName
  if (name === undefined) return
  reportInvalid(nameIsDNSSubdomain(name, false), name, SPEC.child('ingressClassName'), errors)
}

function checkHost(host: string, path: Path, forbidIP: boolean, errors: FieldError[]): void {
  if (forbidIP && ipFamily(host) !== undefined) {
    errors.push(invalid(path, host, 'must be a DNS name, not an IP address'))
  }
  const messages = host.includes('*') ? isWildcardDNS1123Subdomain(host) : isDNS1123Subdomain(host)
  reportInvalid(messages, host, path, errors)
}

function validatePath(item: HTTPIngressPath, path: Path, errors: FieldError[]): void {
  if (item.pathType === undefined) {
    errors.push(required(path.child('pathType'), 'pathType must be specified'))
    return
  }
  const text = item.path ?? ''
  const at = path.child('path')
  if (!PATH_TYPES.includes(item.pathType)) {
    errors.push(notSupported(path.child('pathType'), item.pathType, PATH_TYPES))
  } else if (item.pathType === 'ImplementationSpecific') {
    if (text !== '' && !text.startsWith('/')) {
      errors.push(invalid(at, text, 'must be an absolute path'))
    }
  } else {
    if (!text.startsWith('/')) errors.push(invalid(at, text, 'must be an absolute path'))
    for (const part of BAD_SEQUENCES) {
      if (text.includes(part)) errors.push(invalid(at, text, `must not contain '${part}'`))
    }
    for (const end of BAD_SUFFIXES) {
      if (text.endsWith(end)) errors.push(invalid(at, text, `cannot end with '${end}'`))
    }
  }
  validateBackend(item.backend ?? {}, path.child('backend'), errors)
}

function validateBackend(backend: IngressBackend, path: Path, errors: FieldError[]): void {
  const { resource, service } = backend
  if (resource && service) {
    errors.push(invalid(path, '', 'cannot set both resource and service backends'))
    return
  }
  if (resource) {
    const at = path.child('resource')
    if (typeof resource.apiGroup === 'string') {
      checkDNSSubdomain(resource.apiGroup, at.child('apiGroup'), errors)
    }
    for (const field of ['kind', 'name'] as const) checkSegment(resource[field], at, field, errors)
    return
  }
  if (!service) {
    errors.push(invalid(path, '', 'resource or service backend is required'))
    return
  }
  const at = path.child('service')
  if (!service.name) errors.push(required(at.child('name')))
  else reportInvalid(nameIsDNSLabel(service.name, false), service.name, at.child('name'), errors)
  const { name, number } = service.port ?? {}
  if (name && number) errors.push(invalid(path, '', 'cannot set both port name & port number'))
  else if (name) reportInvalid(isValidPortName(name), name, at.child('port', 'name'), errors)
  else if (number) checkPort(number, at.child('port', 'number'), errors)
  else errors.push(required(path, 'port name or number is required'))
}

function checkSegment(
  value: string | undefined,
  path: Path,
  field: string,
  errors: FieldError[],
): void {
  if (!value) errors.push(required(path.child(field)))
  else reportInvalid(nameIsPathSegment(value, false), value, path.child(field), errors)
}

/** The IngressClass strategy (`pkg/registry/networking/ingressclass`). */
export const ingressClassStrategy: KindStrategy<IngressClass> = strategyOf<IngressClass>({
  revalidateMetadata: true,
  namespaced: false,
  hasGeneration: true,
  defaults: (object) =>
    mapField(object, 'spec', (spec) =>
      mapField(spec, 'parameters', (parameters) => fillUnset(parameters, { scope: 'Cluster' })),
    ),
  validate: validateClass,
  validateUpdate(next, old, errors) {
    if (next.spec?.controller !== old.spec?.controller) {
      const at = SPEC.child('controller')
      errors.push(invalid(at, next.spec?.controller ?? '', FIELD_IMMUTABLE))
    }
    validateClass(next, errors)
  },
})

function validateClass(object: IngressClass, errors: FieldError[]): void {
  const at = SPEC.child('controller')
  const controller = object.spec?.controller
  if (!controller) errors.push(required(at))
  else {
    if (controller.length > controllerLengthMax) errors.push(tooLong(at, controllerLengthMax))
    const slash = controller.indexOf('/')
    if (slash <= 0 || slash === controller.length - 1) {
      const detail = 'must be a domain-prefixed path (such as "acme.io/foo")'
      errors.push(invalid(at, controller, detail))
    } else {
      reportInvalid(
        isDNS1123Subdomain(controller.slice(0, slash)),
        controller.slice(0, slash),
        at,
        errors,
      )
    }
  }
  const parameters = object.spec?.parameters
  if (parameters) validateParameters(parameters, SPEC.child('parameters'), errors)
}

function validateParameters(
  parameters: IngressClassParametersReference,
  path: Path,
  errors: FieldError[],
): void {
  if (parameters.apiGroup !== undefined) {
    checkDNSSubdomain(parameters.apiGroup, path.child('apiGroup'), errors)
  }
  for (const field of ['kind', 'name'] as const)
    checkSegment(parameters[field], path, field, errors)
  const { scope, namespace } = parameters
  const at = path.child('namespace')
  if (scope === undefined) errors.push(required(path.child('scope')))
  else if (scope === 'Namespace') {
    if (namespace === undefined) {
      errors.push(required(at, "`parameters.scope` is set to 'Namespace'"))
    } else reportInvalid(nameIsDNSLabel(namespace, false), namespace, at, errors)
  } else if (scope === 'Cluster') {
    if (namespace !== undefined) {
      errors.push(forbidden(at, "`parameters.scope` is set to 'Cluster'"))
    }
  } else errors.push(notSupported(path.child('scope'), scope, ['Cluster', 'Namespace']))
}

/**
 * The NetworkPolicy strategy (`pkg/registry/networking/networkpolicy`), with
 * `SetDefaults_NetworkPolicy` and `ValidateNetworkPolicy`.
 */
export const networkPolicyStrategy: KindStrategy<NetworkPolicy> = strategyOf<NetworkPolicy>({
  hasGeneration: true,
  defaults(policy) {
    let spec = policy.spec ?? {}
    spec = mapField(spec, 'ingress', (rules) => mapItems(rules, portDefaults))
    spec = mapField(spec, 'egress', (rules) => mapItems(rules, portDefaults))
    if (!spec.policyTypes?.length) {
      const types = spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress']
      spec = put(spec, 'policyTypes', types)
    }
    return put(policy, 'spec', spec)
  },
  validate: validatePolicy,
})

function portDefaults<T extends { readonly ports?: readonly NetworkPolicyPort[] }>(rule: T): T {
  if (!rule.ports) return rule
  const ports = mapItems(rule.ports, (port) => fillUnset(port, PORT_DEFAULTS))
  return ports === rule.ports ? rule : { ...rule, ports }
}

function validatePolicy(policy: NetworkPolicy, errors: FieldError[]): void {
  const { spec } = policy
  checkLabelSelector(spec.podSelector, SPEC.child('podSelector'), errors)
  for (const direction of ['ingress', 'egress'] as const) {
    spec[direction]?.forEach((rule, i) => {
      const at = SPEC.child(direction).index(i)
      rule.ports?.forEach((port, j) => {
        validatePolicyPort(port, at.child('ports').index(j), errors)
      })
      const field = direction === 'ingress' ? 'from' : 'to'
      const peers = (rule as Readonly<Record<string, readonly NetworkPolicyPeer[] | undefined>>)[
        field
      ]
      peers?.forEach((peer, j) => {
        validatePeer(peer, at.child(field).index(j), errors)
      })
    })
  }
  const types = spec.policyTypes ?? []
  const at = SPEC.child('policyTypes')
  if (types.length > 2) {
    errors.push(invalid(at, types, 'may not specify more than two policyTypes'))
    return
  }
  types.forEach((type, i) => {
    if (type === 'Ingress' || type === 'Egress') return
    errors.push(notSupported(at.index(i), type, ['Ingress', 'Egress']))
  })
}

function validatePolicyPort(port: NetworkPolicyPort, path: Path, errors: FieldError[]): void {
  const protocols = ['TCP', 'UDP', 'SCTP']
  checkOptionalOneOf(port.protocol, protocols, path.child('protocol'), errors)
  const end = port.endPort
  const at = path.child('endPort')
  if (port.port === undefined) {
    if (end !== undefined) {
      errors.push(invalid(at, end, 'may not be specified when `port` is not specified'))
    }
    return
  }
  if (end !== undefined && typeof port.port === 'string') {
    errors.push(invalid(at, end, 'may not be specified when `port` is non-numeric'))
  }
  checkPortNumberOrName(port.port, path.child('port'), errors)
  if (end === undefined || typeof port.port === 'string') return
  if (end < port.port) errors.push(invalid(at, end, 'must be greater than or equal to `port`'))
  checkPort(end, at, errors)
}

function validatePeer(peer: NetworkPolicyPeer, path: Path, errors: FieldError[]): void {
  const { podSelector, namespaceSelector, ipBlock } = peer
  checkLabelSelector(podSelector, path.child('podSelector'), errors)
  checkLabelSelector(namespaceSelector, path.child('namespaceSelector'), errors)
  if (ipBlock) validateIPBlock(ipBlock, path.child('ipBlock'), errors)
  if (!podSelector && !namespaceSelector && !ipBlock) {
    errors.push(required(path, 'must specify a peer'))
  } else if (ipBlock && (podSelector || namespaceSelector)) {
    errors.push(forbidden(path, 'may not specify both ipBlock and another peer'))
  }
}

function validateIPBlock(block: IPBlock, path: Path, errors: FieldError[]): void {
  if (!block.cidr) {
    errors.push(required(path.child('cidr')))
    return
  }
  checkCIDR(block.cidr, path.child('cidr'), errors)
  const range = parseRange(block.cidr)
  block.except?.forEach((cidr, i) => {
    const at = path.child('except').index(i)
    checkCIDR(cidr, at, errors)
    const except = parseRange(cidr)
    if (!range || !except) return
    if (!isInRange(range, formatAddress(except.first)) || except.size >= range.size) {
      errors.push(invalid(at, cidr, 'must be a strict subset of `cidr`'))
    }
  })
}
