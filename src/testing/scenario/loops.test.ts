import { describe, expect, it } from 'vitest'
import { CONFIGMAPS, PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { ingressCluster } from './ingress-cluster'

const dropped = 'kubarium: dropped a request that servers forward in a loop'

const { c, run, createGateway } = ingressCluster([
  'kubectl run client --image=nicolaka/netshoot -- sleep 99999',
])

/**
 * The manifests of a Service without a selector, and of an EndpointSlice that points it to
 * `address`.
 */
const serviceFor = (name: string, address: string | undefined) => `
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { ports: [{ port: 80 }] }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: ${name}, labels: { kubernetes.io/service-name: ${name} } }
addressType: IPv4
ports: [{ port: 80 }]
endpoints: [{ addresses: ["${address}"] }]
---`

function restartCoreDns(plugins: string): void {
  const Corefile = `.:53 {\nerrors\nhealth\nready\nkubernetes cluster.local\n${plugins}\n}`
  c.patch(CONFIGMAPS, 'kube-system/coredns', { data: { Corefile } })
  run('kubectl -n kube-system delete pods -l k8s-app=kube-dns')
  c.advance(seconds(30))
}

const coreDnsLogs = () => run('kubectl -n kube-system logs -l k8s-app=kube-dns --tail=100')

describe('a forwarding loop', () => {
  it.each([
    ['local', 'location / { proxy_pass http://127.0.0.1; }'],
    ['service', 'location / { proxy_pass http://service; }'],
    [
      'branching',
      'error_page 502 = @a; location / { proxy_pass http://127.0.0.1; } location @a { proxy_pass http://127.0.0.1; }',
    ],
  ])('terminates in nginx: %s', (name, locations) => {
    const script = `echo 'server { ${locations} }' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`
    run(`kubectl run ${name} --image=nginx --port=80 --expose -- sh -c "${script}"`)
    c.advance(seconds(30))
    expect(c.request('pod/default/client', `http://${name}`).status).toBe(502)
    expect(run(`kubectl logs ${name}`)).toContain(dropped)
  })

  it('terminates in ingress-nginx', () => {
    const [controller] = c.list(PODS, 'ingress-nginx')
    const address = controller?.status.podIP
    c.apply(`${serviceFor('ingress', address)}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: loop }
spec: { defaultBackend: { service: { name: ingress, port: { number: 80 } } } }`)
    c.advance(seconds(10))
    expect(c.request('outside', `http://${address}/`).status).toBe(502)
    expect(run(`kubectl -n ingress-nginx logs ${controller?.metadata.name}`)).toContain(dropped)
  })

  it('terminates in a Gateway, even with a request mirror', () => {
    const address = createGateway()
    c.apply(`${serviceFor('gateway', address)}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: loop }
spec:
  parentRefs: [{ name: gate }]
  rules:
    - backendRefs: [{ name: gateway, port: 80 }]
      filters: [{ type: RequestMirror, requestMirror: { backendRef: { name: gateway, port: 80 } } }]`)
    c.advance(seconds(10))
    const response = c.request('outside', `http://${address}/`)
    expect(response).toMatchObject({ status: 502, body: expect.stringContaining('reset') })
  })

  it('terminates in a Redis that replicates from itself', () => {
    run('kubectl run redis --image=redis -- redis-server --replicaof 127.0.0.1 6379')
    c.advance(seconds(20))
    expect(run('kubectl exec redis -- redis-cli get a')).toContain('MASTERDOWN')
  })
})

describe('a DNS loop', () => {
  const dig = (name: string) => run(`kubectl exec client -- dig ${name}`)

  it.each(['127.0.0.1', '10.96.0.10'])(
    'causes SERVFAIL in a CoreDNS that forwards to %s',
    (address) => {
      restartCoreDns(`forward . ${address}`)
      expect(dig('example.org')).toContain('status: SERVFAIL')
      expect(dig('kubernetes.default.svc.cluster.local')).toContain('10.96.0.1')
      expect(coreDnsLogs()).toContain(dropped)
    },
  )

  it('terminates when an ExternalName and a rewrite point to each other', () => {
    run('kubectl create service externalname alias --external-name=alias.example')
    restartCoreDns('rewrite name alias.example alias.default.svc.cluster.local')
    expect(dig('alias.default.svc.cluster.local')).toMatch(/IN\s+CNAME\s+alias\.example\./)
  })

  it('is detected by the loop plugin', () => {
    restartCoreDns('forward . 127.0.0.1\nloop')
    expect(coreDnsLogs()).toMatch(
      /\[FATAL\] plugin\/loop: Loop \(127\.0\.0\.1:\d+ -> :53\) detected for zone "\."/,
    )
  })
})

it.each([
  'f() { f; }; f',
  'echo ". ./a" > a; . ./a',
  'echo "sh ./a" > a; sh a',
  'a=\\$\\(eval\\ \\$a\\); eval $a',
  'a="eval \\$a"; eval $a',
  'a=b; b=a; echo $((a))',
  'declare -n a=b b=a; echo $a',
  'trap "trap - ERR; f" ERR; f() { false; f; }; f',
  'ln -s l l; cat l',
  'echo "#!/tmp/s" > s; chmod +x s; ./s',
  'awk "function f() { f() } BEGIN { f() }"',
  'mkdir -p d/e; ln -s .. d/e/up; find -L d; cp -r d d/e',
])('a recursive script terminates: %s', (script) => {
  expect(run(`cd /tmp; bash -c '${script}' >/dev/null 2>&1; echo ended`)).toBe('ended\n')
})
