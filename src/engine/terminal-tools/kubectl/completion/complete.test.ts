import { expect, test } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'

const lab = scenario({ workers: 1 })
lab.boot()
const { type } = workstationAt(lab)

test.each([
  ['ge', 'get\tDisplay one or many resources\n:4\n'],
  ['get no', 'nodes\n:4\n'],
  ['get nodes work', 'worker-1\n:4\n'],
  ['get node/m', 'node/master-1\nnode/master-2\nnode/master-3\n:4\n'],
  ['get pods -n kube-s', 'kube-system\n:4\n'],
  ['get pods --namespace=kube-s', 'kube-system\n:4\n'],
  ['get pods -o js', 'json\njsonpath\njsonpath-as-json\njsonpath-file\n:4\n'],
  ['logs -n kube-system etcd-master-1 -c ""', 'etcd\n:4\n'],
  ['config use-context k', 'kubernetes-admin@kubernetes\n:4\n'],
  ['apply -f web', ':0\n'],
])('completes "%s"', (args, stdout) => {
  expect(type(`kubectl __complete ${args}`)).toMatchObject({ stdout, exitCode: 0 })
})
