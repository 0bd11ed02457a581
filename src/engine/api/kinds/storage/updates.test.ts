import { expect, it } from 'vitest'
import type { PersistentVolumeClaim, PersistentVolumeSpec } from '../../generated/core-v1'
import type { FieldError } from '../../machinery/field'
import { checkClaimUpdate } from './claim-update'
import { checkVolumeUpdate } from './volume-update'

function errorsOf<T>(check: (next: T, old: T, errors: FieldError[]) => void, next: T, old: T) {
  const errors: FieldError[] = []
  check(next, old, errors)
  return errors
}

const claimOf = (phase: string, spec: object): PersistentVolumeClaim => ({
  metadata: { name: 'c' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '4Gi' } }, ...spec },
  status: { phase, capacity: { storage: '2Gi' } },
})
const size = (storage: string) => ({ resources: { requests: { storage } } })

it.each<[string, object, object, string[]]>([
  ['Pending', {}, { volumeName: 'v', storageClassName: 's' }, []],
  ['Pending', { storageClassName: '' }, {}, ['spec']],
  ['Pending', {}, size('5Gi'), ['spec']],
  ['Bound', {}, size('5Gi'), []],
  ['Bound', {}, size('3Gi'), []],
  ['Bound', {}, size('2Gi'), ['spec.resources.requests.storage']],
  ['Bound', {}, { volumeMode: 'Block' }, ['spec', 'volumeMode']],
])('a %s claim changes from %j to %j', (phase, old, next, fields) => {
  const errors = errorsOf(checkClaimUpdate, claimOf(phase, next), claimOf(phase, old))
  expect(errors.map(({ field }) => field)).toEqual(fields)
})

it("prints kube-apiserver's diff of a changed volume source", () => {
  const at = (path: string): PersistentVolumeSpec => ({ hostPath: { path, type: '' } })
  expect(errorsOf(checkVolumeUpdate, at('/y'), at('/x'))[0]?.detail).toBe(
    `spec.persistentvolumesource is immutable after creation
@@ -2,7 +2,7 @@
  "GCEPersistentDisk": null,
  "AWSElasticBlockStore": null,
  "HostPath": {
-  "Path": "/x",
+  "Path": "/y",
   "Type": ""
  },
  "Glusterfs": null,
`,
  )
})

it("lets a volume's node affinity be added, or change from a beta label to its GA label", () => {
  const on = (key: string): PersistentVolumeSpec => ({
    nodeAffinity: {
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'Exists' }] }] },
    },
  })
  expect(errorsOf(checkVolumeUpdate, on('a'), {})).toEqual([])
  expect(errorsOf(checkVolumeUpdate, on('kubernetes.io/os'), on('beta.kubernetes.io/os'))).toEqual(
    [],
  )
  expect(errorsOf(checkVolumeUpdate, on('a'), on('b'))).toMatchObject([{ field: 'nodeAffinity' }])
})
