import { expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'

it('v0.5 works with the image name, the port and the role of its own manifest', () => {
  const lab = scenario({ masters: 1, workers: 1 })
  lab.boot()
  const { type } = workstationAt(lab)
  const edits =
    's/registry.k8s.io/k8s.gcr.io/; s/:v0[0-9.]*/:v0.5.0/; s/10250/443/; s,nodes/metrics,nodes/stats,'
  type(`minikube addons enable metrics-server
kubectl -n kube-system get deploy/metrics-server clusterrole/system:metrics-server -o yaml | sed '${edits}' | kubectl replace --force -f -`)
  const { stdout } = type('sleep 90; kubectl -n kube-system get deploy -o wide; kubectl top nodes')
  expect(stdout).toMatch(/k8s\.gcr\.io.*v0\.5\.0.*worker-1 +\d+m/s)
})
