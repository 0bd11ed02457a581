import { describe, expect, it } from 'vitest'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { appStateOf } from '../../../testing/fixtures/fix-all'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { findObstacles } from '../../import-export/remedies/find-obstacles'
import { seconds } from '../../sim/time'

const app = (spec = 'accessModes: [ReadWriteOnce]') => `kubectl apply -f - <<E
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {resources: {requests: {storage: 1Gi}}, ${spec}}
---
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  securityContext: {runAsUser: 1000}
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: busybox, args: [sleep, 1d], volumeMounts: [{name: v, mountPath: /v}]}]
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
E`

function boot(preset: string) {
  const lab = scenario(specFromFlags({ preset }))
  lab.boot()
  const type = (line: string) => {
    const { stdout, stderr } = workstationAt(lab).type(line)
    return stdout + stderr
  }
  const obstacles = () => findObstacles(appStateOf(lab))
  return { lab, type, obstacles, diagnosis: () => JSON.stringify(lab.cluster.diagnose()) }
}

it.each([
  ['minikube', 'minikube', '/tmp/hostpath-provisioner/default/data'],
  ['kind', 'kind-control-plane', '/var/local-path-provisioner/pvc-*_default_data'],
  ['killercoda', 'node01', '/opt/local-path-provisioner/pvc-*_default_data'],
])('%s keeps a volume on %s until its claim is deleted', (preset, node, path) => {
  const { lab, type, obstacles, diagnosis } = boot(preset)
  type(app())
  for (let second = 0; second < 15; second++) {
    expect(diagnosis()).not.toContain('"state":"stuck"')
    expect(obstacles()).toEqual([])
    lab.advance(seconds(1))
  }
  expect(type(`kubectl exec app -- sh -c 'echo kept > /v/file'`)).toBe('')
  type(`ssh ${node} reboot; sleep 90`)
  expect(type(`kubectl exec app -- cat /v/file; ssh ${node} cat ${path}/file`)).toBe('kept\nkept\n')
  expect(type('kubectl delete pod/app pvc/data; sleep 15; kubectl get pv')).toContain(
    'No resources',
  )
  expect(type(`ssh ${node} ls ${path}`)).toContain('No such file')
})

describe('local-path', () => {
  it('refuses a shared volume', () => {
    const { type, obstacles, diagnosis } = boot('kind')
    type(`${app('accessModes: [ReadWriteMany]')}\nsleep 15`)
    expect(diagnosis()).toContain('NodePath only supports ReadWriteOnce')
    expect(obstacles()[0]?.title).toBe("The local volumes here don't offer ReadWriteMany.")
  })

  it("serves a remedy's class, but only while its pod runs", () => {
    const { type, obstacles, diagnosis } = boot('kind')
    const scale = 'kubectl -n local-path-storage scale deploy --all --replicas'
    type(`${scale} 0\n${app('accessModes: [ReadWriteOnce], storageClassName: gp2')}\nsleep 5`)
    type(`${obstacles()[0]?.remedy?.lines[0]}\nsleep 30`)
    expect(diagnosis()).toContain('which no pod runs')
    expect(type(`${scale} 1; sleep 20; kubectl get pvc`)).toContain('Bound')
  })
})
