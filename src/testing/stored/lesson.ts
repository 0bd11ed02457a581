// A lesson that uses every kind of input. The files in `testdata` are recordings of it, so extend
// it only together with a new format, and keep `outcomeFacts` and `historyFacts` true for the old
// recordings.
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { SimulatedUser } from './user'

const manifests = `apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Service
metadata: {name: web-https, namespace: shop}
spec:
  type: NodePort
  selector: {app: web}
  ports: [{port: 80}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: texts, namespace: shop, labels: {draft: "yes"}}
data: {greeting: "Grüße, 世界"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: unwanted, namespace: shop}
---
apiVersion: v1
kind: Pod
metadata: {name: pinned, namespace: shop}
spec:
  nodeName: master-2
  containers: [{name: app, image: "my-app:1.0"}]
`

const pods = '/api/v1/namespaces/shop/pods'
const service = '/api/v1/namespaces/shop/services/web-https'

export async function runLesson(user: SimulatedUser): Promise<void> {
  await user.command({ type: 'describeImage', image: 'my-app:1.0', ports: [8080] })
  await user.type('kubectl cordon worker-2; kubectl label node worker-1 disk=ssd\r')
  await user.type('kubectl taint node worker-1 class=a:PreferNoSchedule\r')
  await user.apply(manifests)
  await user.wait('15s')
  await user.type('kubectl -n shop set image deploy/web nginx=nginx:1.28\r')
  await user.type('kubectl -n shop rollout status deploy/web\r')
  await user.wait('30s')
  await typeGeneratedNames(user)
  await editExportedObjects(user)
  await user.type('kubectl -n shop label cm texts draft-; kubectl -n shop delete cm unwanted\r')
  await user.type('kubectl -n kube-system scale deploy/coredns --replicas=1\r')
  await user.type('kubectl label namespace typo a=b\r')
  await user.type('mkdir -p work; echo "für später" > work/notes.txt\r')
  await user.type('kubectl get pods -w\r')
  await user.command({ type: 'addWorker', cpu: '2' }, { type: 'advance', by: '10s' })
  await user.type('\x03')
  await user.type('kubectl label node worker-4 new=yes\r')
  await user.type('ssh worker-4 sudo systemctl stop kubelet\r')
  await user.command(
    { type: 'cutLink', from: 'master-1', to: 'master-3' },
    { type: 'powerOff', machine: 'worker-2' },
  )
  await user.wait('70s')
}

async function typeGeneratedNames(user: SimulatedUser): Promise<void> {
  const query = { labelSelector: 'app=web' }
  const { items } = await user.send<{ items: Pod[] }>({ method: 'GET', path: pods, query })
  const [first, second, third] = items.map(({ metadata }) => metadata.name)
  await user.type(`kubectl -n shop label pod ${first} marked=first\r`)
  await user.type(`kubectl -n shop exec ${first} -- sh -c 'echo changed > /tmp/note'\r`)
  await user.command({ type: 'crashContainer', pod: `shop/${second}` })
  await user.type('ssh master-1\r')
  const kubectl = 'sudo kubectl --kubeconfig /etc/kubernetes/admin.conf'
  await user.type(`${kubectl} -n shop label pod `)
  for (const key of `${second} marked=second`) await user.type(key)
  await user.type('\r')
  await user.type('exit\r')
  await user.type(`kubectl -n shop delete pod ${third}\r`)
  await user.wait('15s')
}

/**
 * Edits objects as a user would, so that the recorded inputs contain this cluster's uids,
 * resourceVersions and addresses.
 */
async function editExportedObjects(user: SimulatedUser): Promise<void> {
  await user.type('kubectl -n shop edit service web-https\r')
  await user.saveEdit((text) => text.replace('sessionAffinity: None', 'sessionAffinity: ClientIP'))

  const live = await user.send<Service>({ method: 'GET', path: service })
  const metadata = { ...live.metadata, labels: { edited: 'inspector' } }
  await user.send({ method: 'PUT', path: service, body: { ...live, metadata } })

  const query = { labelSelector: 'marked=first' }
  const [pod] = (await user.send<{ items: Pod[] }>({ method: 'GET', path: pods, query })).items as [
    Pod,
  ]
  const exported = await user.output(`kubectl -n shop get pod ${pod.metadata.name} -o yaml`)
  const text = exported.replace('marked: first', 'marked: first\n    replaced: "yes"')
  await user.command({ type: 'writeFile', path: 'pod.yaml', text })
  await user.type('kubectl replace -f pod.yaml\r')
}

const get = (what: string, path: string) => `kubectl -n shop get ${what} -o jsonpath='{${path}}'`
const count = (what: string) => `kubectl -n shop get ${what} -o name | wc -l`

/**
 * Command lines and their expected output after the lesson. They hold even if the run is restored
 * without its history.
 */
export const outcomeFacts: { readonly [line: string]: string } = {
  [get('deploy web', '.spec.template.spec.containers[0].image')]: 'nginx:1.28',
  [get('deploy web', '.status.readyReplicas')]: '3',
  [get('svc web-https', '.spec.sessionAffinity')]: 'ClientIP',
  [get('svc web-https', '.metadata.labels.edited')]: 'inspector',
  [get('cm texts', '.data.greeting')]: 'Grüße, 世界',
  [count('cm -l draft')]: '0',
  [count('cm --field-selector metadata.name=unwanted')]: '0',
  [get('pod pinned', '.spec.nodeName')]: 'master-2',
  [get('pod pinned', '.status.phase')]: 'Running',
  [count('pods -l marked=first,replaced=yes')]: '1',
  [count('pods -l marked=second')]: '1',
  [get('node worker-1', '.metadata.labels.disk')]: 'ssd',
  [get('node worker-1', '.spec.taints[*].key')]: 'class',
  [get('node worker-2', '.spec.unschedulable')]: 'true',
  [get('node worker-4', '.metadata.labels.new')]: 'yes',
  [get('node worker-4', '.status.capacity.cpu')]: '2',
  'kubectl -n kube-system get deploy coredns -o jsonpath={.spec.replicas}': '1',
  'ssh worker-4 systemctl is-active kubelet': 'inactive',
  'cat work/notes.txt': 'für später',
}

/** Command lines and their expected output that hold only if the lesson's history is replayed. */
export const historyFacts: { readonly [line: string]: string } = {
  'kubectl -n shop rollout history deploy/web | grep -c "^[0-9]"': '2',
  'kubectl -n shop exec $(kubectl -n shop get pods -l marked=first -o name) -- cat /tmp/note':
    'changed',
  [get('pods -l marked=second', '.items[0].status.containerStatuses[0].restartCount')]: '1',
  'kubectl get nodes | grep -c "worker.*NotReady"': '2',
}
