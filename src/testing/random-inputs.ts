import type { ApiRequest } from '../client/request'
import type { LabCommand } from '../lab/commands'
import type { Random } from '../sim/random'

const deployments = '/apis/apps/v1/namespaces/default/deployments'
const merge = 'application/merge-patch+json'

const web = (replicas: number, image: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image }] },
    },
  },
})

/** Returns a random API write that a user might send. */
export function randomWrite(random: Random): ApiRequest {
  const replicas = random.below(6)
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'few' } }
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'few' } }
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' } }
  const requests: ApiRequest[] = [
    { method: 'POST', path: deployments, body: web(replicas, 'nginx:1.27') },
    {
      method: 'PATCH',
      path: `${deployments}/web`,
      contentType: merge,
      body: { spec: { replicas } },
    },
    { method: 'DELETE', path: `${deployments}/web` },
    { method: 'DELETE', path: '/api/v1/namespaces/default/pods' },
    {
      method: 'POST',
      path: '/api/v1/namespaces/default/services',
      body: {
        ...service,
        spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }] },
      },
    },
    {
      method: 'POST',
      path: '/api/v1/namespaces/default/resourcequotas',
      body: { ...quota, spec: { hard: { pods: '9' } } },
    },
    {
      method: 'POST',
      path: '/apis/policy/v1/namespaces/default/poddisruptionbudgets',
      body: { ...budget, spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } } },
    },
  ]
  return requests[random.below(requests.length)] as ApiRequest
}

/** Returns a random lab command that injects or heals a machine or network fault. */
export function randomFault(random: Random, masters: number): LabCommand {
  const master = `master-${random.below(masters) + 1}`
  const worker = `worker-${random.below(2) + 1}`
  const anyNode = random.chance(500) ? master : worker
  const commands: LabCommand[] = [
    { type: 'powerOff', machine: anyNode, how: random.chance(500) ? 'abrupt' : 'graceful' },
    { type: 'powerOn', machine: anyNode },
    { type: 'powerOn', machine: master },
    { type: 'restart', machine: anyNode },
    { type: 'isolate', machine: anyNode },
    { type: 'isolate', machine: master, from: 'peers' },
    { type: 'reconnect', machine: anyNode },
    { type: 'reconnect', machine: master },
    { type: 'slowLinks', machine: anyNode, latency: '30ms', lossPermille: 20 },
    { type: 'restart', machine: 'lb-1' },
    { type: 'isolate', machine: 'lb-1' },
    { type: 'reconnect', machine: 'lb-1' },
  ]
  return commands[random.below(commands.length)] as LabCommand
}
