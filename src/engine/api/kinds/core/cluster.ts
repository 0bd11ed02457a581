import type { Lease } from '../../generated/coordination-v1'
import type { Namespace, Node, ReplicationController, Taint } from '../../generated/core-v1'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  Path,
  required,
} from '../../machinery/field'
import { isQualifiedName, isValidLabelValue } from '../../machinery/names'
import { checkCIDR, checkQualifiedName, nameIsDNSLabel, reportInvalid } from '../checks'
import { put } from '../copy-on-write'
import { checkKubeFinalizer } from '../metadata'
import { podTemplateDefaults } from '../pod/defaults'
import { requireRestartAlways, validateTemplate } from '../pod/template'
import { checkTaintEffect } from '../pod/validate-affinity'
import { checkResourceQuantity } from '../pod/validate-resources'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')
const STATUS = Path.of('status')
const NAME_LABEL = 'kubernetes.io/metadata.name'
const TAINTS = Path.of('metadata', 'taints')
const POD_SECURITY_MODES = ['enforce', 'audit', 'warn']
const POD_SECURITY_LEVELS = ['privileged', 'baseline', 'restricted']

/** The Namespace strategy (`pkg/registry/core/namespace`), with `ValidateNamespace`. */
export const namespaceStrategy: KindStrategy<Namespace> = strategyOf<Namespace>({
  namespaced: false,
  hasStatus: true,
  nameRule: nameIsDNSLabel,
  defaults(namespace) {
    const { name, labels } = namespace.metadata
    if (!name || labels?.[NAME_LABEL] === name) return namespace
    const metadata = { ...namespace.metadata, labels: { ...labels, [NAME_LABEL]: name } }
    return { ...namespace, metadata }
  },
  prepareForCreate(namespace) {
    const finalizers = namespace.spec?.finalizers ?? []
    return {
      ...namespace,
      spec: {
        finalizers: finalizers.includes('kubernetes') ? finalizers : [...finalizers, 'kubernetes'],
      },
      status: { phase: 'Active' },
    }
  },
  prepareForUpdate: (next, old) => put(next, 'spec', old.spec),
  validate(namespace, errors) {
    const at = SPEC.child('finalizers')
    for (const name of namespace.spec?.finalizers ?? []) {
      reportInvalid(isQualifiedName(name), name, at, errors)
      checkKubeFinalizer(name, at, errors)
    }
    checkPodSecurityLabels(namespace, errors)
  },
  validateUpdate: (namespace, _old, errors) => checkPodSecurityLabels(namespace, errors),
  validateStatusUpdate(namespace, _old, errors) {
    const phase = namespace.status?.phase ?? ''
    const deleting = namespace.metadata.deletionTimestamp !== undefined
    const expected = deleting ? 'Terminating' : 'Active'
    if (phase === expected) return
    const detail = `may only be '${expected}' if \`deletionTimestamp\` is ${deleting ? 'not ' : ''}empty`
    errors.push(invalid(STATUS.child('Phase'), phase, detail))
  },
})

function checkPodSecurityLabels(namespace: Namespace, errors: FieldError[]): void {
  const labels = namespace.metadata.labels
  if (!labels) return
  for (const mode of POD_SECURITY_MODES) {
    const key = `pod-security.kubernetes.io/${mode}`
    const level = labels[key]
    if (level === undefined || POD_SECURITY_LEVELS.includes(level)) continue
    const detail = `must be one of ${POD_SECURITY_LEVELS.join(', ')}`
    errors.push(invalid(Path.of('metadata', 'labels').key(key), level, detail))
  }
}

/**
 * The Node strategy (`pkg/registry/core/node`). `hasStatus` is false so that a create keeps the
 * status that the kubelet registers with; `prepareForUpdate` protects the status afterwards.
 */
export const nodeStrategy: KindStrategy<Node> = strategyOf<Node>({
  namespaced: false,
  hasStatus: false,
  defaults(node) {
    const { spec, status } = node
    let next = node
    if (spec?.podCIDR && spec.podCIDRs?.[0] !== spec.podCIDR) {
      next = put(next, 'spec', { ...spec, podCIDRs: [spec.podCIDR] })
    } else if (spec?.podCIDRs?.[0] && !spec.podCIDR) {
      next = put(next, 'spec', { ...spec, podCIDR: spec.podCIDRs[0] })
    }
    if (!status?.capacity || status.allocatable) return next
    return put(next, 'status', { ...status, allocatable: status.capacity })
  },
  prepareForUpdate: (next, old) => put(next, 'status', old.status),
  prepareForStatusUpdate: (next, old) => put(next, 'spec', old.spec),
  revalidateMetadata: true,
  validate: validateNode,
  validateUpdate(next, old, errors) {
    if (next.spec !== old.spec) validateNode(next, errors, old)
    validateNodeUpdate(next, old, errors)
  },
  validateStatusUpdate: validateNodeUpdate,
})

/** Validates a Node, skipping the parts that it shares with the stored Node `old`. */
function validateNode({ spec, status }: Node, errors: FieldError[], old?: Node): void {
  if (spec?.taints !== old?.spec?.taints) validateTaints(spec?.taints, errors)
  if (status !== old?.status) validateNodeResources(status, errors)
  if (spec?.podCIDRs !== old?.spec?.podCIDRs) validatePodCIDRs(spec?.podCIDRs ?? [], errors)
}

function validatePodCIDRs(cidrs: readonly string[], errors: FieldError[]): void {
  cidrs.forEach((cidr, i) => {
    checkCIDR(cidr, SPEC.child('podCIDRs').index(i), errors)
  })
  const families = new Set(cidrs.map((cidr) => cidr.includes(':')))
  if (cidrs.length > families.size) {
    const detail = 'may specify no more than one CIDR for each IP family'
    errors.push(invalid(SPEC.child('podCIDRs'), cidrs, detail))
  }
}

