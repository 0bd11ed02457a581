import { beforeAll, describe, expect, it } from 'vitest'
import { requestsPerClassMax } from '#engine/control-plane/apiserver/request-log'
import type { ApiRequestsInspection } from '#engine/lab/inspections/store-inspection'
import { seconds } from '#engine/sim/time'
import { StoryRunner } from '../../../../testing/stories/story-runner'
import { shownTracks } from './api-server-model'

const webhook = (kind: string, resource: string) => `kubectl create -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}WebhookConfiguration
metadata: { name: broken }
webhooks:
- name: ${resource}.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: { service: { namespace: default, name: missing } }
  rules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [${resource}] }]
EOF`

describe("the API server's close-up", () => {
  let runner: StoryRunner
  const logged = () =>
    (runner.scenario.cluster.inspect({ kind: 'apiRequests' }) as ApiRequestsInspection).requests
  const run = (line: string, duration = seconds(1)) => {
    const { scenario: c } = runner
    const since = c.now
    c.inject('lab.command', () => c.cluster.type({ session: 'a', line }))
    c.advance(duration)
    return shownTracks(logged(), { since, hidesComponents: false })
  }
  beforeAll(() => {
    runner = new StoryRunner({ masters: 2, workers: 1 })
    run(webhook('Mutating', 'secrets'))
    run(webhook('Validating', 'services'))
    run(
      `kubectl create deployment web --image=nginx; kubectl create pdb web --selector=app=web --min-available=1
      kubectl create ns safe; kubectl label ns safe pod-security.kubernetes.io/enforce=restricted
      kubectl create quota small --hard=pods=1; kubectl get deploy web -o yaml > old.yaml`,
      seconds(20),
    )
  })

  it.each([
    ['kubectl create cm a', '+++++', undefined, '201 Created', undefined],
    ['kubectl auth can-i get pods', '++-+-', undefined, '201 Created', 'Nothing was stored'],
    ['kubectl get pods', '++--+', undefined, '200 OK', undefined],
    ['kubectl get --raw /api/v1/pods?resourceVersion=0', '++---', undefined, '200 OK', undefined],
    [
      'kubectl create cm b --dry-run=server',
      '++++-',
      undefined,
      '201 Created',
      'Dry run, so nothing was stored',
    ],
    [
      'curl -k -H "Authorization: Bearer no" https://master-1:6443/api/v1/pods',
      '-----',
      0,
      '401 Unauthorized',
      undefined,
    ],
    ['curl -k https://master-1:6443/api/v1/pods', '+----', 1, '403 Forbidden', undefined],
    [
      `kubectl patch cm a --type=json -p '[{"op":"remove","path":"/x"}]'`,
      '++---',
      1.5,
      '422 Invalid',
      'Decoding',
    ],
    ['kubectl create secret generic a', '++---', 2, '500 InternalError', 'secrets.example.com'],
    ['kubectl create cm A', '+++--', 3, '422 Invalid', undefined],
    ['kubectl run a --image=nginx -n safe', '+++--', 3, '403 Forbidden', 'PodSecurity'],
    ['kubectl run a --image=nginx', '+++--', 3, '403 Forbidden', 'ResourceQuota'],
    [
      'kubectl expose deploy web --port=80',
      '+++--',
      3,
      '500 InternalError',
      'services.example.com',
    ],
    ['kubectl create cm a', '++++-', 4, '409 AlreadyExists', undefined],
    ['kubectl replace -f old.yaml', '+++--', 4, '409 Conflict', undefined],
    ['kubectl delete cm missing', '++---', 4, '404 NotFound', undefined],
  ])('draws “%s” as %s', (...[line, stages, stop, status, note]) => {
    const [track] = run(line)
    expect(track).toMatchObject({ stop, status, note })
    expect(track?.passed.map((text) => (text === null ? '-' : '+')).join('')).toBe(stages)
  })

  it("leaves out kubectl's lookups and the page's reads", () => {
    expect(run('kubectl label cm a x=y; kubectl delete cm a')).toMatchObject([
      { text: 'delete ConfigMap a', client: 'kubectl', user: 'kubernetes-admin' },
      { text: 'patch ConfigMap a' },
    ])
    const { scenario: c } = runner
    const before = logged()
    c.runReadOnly(() => c.cluster.outside.send({ method: 'GET', path: '/api/v1/pods' }))
    expect(logged()).toEqual(before)
  })

  it("has a followed request as its newest track at the row's moment", () => {
    const anchor = runner.enter('kubectl create cm first; kubectl create cm second')
    const [row] = runner.stories.story({ question: 'follow', anchor })?.rows ?? []
    const newest = logged().findLast(({ startedAt }) => startedAt <= (row?.moment ?? 0))
    expect(newest?.text).toBe('create ConfigMap first')
  })

  it("folds a controller's refusals, which a challenge hides, and stays bounded", () => {
    expect(run('kubectl scale deploy web --replicas=2', seconds(5))).toMatchObject([
      {
        client: 'ReplicaSet controller',
        message: expect.stringContaining('exceeded quota: small'),
      },
      { text: 'scale Deployment web' },
    ])
    expect(shownTracks(logged(), { since: 0, hidesComponents: true })[0]?.client).toBe('kubectl')
    run('for i in {1..40}; do kubectl get ns; done; kubectl delete deploy web', seconds(5))
    expect(logged().length).toBeLessThanOrEqual(2 * requestsPerClassMax)
  })

  it('stops at etcd without a quorum, and before the stages without a server', () => {
    runner.scenario.machine('master-2').powerOff('abrupt')
    expect(run('kubectl create ns x -s https://master-1:6443')).toMatchObject([
      { outcome: 'pending', stop: 4, server: 'master-1' },
    ])
    runner.scenario.advance(seconds(40))
    expect(logged().at(-1)).toMatchObject({ outcome: 'failed', stop: 4 })
    expect(run('kubectl scale deploy web --replicas=1')[0]?.text).toMatch(/web$/)
    expect(run('kubectl create ns y')).toMatchObject([
      { text: 'create Namespace y', stop: -0.5, server: undefined, status: 'No response' },
    ])
  })
})
