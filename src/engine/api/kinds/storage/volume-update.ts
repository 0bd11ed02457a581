// Upstream's `ValidatePersistentVolumeUpdate`.
import type { PersistentVolumeSpec, Volume, VolumeNodeAffinity } from '../../generated/core-v1'
import { type FieldError, forbidden, invalid, Path } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { FIELD_IMMUTABLE } from '../checks'
import { put } from '../copy-on-write'
import { internalDiff, internalForm } from '../internal-form'
import { SOURCE_CHECKS } from '../pod/volume-sources'

const SPEC = Path.of('spec')

/** Returns the fields of a volume's spec that are volume sources. A valid spec has one. */
export function sourceKeys(spec: PersistentVolumeSpec): (keyof PersistentVolumeSpec)[] {
  return (Object.keys(spec) as (keyof PersistentVolumeSpec)[]).filter(
    (key) => key === 'local' || SOURCE_CHECKS[key as keyof Volume] !== undefined,
  )
}

const sourceOf = (spec: PersistentVolumeSpec): object =>
  Object.fromEntries(sourceKeys(spec).map((key) => [key, spec[key]]))

export function checkVolumeUpdate(
  spec: PersistentVolumeSpec,
  old: PersistentVolumeSpec,
  errors: FieldError[],
): void {
  const mayAddSecret = spec.csi && !old.csi?.controllerExpandSecretRef
  const next = mayAddSecret
    ? { ...spec, csi: put(spec.csi, 'controllerExpandSecretRef', undefined) }
    : spec
  if (!semanticEqual(sourceOf(next), sourceOf(old))) {
    const diff = internalDiff('PersistentVolumeSource', old, next)
    const detail = `spec.persistentvolumesource is immutable after creation\n${diff}`
    errors.push(forbidden(SPEC.child('persistentvolumesource'), detail))
  }
  if (next.volumeMode !== old.volumeMode) {
    errors.push(invalid(Path.of('volumeMode'), next.volumeMode ?? null, FIELD_IMMUTABLE))
  }
  if (old.nodeAffinity && !isSameOrUpgraded(next.nodeAffinity, old.nodeAffinity)) {
    const detail = `${FIELD_IMMUTABLE}, except for updating from beta label to GA`
    errors.push(
      invalid(
        Path.of('nodeAffinity'),
        internalForm('VolumeNodeAffinity', next.nodeAffinity),
        detail,
      ),
    )
  }
  if (old.volumeAttributesClassName !== undefined && next.volumeAttributesClassName === undefined) {
    const detail = 'update from non-nil value to nil is forbidden'
    errors.push(forbidden(SPEC.child('volumeAttributesClassName'), detail))
  }
}

const gaLabels: ReadonlyMap<string, string> = new Map([
  ['failure-domain.beta.kubernetes.io/zone', 'topology.kubernetes.io/zone'],
  ['failure-domain.beta.kubernetes.io/region', 'topology.kubernetes.io/region'],
  ['beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type'],
  ['beta.kubernetes.io/arch', 'kubernetes.io/arch'],
  ['beta.kubernetes.io/os', 'kubernetes.io/os'],
])

/** Whether a node affinity is unchanged, except for beta labels that became their GA labels. */
function isSameOrUpgraded(next: VolumeNodeAffinity | undefined, old: VolumeNodeAffinity): boolean {
  const terms = next?.required?.nodeSelectorTerms
  const upgraded = old.required?.nodeSelectorTerms.map((term, i) => ({
    ...term,
    matchExpressions: term.matchExpressions?.map((requirement, j) => {
      const key = terms?.[i]?.matchExpressions?.[j]?.key
      return key && key === gaLabels.get(requirement.key) ? { ...requirement, key } : requirement
    }),
  }))
  return semanticEqual(terms, upgraded)
}