function validateNodeUpdate(next: Node, old: Node, errors: FieldError[]): void {
  if (next.status !== old.status) {
    validateNodeResources(next.status, errors)
    const seen = new Set<string>()
    next.status?.addresses?.forEach((address, i) => {
      const key = `${address.type}/${address.address}`
      if (seen.has(key)) errors.push(duplicate(STATUS.child('addresses').index(i), address))
      seen.add(key)
    })
  }
  if (next.spec === old.spec) return
  const before = old.spec?.podCIDRs ?? []
  const after = next.spec?.podCIDRs ?? []
  if (
    before.length > 0 &&
    (before.length !== after.length || before.some((c, i) => c !== after[i]))
  ) {
    const detail = 'node updates may not change podCIDR except from "" to valid'
    errors.push(forbidden(SPEC.child('podCIDRs'), detail))
  }
  if (old.spec?.providerID && old.spec.providerID !== next.spec?.providerID) {
    const detail = 'node updates may not change providerID except from "" to valid'
    errors.push(forbidden(SPEC.child('providerID'), detail))
  }
  if (next.spec?.taints !== old.spec?.taints) validateTaints(next.spec?.taints, errors)
}

function validateNodeResources(status: Node['status'], errors: FieldError[]): void {
  for (const field of ['capacity', 'allocatable'] as const) {
    const list = status?.[field]
    for (const name in list) {
      checkResourceQuantity(name, list[name]!, STATUS.child(field, name), errors)
    }
  }
}

function validateTaints(taints: readonly Taint[] | undefined, errors: FieldError[]): void {
  const seen = new Set<string>()
  taints?.forEach((taint, i) => {
    const at = TAINTS.index(i)
    const { value = '' } = taint
    checkQualifiedName(taint.key ?? '', at.child('key'), errors)
    const messages = isValidLabelValue(value)
    if (messages.length > 0) errors.push(invalid(at.child('value'), value, messages.join(';')))
    if (!taint.effect) errors.push(required(at.child('effect')))
    else checkTaintEffect(taint.effect, at.child('effect'), errors)
    const key = `${taint.key}/${taint.effect}`
    if (seen.has(key)) {
      const detail = 'taints must be unique by key and effect pair'
      const badValue = { Key: taint.key, Value: value, Effect: taint.effect, TimeAdded: null }
      errors.push({ ...duplicate(at, badValue), detail })
    }
    seen.add(key)
  })
}

/** The Lease strategy (`pkg/registry/coordination/lease`), with `ValidateLease`. */
export const leaseStrategy: KindStrategy<Lease> = strategyOf<Lease>({
  allowUnconditionalUpdate: false,
  allowCreateOnUpdate: true,
  validate(lease, errors) {
    const { spec } = lease
    if (spec?.leaseDurationSeconds !== undefined && spec.leaseDurationSeconds <= 0) {
      const at = SPEC.child('leaseDurationSeconds')
      errors.push(invalid(at, spec.leaseDurationSeconds, 'must be greater than 0'))
    }
    if (spec?.leaseTransitions !== undefined && spec.leaseTransitions < 0) {
      const detail = 'must be greater than or equal to 0'
      errors.push(invalid(SPEC.child('leaseTransitions'), spec.leaseTransitions, detail))
    }
  },
})

/** The ReplicationController strategy (`pkg/registry/core/replicationcontroller`). */
export const replicationControllerStrategy: KindStrategy<ReplicationController> =
  strategyOf<ReplicationController>({
    hasStatus: true,
    hasGeneration: true,
    defaults: replicationControllerDefaults,
    prepareForCreate: (object) => ({ ...object, status: { replicas: 0 } }),
    validate(object, errors) {
      const { spec } = object
      if (Object.keys(spec?.selector ?? {}).length === 0)
        errors.push(required(SPEC.child('selector')))
      validateReplicaTemplate(object, errors)
    },
  })

function replicationControllerDefaults(object: ReplicationController): ReplicationController {
  const input = object.spec ?? {}
  let spec = input
  const labels = spec.template?.metadata?.labels
  if (spec.template) spec = put(spec, 'template', podTemplateDefaults(spec.template))
  if (spec.replicas === undefined) spec = { ...spec, replicas: 1 }
  if (labels && Object.keys(spec.selector ?? {}).length === 0) spec = { ...spec, selector: labels }
  let next = put(object, 'spec', spec)
  if (labels && Object.keys(object.metadata?.labels ?? {}).length === 0) {
    next = { ...next, metadata: { ...next.metadata, labels } }
  }
  return next
}

function validateReplicaTemplate(object: ReplicationController, errors: FieldError[]): void {
  const { spec } = object
  for (const field of ['minReadySeconds', 'replicas'] as const) {
    const value = spec?.[field]
    if (value === undefined || value >= 0) continue
    errors.push(invalid(SPEC.child(field), value, 'must be greater than or equal to 0'))
  }
  const at = SPEC.child('template')
  if (!spec?.template) {
    errors.push(required(at))
    return
  }
  const labels = spec.template.metadata?.labels
  const selector = Object.entries(spec.selector ?? {})
  if (selector.some(([key, value]) => labels?.[key] !== value)) {
    const detail = '`selector` does not match template `labels`'
    errors.push(invalid(at.child('metadata', 'labels'), labels ?? null, detail))
  }
  validateTemplate(spec.template, at, errors)
  requireRestartAlways(spec.template, 'ReplicationController', at, errors)
}
