import { parseJson } from '../../../../std/json'
import type { Pod, Toleration } from '../../../generated/core-v1'
import { type FieldError, fieldErrorText, Path } from '../../../machinery/field'
import { semanticEqual } from '../../../machinery/semantic-equal'
import { unknownErrorStatus } from '../../../machinery/status'
import { NAMESPACES, PODS } from '../../../resources'
import { ConfigError, decodeConfig } from '../../../schema/config-file'
import { decodeValue } from '../../../schema/decode-value'
import { typeOf } from '../../../schema/schema'
import { qosClass } from '../../pod/qos'
import { validateTolerations } from '../../pod/validate-affinity'
import { isCreateOf, isUpdateOf } from '../attributes'
import { type AdmissionContext, reject } from '../context'
import { type AdmissionPlugin, allowed, mutated, notReusable } from '../plugin'

type Tolerations = readonly Toleration[]
type Configuration = { readonly default?: Tolerations; readonly whitelist?: Tolerations }

const items = typeOf('io.k8s.api.core.v1.Toleration')
const listType = { kind: 'list', goName: '[]v1.Toleration', items } as const
const memoryPressure: Toleration = {
  key: 'node.kubernetes.io/memory-pressure',
  operator: 'Exists',
  effect: 'NoSchedule',
}

/**
 * Adds a namespace's default tolerations to its pods, and checks them against its whitelist
 * (`plugin/pkg/admission/podtolerationrestriction`). `text` configures both for other namespaces.
 */
export function podTolerationRestriction(text: string): AdmissionPlugin {
  const cluster = text ? loadConfiguration(text) : {}
  return {
    name: 'PodTolerationRestriction',
    templateReuse: { dependency: () => notReusable },
    handles: (target) => isCreateOf(target, PODS) || isUpdateOf(target, PODS),
    mutate({ object, oldObject, namespace }, context) {
      const pod = object as Pod
      const defaults = oldObject ? [] : readAnnotation(context, namespace, 'defaultTolerations')
      if (typeof defaults === 'string') return reject(unknownErrorStatus(defaults))
      const added = [...(defaults ?? cluster.default ?? [])]
      if (qosClass(pod.spec) !== 'BestEffort') added.push(memoryPressure)
      if (added.length === 0) return undefined
      const tolerations = withoutRedundant([...(pod.spec.tolerations ?? []), ...added])
      if (semanticEqual(tolerations, pod.spec.tolerations)) return allowed
      return mutated({ ...pod, spec: { ...pod.spec, tolerations } } as Pod)
    },
    validate({ object, namespace }, context) {
      const own = readAnnotation(context, namespace, 'tolerationsWhitelist')
      if (typeof own === 'string') return reject(unknownErrorStatus(own))
      const whitelist = own ?? cluster.whitelist ?? []
      const { tolerations = [] } = (object as Pod).spec
      const isListed = (toleration: Toleration) =>
        whitelist.some((entry) => covers(entry, toleration))
      if (whitelist.length === 0 || tolerations.every(isListed)) return allowed
      const message = `pod tolerations (possibly merged with namespace default tolerations) conflict with its ${own ? 'namespace' : 'cluster'} whitelist`
      return reject(unknownErrorStatus(message))
    },
  }
}

function loadConfiguration(text: string): Configuration {
  const configuration = decodeConfig<Configuration>(text, {
    kind: 'Configuration',
    apiVersions: ['podtolerationrestriction.admission.k8s.io/v1alpha1'],
    fields: { default: listType, whitelist: listType },
    onUnknownFields: () => {},
  })
  const errors: FieldError[] = []
  for (const name of ['default', 'whitelist'] as const) {
    validateTolerations(
      configuration[name] ?? [],
      Path.of('podtolerationrestriction', name),
      errors,
    )
  }
  if (errors.length === 0) return configuration
  throw new ConfigError(`invalid config: [${errors.map(fieldErrorText).join(' ')}]`)
}

/** Returns a namespace's tolerations, or Go's decoding error. Undefined without the annotation. */
function readAnnotation(context: AdmissionContext, namespace: string, name: string) {
  const annotations = context.get(NAMESPACES, '', namespace)?.metadata.annotations
  const text = annotations?.[`scheduler.alpha.kubernetes.io/${name}`]
  if (text === undefined) return undefined
  const parsed = parseJson(text || '[]')
  if (!parsed.ok) return parsed.error
  const { value = [], error } = decodeValue(listType, parsed.value ?? [])
  return error ?? (value as Tolerations)
}

/** Drops each toleration that another one covers: upstream's `MergeTolerations`. */
function withoutRedundant(all: Tolerations): Tolerations {
  return all.filter(
    (toleration, index) =>
      !all.some(
        (other, otherIndex) =>
          covers(other, toleration) && (otherIndex < index || !covers(toleration, other)),
      ),
  )
}

/** Whether `wide` tolerates every taint that `narrow` does, for at least as long. */
function covers(wide: Toleration, narrow: Toleration): boolean {
  if (semanticEqual(wide, narrow)) return true
  if (wide.effect && wide.effect !== narrow.effect) return false
  if ((narrow.tolerationSeconds ?? Infinity) > (wide.tolerationSeconds ?? Infinity)) return false
  if (wide.operator === 'Exists') return !wide.key || wide.key === narrow.key
  return narrow.operator === 'Equal' && wide.key === narrow.key && wide.value === narrow.value
}
