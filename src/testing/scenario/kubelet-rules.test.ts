import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

function lab() {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  return { c, user: typistAt(c) }
}

it('skips a volume until a container mounts it', () => {
  const { c, user } = lab()
  user.run('kubectl create configmap late --from-literal=a=found')
  c.apply(`apiVersion: v1
kind: Pod
metadata: { name: app }
spec:
  containers: [{ name: c, image: "nginx:1.27" }]
  volumes:
    - { name: secret, secret: { secretName: missing } }
    - { name: host, hostPath: { path: /missing, type: Directory } }
    - { name: late, configMap: { name: late } }
`)
  c.until('it runs', () => isReady(c.get<Pod>(PODS, 'default/app')), seconds(20))
  user.run(`echo '{"volumeMounts": [{"name": "late", "mountPath": "/late"}]}' > mounts.json`)
  user.run('kubectl debug app -c debug --image=busybox --custom=mounts.json -- cat /late/a')
  c.advance(seconds(10))
  expect(user.run('kubectl logs app -c debug')).toBe('found')
})

it('logs the Leases that a dead webhook blocks, as do the API server and the leaders', () => {
  const { c, user } = lab()
  c.advance(seconds(15))
  c.apply(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: all }
webhooks:
  - name: all.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: { service: { namespace: default, name: gone } }
    rules: [{ apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [leases] }]
`)
  c.advance(seconds(30))
  const failure = /"Failed to update lease" err=".*failed calling webhook/
  expect(user.run('ssh worker-1 sudo journalctl -u kubelet')).toMatch(failure)
  expect(user.run('kubectl -n kube-system logs kube-scheduler-master-1 -p')).toMatch(failure)
  expect(user.run('kubectl -n kube-system logs kube-apiserver-master-1')).toContain(
    'Failed calling webhook, failing closed all.example.com: failed calling webhook',
  )
})

it("reports a full pod CIDR in host-local's words", () => {
  const { c, user } = lab()
  const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml'
  const edit = 's/^\\(.*\\)- --allocate-node-cidrs.*/&\\n\\1- --node-cidr-mask-size=30/'
  user.run(`ssh master-1 "sudo sed -i '${edit}' ${manifest}"`)
  c.advance(seconds(60))
  c.perform({ type: 'addWorker' })
  c.advance(seconds(60))
  for (const name of ['a', 'b'])
    user.run(`kubectl run ${name} --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'`)
  c.advance(seconds(10))
  expect(user.run('kubectl get events')).toContain(
    'plugin type="bridge" failed (add): failed to allocate for range 0: no IP addresses available in range set: 10.244.2.1-10.244.2.2',
  )
})
