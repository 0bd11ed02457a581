import { expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import {
  BACKENDTLSPOLICIES,
  EVENTS,
  GATEWAYCLASSES,
  GATEWAYS,
  HTTPROUTES,
  INGRESSES,
  PODS,
  SERVICES,
} from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'

const gatewayManifest = (name: string, className: string) => `
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: ${name} }
spec: { gatewayClassName: ${className}, listeners: [{ name: http, port: 80, protocol: HTTP }] }
---`

const web = `
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: c, image: "hashicorp/http-echo:1.0", args: ["-text=through the gate"] }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: web }
spec: { parentRefs: [{ name: gate }], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: other }
spec: { controller: example.com/other }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: other }
spec: { ingressClassName: other, defaultBackend: { service: { name: web, port: { number: 80 } } } }
`

it('serves each Gateway of its class at its own address, and ignores other classes', () => {
  const c = scenario({ masters: 1, workers: 1, ingress: true })
  c.boot()
  const isAccepted = () =>
    c.get(GATEWAYCLASSES, 'kubarium')?.status?.conditions?.[0]?.status === 'True'
  c.until('the GatewayClass is accepted', isAccepted)
  c.apply(
    gatewayManifest('gate', 'kubarium') +
      gatewayManifest('second', 'kubarium') +
      gatewayManifest('foreign', 'other') +
      web,
  )
  const addressOf = (name: string) =>
    c.get(GATEWAYS, `default/${name}`)?.status?.addresses?.[0]?.value
  c.until(
    'both Gateways have addresses',
    () => !!addressOf('gate') && !!addressOf('second'),
    minutes(1),
  )
  c.until('the pod runs', () => c.get(PODS, 'default/web')?.status?.phase === 'Running')
  c.advance(seconds(2))
  for (const from of ['outside', 'internet']) {
    const response = c.request(from, `http://${addressOf('gate')}/`)
    expect(response).toMatchObject({ status: 200, body: 'through the gate\n' })
  }
  expect(addressOf('second')).not.toBe(addressOf('gate'))
  expect(c.request('outside', `http://${addressOf('second')}/`).status).toBe(404)
  expect(c.get(HTTPROUTES, 'default/web')?.status?.parents[0]?.conditions).toMatchObject([
    { type: 'Accepted', status: 'True' },
    { type: 'ResolvedRefs', status: 'True' },
  ])
  expect(c.get(GATEWAYS, 'default/foreign')?.status?.conditions?.[0]?.reason).toBe('Pending')
  expect(c.get(INGRESSES, 'default/other')?.status).toEqual({ loadBalancer: {} })

  expect(c.get(SERVICES, 'default/gate-kubarium')?.spec).not.toHaveProperty('externalIPs')

  const infrastructure = { labels: { team: 'tea' } }
  const allowedListeners = { namespaces: { from: 'Same' } }
  c.patch(GATEWAYS, 'default/gate', { spec: { infrastructure, allowedListeners } })
  c.advance(seconds(2))
  expect(c.get(SERVICES, 'default/gate-kubarium')?.metadata.labels?.team).toBe('tea')
  expect(c.list(EVENTS, 'default').find(({ reason }) => reason === 'NotSimulated')).toMatchObject({
    message: "Kubarium doesn't simulate spec.allowedListeners, so it has no effect",
    involvedObject: { kind: 'Gateway', name: 'gate' },
  })

  c.delete(GATEWAYS, 'default/gate')
  const isDeleted = () => c.get(SERVICES, 'default/gate-kubarium') === undefined
  c.until('the Service is deleted with its Gateway', isDeleted, minutes(2))
})

const secureWeb = `
apiVersion: v1
kind: ConfigMap
metadata: { name: conf }
data:
  default.conf: "server { listen 443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key; return 200 safe; }"
---
apiVersion: v1
kind: Pod
metadata: { name: secure, labels: { app: secure } }
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      volumeMounts: [{ name: conf, mountPath: /etc/nginx/conf.d }, { name: tls, mountPath: /tls }]
  volumes: [{ name: conf, configMap: { name: conf } }, { name: tls, secret: { secretName: tls } }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: secure }
spec: { parentRefs: [{ name: gate }], rules: [{ backendRefs: [{ name: secure, port: 443 }] }] }
`

const tlsPolicy = (name: string, validation: string) => `
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata: { name: ${name} }
spec:
  targetRefs: [{ group: "", kind: Service, name: secure }]
  validation: { caCertificateRefs: [{ group: "", kind: ConfigMap, name: ca }], ${validation} }
`

it('reaches a backend over TLS if its certificate fits the oldest BackendTLSPolicy', () => {
  const c = scenario({ masters: 1, workers: 1, ingress: true })
  c.boot()
  const user = workstationAt(c)
  user.type(`openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out ca.crt -subj /CN=shop \
    -addext subjectAltName=DNS:shop.test && kubectl create secret tls tls --cert=ca.crt --key=k
    kubectl create service clusterip secure --tcp=443`)
  c.advance(seconds(10))
  c.apply(gatewayManifest('gate', 'kubarium') + secureWeb)
  const visit = () => {
    c.advance(seconds(10))
    const address = c.get(GATEWAYS, 'default/gate')?.status?.addresses?.[0]?.value
    const { status, body } = c.request('outside', `http://${address}/`)
    return `${status} ${body}`
  }
  const reasons = (name: string) =>
    c
      .get(BACKENDTLSPOLICIES, `default/${name}`)
      ?.status?.ancestors[0]?.conditions.map(({ reason }) => reason)
  c.apply(tlsPolicy('old', 'hostname: shop.test'))
  expect(visit()).toMatch(/^500 /)
  expect(reasons('old')).toEqual(['NoValidCACertificate', 'InvalidCACertificateRef'])
  user.type('kubectl create configmap ca --from-file=ca.crt')
  c.apply(tlsPolicy('new', 'hostname: other.test'))
  expect(visit()).toBe('200 safe')
  expect(reasons('new')).toEqual(['Conflicted', 'ResolvedRefs'])
  c.delete(BACKENDTLSPOLICIES, 'default/old')
  expect(visit()).toMatch(/^502 .*valid for shop.test, not other.test/)
  c.apply(
    tlsPolicy(
      'new',
      'hostname: other.test, subjectAltNames: [{ type: Hostname, hostname: shop.test }]',
    ),
  )
  expect(visit()).toBe('200 safe')
  expect(() => c.apply(tlsPolicy('both', 'hostname: a, wellKnownCACertificates: System'))).toThrow(
    'must not contain both CACertificateRefs and WellKnownCACertificates',
  )
})

it('does not serve the Gateway API unless the add-on is installed', () => {
  const c = scenario({ masters: 1, workers: 0 })
  c.boot()
  const list = { method: 'GET', path: '/apis/gateway.networking.k8s.io/v1/gateways' } as const
  expect(c.sendRaw(list).status).toBe(404)
})
