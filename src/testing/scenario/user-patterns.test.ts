import { describe, expect, it } from 'vitest'
import { CONFIGMAPS, PODS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { ingressCluster } from './ingress-cluster'

/**
 * An input on which the native `RegExp` would backtrack for hours before `(a+)+$` fails to match.
 */
const text = `${'a'.repeat(40)}b`
const stars = `${'*a'.repeat(25)}c`

const { c, run, createGateway } = ingressCluster([
  'kubectl run web --image=nginx --port=80 --expose',
  'kubectl run redis --image=redis',
])

describe('a pattern with catastrophic backtracking', () => {
  it.each([
    [`expr ${text} : '\\(a*\\)*$'; echo $?`, '\n1\n'],
    [`touch ${text}; find . -regex '.*/\\(a+\\)+'; echo $?`, '0\n'],
    [`sh -c 'sleep 5; : ${text}' & pgrep -f '(a+)+$'; echo $?`, '1\n'],
    [`awk '/${'[a]'.repeat(60)}' 2>&1 | grep -c 'not terminated'`, '1\n'],
    [`echo ${text} | uniq -f 999999999`, `${text}\n`],
    [`jq -n '"${'1'.repeat(60)}x" | try strptime("${'%s'.repeat(25)}") catch 0'`, '0\n'],
    [`kubectl exec redis -- sh -c "redis-cli set ${text} 1; redis-cli keys '${stars}'"`, 'OK\n\n'],
  ])('does not hang %s', (line, output) => {
    expect(run(line).replace(/^\[1\] \d+\n|\[1\] \d+\n$/, '')).toBe(output)
  })

  it('selects nothing in a kustomization', () => {
    const patch = { target: { name: '(a+)+' }, patch: '[{"op": "remove", "path": "/data"}]' }
    const configMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: text },
      data: { k: 'v' },
    }
    run(`mkdir k; echo '${JSON.stringify(configMap)}' > k/map.yaml`)
    const kustomization = JSON.stringify({ resources: ['map.yaml'], patches: [patch] })
    run(`echo '${kustomization}' > k/kustomization.yaml`)
    expect(run('kubectl kustomize k')).toContain('k: v')
  })

  it("hits PCRE's match limit in ingress-nginx", () => {
    c.apply(`
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web, annotations: { nginx.ingress.kubernetes.io/use-regex: "true" } }
spec:
  rules:
    - http:
        paths:
          - path: /(a+)+$
            pathType: ImplementationSpecific
            backend: { service: { name: web, port: { number: 80 } } }`)
    c.advance(seconds(10))
    const [controller] = c.list(PODS, 'ingress-nginx')
    const request = (path: string) =>
      c.request('outside', `http://${controller?.status.podIP}${path}`)
    expect(request(`/${text}`).status).toBe(500)
    expect(run(`kubectl -n ingress-nginx logs ${controller?.metadata.name}`)).toMatch(
      /\[alert\] .* pcre2_match\(\) failed: -47 on "\/a+b" using "\^\/\(a\+\)\+\$", client: /,
    )
    expect(request('/AAA').body).toMatch(/404 Not Found.*nginx\/\d/s)
  })

  it("gets RE2's result in an HTTPRoute", () => {
    const address = createGateway()
    c.apply(`
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: web }
spec:
  parentRefs: [{ name: gate }]
  rules:
    - matches: [{ path: { type: RegularExpression, value: "/(a+)+|(?i)/A*B" } }]
      filters: [{ type: RequestRedirect, requestRedirect: { hostname: found.example } }]`)
    c.advance(seconds(10))
    expect(c.request('outside', `http://${address}/${text}`).status).toBe(302)
    expect(c.request('outside', `http://${address}/${text}b`).status).toBe(404)
  })

  it("gets RE2's result in a Corefile", () => {
    const Corefile = c
      .get(CONFIGMAPS, 'kube-system/coredns')
      ?.data?.Corefile?.replace(
        'ready',
        'ready\n rewrite name regex ^(a+)+\\.$|^a+b\\.$ web.default.svc.cluster.local answer auto',
      )
    c.patch(CONFIGMAPS, 'kube-system/coredns', { data: { Corefile } })
    run('kubectl run client --image=nicolaka/netshoot -- sleep 9999')
    c.advance(minutes(3))
    expect(run(`kubectl exec client -- dig +short ${text}`)).toMatch(/^10\.96\./)
  })
})
