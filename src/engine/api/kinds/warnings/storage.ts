// Warnings for the storage kinds, such as upstream's `GetWarningsForPersistentVolume`.
import type { PersistentVolume, PersistentVolumeClaim } from '../../generated/core-v1'
import type { CSIDriver, CSIStorageCapacity, StorageClass } from '../../generated/storage-v1'
import { Path } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { defineWarnings, type KindWarnings, warnOnEveryWrite } from './kind-warnings'
import { warnOfNodeLabel, warnOfNodeSelector, warnOfNodeTerm } from './node-labels'
import { warnOfClaimSpec } from './quantities'

const SPEC = Path.of('spec')
const ANNOTATIONS = Path.of('metadata', 'annotations')
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'
const MOUNT_OPTIONS_ANNOTATION = 'volume.beta.kubernetes.io/mount-options'
const useClassField = 'deprecated since v1.8; use "storageClassName" attribute instead'

const DEPRECATED: readonly (readonly [field: string, path: string, message: string])[] = [
  ['cephfs', 'cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['photonPersistentDisk', 'photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['scaleIO', 'scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['storageos', 'storageOS', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['rbd', 'rbd', 'deprecated in v1.28, non-functional in v1.31+'],
]

const volumes = warnOnEveryWrite<PersistentVolume>(({ metadata, spec }, warnings) => {
  const { annotations } = metadata
  if (annotations?.[CLASS_ANNOTATION] !== undefined) {
    warnings.push(`${ANNOTATIONS.key(CLASS_ANNOTATION)}: ${useClassField}`)
  }
  if (annotations?.[MOUNT_OPTIONS_ANNOTATION] !== undefined) {
    const advice = 'deprecated since v1.31; use "mountOptions" attribute instead'
    warnings.push(`${ANNOTATIONS.key(MOUNT_OPTIONS_ANNOTATION)}: ${advice}`)
  }
  if (spec?.persistentVolumeReclaimPolicy === 'Recycle') {
    const notice = 'The Recycle reclaim policy is deprecated.'
    const advice = 'Instead, the recommended approach is to use dynamic provisioning.'
    warnings.push(`spec.persistentVolumeReclaimPolicy: ${notice} ${advice}`)
  }
  const terms = SPEC.child('nodeAffinity', 'required', 'nodeSelectorTerms')
  spec?.nodeAffinity?.required?.nodeSelectorTerms.forEach((term, i) => {
    warnOfNodeTerm(term, terms.index(i), warnings)
  })
  for (const [field, name, message] of DEPRECATED) {
    if (Object.hasOwn(spec ?? {}, field)) warnings.push(`${SPEC.child(name)}: ${message}`)
  }
})

const claims = warnOnEveryWrite<PersistentVolumeClaim>(({ metadata, spec }, warnings) => {
  if (metadata.annotations?.[CLASS_ANNOTATION] !== undefined) {
    warnings.push(`${ANNOTATIONS.key(CLASS_ANNOTATION)}: ${useClassField}`)
  }
  warnOfClaimSpec(spec, SPEC, warnings)
})

const storageClasses = warnOnEveryWrite<StorageClass>(({ allowedTopologies }, warnings) => {
  allowedTopologies?.forEach(({ matchLabelExpressions }, i) => {
    matchLabelExpressions?.forEach(({ key }, j) => {
      const at = Path.of('allowedTopologies').index(i).child('matchLabelExpressions').index(j)
      warnOfNodeLabel(key, at.child('key'), warnings)
    })
  })
})

const capacities = warnOnEveryWrite<CSIStorageCapacity>(({ nodeTopology }, warnings) => {
  warnOfNodeSelector(nodeTopology, Path.of('nodeTopology'), warnings)
})

function warnOfTokens({ spec }: CSIDriver, warnings: string[]): void {
  if (!spec.tokenRequests?.length || spec.serviceAccountTokenInSecrets !== undefined) return
  const advice =
    'if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes'
  warnings.push(`spec.serviceAccountTokenInSecrets is unset; ${advice}`)
}

const drivers = defineWarnings<CSIDriver>({
  create: warnOfTokens,
  update(next, old, warnings) {
    if (semanticEqual(next.spec.tokenRequests, old.spec.tokenRequests)) return
    warnOfTokens(next, warnings)
  },
})

export const STORAGE_WARNINGS: { readonly [resource: string]: KindWarnings } = {
  '/persistentvolumes': volumes,
  '/persistentvolumeclaims': claims,
  'storage.k8s.io/storageclasses': storageClasses,
  'storage.k8s.io/csistoragecapacities': capacities,
  'storage.k8s.io/csidrivers': drivers,
}
