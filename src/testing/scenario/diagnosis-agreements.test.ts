// Fields of different objects that must agree.
import { expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario(specFromFlags({ preset: 'minikube' }), { freezes: false })
c.boot()
const { run } = typistAt(c)
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)

it("blames a Secret's name only if several workloads agree on another", () => {
  const env =
    '{"spec":{"containers":[{"name":"a","image":"nginx","envFrom":[{"secretRef":{"name":"login"}}]}]}}'
  const start = (name: string) =>
    run(`kubectl run ${name} --image=nginx --overrides='${env}'; sleep 10`)
  run('kubectl create secret generic logn --from-literal=a=b')
  start('one')
  expect(line('pod/one')).toContain('[pod/one spec.containers[0].envFrom[0].secretRef.name]')
  start('two')
  expect(line('pod/one')).toContain('2 fields agree on login, so the name of Secret logn is')
  expect(line('pod/two')).toContain('[secret/logn metadata.name]')
})

it('blames the containerPort if a probe and a Service name it, and nothing listens there', () => {
  const ports = 'ports: [{ name: http, containerPort: 81 }]'
  const pod = (name: string, probe = '') =>
    c.apply(`{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, labels: { app: ${name} } },
      spec: { containers: [{ name: main, image: nginx, ${ports}, ${probe} }] } }`)
  pod('probed', 'readinessProbe: { httpGet: { port: http } }')
  pod('served')
  run('kubectl expose pod served --port=80 --target-port=http; sleep 40')
  for (const id of ['pod/probed', 'service/served'])
    expect(line(id)).toMatch(/stuck .*ports\[0\]\.containerPort\]/)
})

it("blames a mount that is one letter away from a missing file's directory", () => {
  c.apply(`{ apiVersion: v1, kind: Pod, metadata: { name: copy }, spec: { volumes: [{ name: d }],
    containers: [{ name: main, image: busybox, command: [cp, /etc/hostname, /out/name],
      volumeMounts: [{ name: d, mountPath: /outt }] }] } }`)
  run('sleep 40')
  expect(line('pod/copy')).toMatch(/stuck .*mounted at \/outt, and not at \/out\..*mountPath\]/)
})

it('says that two autoscalers control the same pods', () => {
  run('kubectl create deployment twice --image=nginx')
  run('for name in a b; do kubectl autoscale deploy twice --name=$name --max=2; done; sleep 40')
  expect(line('horizontalpodautoscaler/a')).toMatch(/stuck .*another autoscaler controls/)
})

it("accepts a Service's targetPort in an Ingress, as ingress-nginx does", () => {
  run('minikube addons enable ingress; kubectl create deployment shop --image=nginx; sleep 60')
  run('kubectl expose deployment shop --port=8000 --target-port=80')
  run('kubectl create ingress shop --rule=shop.test/=shop:80')
  run('kubectl create ingress wrong --rule=wrong.test/=shop:81; sleep 30')
  expect(run("curl -s -H 'Host: shop.test' http://$(minikube ip)/")).toContain('Welcome to nginx')
  expect(line('ingress/shop')).toMatch(/ ok .*other controllers need the Service's port, 8000/)
  expect(line('ingress/wrong')).toMatch(/ stuck .*has no port 81/)
})

it('notices an Ingress that has lost its class, and kept its address', () => {
  run(
    `kubectl -n ingress-nginx get deploy ingress-nginx-controller -o yaml | grep -v without-class | kubectl replace -f -; sleep 90`,
  )
  run(`kubectl patch ingress shop -p '{"spec":{"ingressClassName":null}}'; sleep 30`)
  expect(run("curl -s -H 'Host: shop.test' http://$(minikube ip)/")).toContain('404')
  expect(line('ingress/shop')).toMatch(/ stuck .*only a new Ingress gets the default class/)
})
