// Causes that begin elsewhere than their symptom: in a volume, a unit, a name or the pod network.
import { describe, expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

function boot(preset: string) {
  const c = scenario(specFromFlags({ preset }), { freezes: false })
  c.boot()
  void c.cluster.results
  const { run } = typistAt(c)
  return {
    run,
    apply: (manifest: string) => run(`kubectl apply -f - <<'END'\n${manifest}\nEND`),
    line: (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now),
  }
}

const pod = (name: string, container: string, rest = '') =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, labels: { app: ${name} } },
  spec: { containers: [{ name: main, ${container} }], ${rest} } }`

describe('on minikube', () => {
  const { run, apply, line } = boot('minikube')

  it.each([
    ['256', 'Without a unit it counts bytes, so you may mean 256Mi.'],
    ['256m', 'The unit m is a thousandth of a byte, so you may mean 256Mi.'],
    ['100Ki', 'limit of 100Ki. ['],
  ])('keeps naming a memory limit of %s', (limit, text) => {
    const name = `limit-${limit.toLowerCase()}`
    apply(pod(name, `image: nginx, resources: { limits: { memory: "${limit}" } }`))
    for (let round = 0; round < 6; round++) {
      run('sleep 7')
      expect(line(`pod/${name}`)).toMatch(/stuck .*resources\.limits\.memory\]/)
      expect(line(`pod/${name}`)).toContain(text)
    }
    run(`kubectl delete pod ${name}`)
  })

  it.each([
    ['nginx', '/usr/share/nginx/html', '/', 'index.html', 'volumes[0]'],
    ['nginx', '/usr/share/nginx/html/', '/a/b.html', 'a/b.html', 'volumes[0]'],
    [
      'nginx',
      '/usr/share/nginx/html',
      '/healthz',
      'healthz',
      'containers[0].readinessProbe.httpGet.path',
    ],
    ['httpd', '/usr/local/apache2/htdocs', '/index.html', 'index.html', 'volumes[0]'],
  ])("finds that %s's volume at %s lacks the page %s", (image, mountPath, path, file, field) => {
    const mount = `volumeMounts: [{ name: site, mountPath: ${mountPath} }]`
    const probe = `readinessProbe: { httpGet: { path: ${path}, port: 80 } }`
    apply(pod('web', `image: ${image}, ${mount}, ${probe}`, 'volumes: [{ name: site }]'))
    run('sleep 40')
    expect(line('pod/web')).toContain(`has no ${file}. [pod/web spec.${field}]`)
    run('kubectl delete pod web')
  })

  it('says which files a ConfigMap gives instead of the missing one', () => {
    run('kubectl create configmap tuning --from-literal=settings=x')
    const mount = 'volumeMounts: [{ name: v, mountPath: /tuning }]'
    const volumes = 'volumes: [{ name: v, configMap: { name: tuning } }]'
    apply(pod('cache', `image: redis:7, args: [/tuning/cache.conf], ${mount}`, volumes))
    apply(pod('reader', `image: busybox, args: [cat, /tuning/app.ini], ${mount}`, volumes))
    run('sleep 60')
    for (const id of ['pod/cache', 'pod/reader'])
      expect(line(id)).toMatch(/stuck .*ConfigMap tuning gives \/tuning only settings/)
    run('kubectl delete pod cache reader')
  })

  it.each([
    ['"--apendonly", "yes"', /rejects the setting “apendonly .*Bad directive/],
    ['"--maxmemory:", "3mb"', /Write maxmemory without the colon/],
  ])('quotes the setting that Redis rejects in %s', (args, text) => {
    apply(pod('cache', `image: redis:7, args: [${args}]`))
    run('sleep 30')
    expect(line('pod/cache')).toMatch(text)
    run('kubectl delete pod cache')
  })

  it('remarks that a subdomain without a Service gives no DNS name', () => {
    run('kubectl create service clusterip peers --clusterip=None')
    apply(pod('peers', 'image: nginx', 'hostname: first, subdomain: ledger'))
    run('sleep 20')
    expect(line('pod/peers')).toMatch(/ok .*is ledger.*is called peers.*spec\.subdomain/)
    run('kubectl create service clusterip ledger --clusterip=None')
    expect(line('pod/peers')).toMatch(/ok\n/)
    run('kubectl delete service peers ledger')
  })

  it("names minikube's commands for an address", () => {
    run('kubectl expose pod peers --name=shop --type=LoadBalancer --port=80')
    run('kubectl create ingress shop --rule=/=shop:80; sleep 30')
    expect(line('service/shop')).toContain('Run “minikube tunnel”.')
    expect(line('ingress/shop')).toContain('Run “minikube addons enable ingress”.')
    run('minikube tunnel > /dev/null & sleep 20')
    expect(run('lab result')).toContain('got the external address 127.0.0.1')
  })
})

it("follows pods without a network to flannel's log, and says that once", () => {
  const { run, line } = boot('exam')
  const reset = 'kubeadm reset -f; rm /etc/cni/net.d/*'
  run(`ssh node01 '${reset}'; ${reset}; kubeadm init; cp /etc/kubernetes/admin.conf .kube/config`)
  run('helm install flannel flannel --repo builtin://charts -n kube-system; sleep 150')
  const cause = /stuck .*because flannel doesn't run there.*--pod-network-cidr/
  expect(line('dns')).toMatch(cause)
  run('ssh node01 $(kubeadm token create --print-join-command); sleep 90')
  run('kubectl create deployment web --image=nginx; sleep 20')
  for (const id of ['deployment/web', 'machine/controlplane', 'machine/node01'])
    expect(line(id)).toMatch(cause)
  expect(run('lab result').match(/pod cidr not assigned/g)).toHaveLength(1)

  run('helm uninstall flannel -n kube-system; sleep 60')
  expect(line('deployment/web')).toMatch(/stuck .*subnet\.env/)
  expect(line('deployment/web')).not.toMatch(/[\da-f]{64}/)
})
