import { afterEach, describe, expect, it } from 'vitest'
import type { MutatingWebhook } from '#engine/api/generated/admissionregistration-v1'
import { DEPLOYMENTS, EVENTS, PODS, VALIDATINGWEBHOOKCONFIGURATIONS } from '#engine/api/resources'
import { needsRun } from '#engine/client/needs-run'
import { minutes, seconds } from '#engine/sim/time'
import {
  deployWebhookServer,
  isServerReady,
  serverNamespace,
  webhookConfiguration,
  webhookFor,
} from '../fixtures/admission-webhooks'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

// Hosted masters run no kube-proxy, and reach the webhook through a tunnel to the workers.
const c = scenario({ masters: 1, workers: 2, hosted: true, provider: 'cloud' })
c.boot()
deployWebhookServer(c)
const workstation = workstationAt(c)
const kubectl = (line: string) => {
  const { stdout, stderr } = workstation.type(`kubectl ${line}`)
  return (stdout + stderr).trim()
}

function register(...webhooks: readonly MutatingWebhook[]): void {
  c.apply(webhookConfiguration('Validating', 'test', webhooks))
  c.advance(seconds(1))
}

afterEach(() => {
  c.delete(VALIDATINGWEBHOOKCONFIGURATIONS, 'test')
  c.advance(seconds(1))
})

const denial = 'denied the request: this webhook denies all requests'

describe('a validating webhook', () => {
  it('AD2: receives subresources only if its rules name them', () => {
    const deny = (rule: string, i: number) =>
      webhookFor('/always-deny', rule, { name: `hook-${i}.example.com` })
    const pod = `-n ${serverNamespace} ${c.list(PODS, serverNamespace)[0]?.metadata.name}`
    const scale = `scale -n ${serverNamespace} deployment webhook --replicas=1`
    register(...['UPDATE deployments.apps', '* pods'].map(deny))
    expect(kubectl(scale)).toContain('scaled')
    expect(kubectl(`exec ${pod} -- echo hello`)).toBe('hello')
    expect(kubectl(`delete pod ${pod}`)).toContain(denial)
    register(...['UPDATE deployments/scale.apps', 'CONNECT pods/*'].map(deny))
    expect(kubectl(scale)).toContain(denial)
    expect(kubectl(`exec ${pod} -- echo hello`)).toContain(denial)
  })

  it("AD3: fails with Go's error if the API server can't reach or verify it", () => {
    const webhook = webhookFor('/configmaps', 'CREATE configmaps')
    const { service, caBundle } = webhook.clientConfig
    const errorWith = (clientConfig: object) => {
      c.delete(VALIDATINGWEBHOOKCONFIGURATIONS, 'test')
      register({ ...webhook, clientConfig: { caBundle, ...clientConfig } })
      return kubectl('create configmap settings')
    }
    register(webhook)
    expect(errorWith({ service: { ...service, name: 'gone' } })).toBe(
      'error: failed to create configmap: Internal error occurred: failed calling webhook "configmaps.example.com": failed to call webhook: Post "https://gone.hooks.svc:8443/configmaps?timeout=10s": service "gone" not found',
    )
    const ip = c.list(PODS, serverNamespace)[0]?.status.podIP
    for (const [clientConfig, error] of [
      [{ service: { ...service, port: 443 } }, 'no service port 443 found for service "webhook"'],
      [{ service: { ...service, path: '/typo' } }, 'could not find the requested resource'],
      [{ service, caBundle: 'AAAA' }, 'unable to parse bytes as PEM block'],
      [{ url: 'https://webhook.hooks.svc:8443/' }, 'no such host'],
      [{ url: `https://${ip}:8444/configmaps` }, "because it doesn't contain any IP SANs"],
      [{ url: `https://${ip}/` }, `dial tcp ${ip}:443: connect: connection refused`],
    ] as const) {
      expect(errorWith(clientConfig)).toContain(error)
    }
  })

  it('AD4: is called for a dry run only as part of the run', () => {
    register(webhookFor('/always-deny', 'CREATE configmaps', { failurePolicy: 'Ignore' }))
    const request = {
      method: 'POST',
      path: '/api/v1/namespaces/default/configmaps',
      query: { dryRun: 'All' },
      body: { metadata: { name: 'settings' } },
    } as const
    const inMirror = c.runReadOnly(() => c.cluster.outside.send(request))
    expect(inMirror.value && needsRun(inMirror.value)).toBe(true)
    expect(c.sendRaw({ ...request, isInput: true }).status).toBe(400)
    expect(kubectl('create configmap settings --dry-run=server')).toContain(denial)
  })

  it('AD3: blocks its own repair, until its configuration excludes its namespace', () => {
    const webhook = webhookFor('/pods', 'CREATE pods')
    register(webhook)
    const [server] = c.list(PODS, serverNamespace)
    c.delete(PODS, `${serverNamespace}/${server?.metadata.name}`)
    kubectl('create deployment shop --image=nginx:1.27')
    c.advance(seconds(5))
    kubectl('scale deployment shop --replicas=2')
    kubectl(`rollout restart -n ${serverNamespace} deployment webhook`)
    c.advance(minutes(1))
    expect(c.list(PODS, serverNamespace)).toEqual([])
    expect(c.list(PODS, 'default').length).toBeLessThan(2)
    expect(c.list(EVENTS, serverNamespace).map(({ message }) => message)).toContainEqual(
      expect.stringMatching(/^Error creating: .* failed calling webhook .* connection refused$/),
    )

    const key = 'kubernetes.io/metadata.name'
    const matchExpressions = [{ key, operator: 'NotIn', values: [serverNamespace] }]
    register({ ...webhook, namespaceSelector: { matchExpressions } })
    c.until('the webhook server is back', () => isServerReady(c), minutes(10))
    const shop = () => c.view(DEPLOYMENTS).get('default/shop')?.status?.readyReplicas
    c.until('the blocked pods start', () => shop() === 2, minutes(10))
    expect(kubectl('run bad --image=nginx -l webhook-e2e-test=webhook-disallow')).toContain(
      'the pod contains unwanted label',
    )
  })
})
