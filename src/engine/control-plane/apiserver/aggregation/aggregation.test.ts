import { expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { seconds } from '../../../sim/time'
import { parseResourceList } from './discovery'

const base = '/apis/weather.example.com/v1'
const resources = [
  { name: 'forecasts', kind: 'Forecast', namespaced: false, verbs: ['list', 'watch'] },
]
const forecast = { metadata: { name: 'today' }, user: '$http_x_remote_user' }
const list = { kind: 'ForecastList', apiVersion: 'weather.example.com/v1', items: [forecast] }

const server = `
apiVersion: v1
kind: ConfigMap
metadata: { name: weather }
data:
  default.conf: |
    server {
      listen 443 ssl;
      ssl_certificate /tls/tls.crt;
      ssl_certificate_key /tls/tls.key;
      location = ${base} { return 200 '${JSON.stringify({ resources })}'; }
      location = ${base}/forecasts { return 200 '${JSON.stringify(list)}'; }
    }
---
apiVersion: v1
kind: Pod
metadata: { name: weather, labels: { app: weather } }
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      volumeMounts: [{ name: conf, mountPath: /etc/nginx/conf.d }, { name: tls, mountPath: /tls }]
  volumes: [{ name: conf, configMap: { name: weather } }, { name: tls, secret: { secretName: tls } }]
`

const apiService = (trust: string) => `
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1.weather.example.com }
spec:
  group: weather.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: { namespace: default, name: weather }
  ${trust}
`

it('proxies an APIService while its server is available, and reports why it is not', () => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  const user = workstationAt(c)
  const expectAvailable = (text: string) => {
    c.advance(seconds(35))
    expect(user.type('kubectl get apiservice v1.weather.example.com').stdout).toContain(text)
  }
  const register = (trust: string) => user.type(`kubectl apply -f - <<EOF${apiService(trust)}EOF`)
  register('')
  expectAvailable('False (ServiceNotFound)')
  expect(user.type(`kubectl get --raw ${base}`).stderr).toBe(
    'Error from server (ServiceUnavailable): the server is currently unable to handle the request\n',
  )
  user.type('kubectl create service clusterip weather --tcp=443')
  expectAvailable('False (MissingEndpoints)')

  user.type(`openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out c -subj /CN=weather \
    -addext subjectAltName=DNS:weather.default.svc && kubectl create secret tls tls --cert=c --key=k`)
  c.apply(server)
  expectAvailable('False (FailedDiscoveryCheck)')
  register('caBundle: $(base64 -w0 c)')
  expectAvailable('True')
  const users = user.type("kubectl get forecasts -o jsonpath='{.items[*].user}'")
  expect(users).toMatchObject({ stdout: 'kubernetes-admin', stderr: '' })
  expect(user.type('kubectl get forecasts --as=jane').stderr).toContain('(Forbidden)')

  user.type('kubectl delete pod weather')
  expectAvailable('False (MissingEndpoints)')
  user.type('kubectl delete apiservice v1.weather.example.com')
  expect(user.type(`kubectl get --raw ${base}`).stderr).toContain('(NotFound)')
})

it("nests subresources, and skips what is malformed in a server's discovery document", () => {
  const status = { name: 'forecasts/status', kind: 'Forecast', verbs: 'get' }
  const text = JSON.stringify({ resources: [null, { name: 7 }, ...resources, status] })
  expect(parseResourceList(text)).toMatchObject([
    { name: 'forecasts', verbs: ['list'], subresources: [{ name: 'status', verbs: [] }] },
  ])
  for (const malformed of ['', 'null', '<html>', '{"resources":{}}']) {
    expect(parseResourceList(malformed)).toBeUndefined()
  }
})
