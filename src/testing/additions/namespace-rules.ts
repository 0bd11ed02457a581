// Random LimitRanges, ResourceQuotas and NetworkPolicies, for the namespace in which Add works.
import type { KubeObject } from '#engine/api/object'
import type { Random } from '#engine/sim/random'
import { pick } from '../swarm/faults'

type Choices = { readonly [field: string]: readonly unknown[] }

/** Gives about every third field one of its values. */
function someOf(random: Random, choices: Choices): object {
  const fields = Object.entries(choices).filter(() => random.below(3) === 0)
  return Object.fromEntries(fields.map(([field, values]) => [field, pick(random, values)]))
}

/** The result may contradict itself, and then the API server refuses it. */
function limitRange(random: Random): object {
  const some = (cpu: readonly string[], memory: readonly string[]) =>
    someOf(random, { cpu, memory })
  const container = {
    type: 'Container',
    min: some(['10m', '200m'], ['16Mi', '128Mi', '300M']),
    max: some(['300m', '1', '2'], ['400Mi', '1Gi', '2G']),
    default: some(['20m', '300m'], ['128Mi', '400Mi']),
    maxLimitRequestRatio: some(['1', '2', '4'], ['1', '2']),
  }
  const pod = { type: 'Pod', max: some(['1', '2'], ['1Gi']) }
  const claim = pick(random, [{ min: { storage: '2Gi' } }, { max: { storage: '500Mi' } }])
  const more = [pod, { type: 'PersistentVolumeClaim', ...claim }]
  return { limits: [container, ...more.filter(() => random.below(3) === 0)] }
}

const quota = (random: Random): object => ({
  hard: someOf(random, {
    pods: ['3', '6', '20'],
    'requests.cpu': ['500m', '2'],
    'limits.cpu': ['1', '4'],
    'requests.memory': ['600Mi', '2Gi'],
    'limits.memory': ['1Gi', '4Gi'],
    'requests.storage': ['600Mi', '5Gi'],
    services: ['2', '10'],
    'services.nodeports': ['0', '2'],
    secrets: ['1', '5'],
    'count/deployments.apps': ['2', '8'],
  }),
})

function networkPolicy(random: Random): object {
  const app = pick(random, ['redis', 'postgres', 'mysql', 'web', 'worker', 'my-app', 'wordpress'])
  const podSelector = pick(random, [{}, { matchLabels: { app } }])
  const rules = pick(random, [
    { policyTypes: ['Ingress'] },
    { policyTypes: ['Egress'] },
    { policyTypes: ['Ingress', 'Egress'] },
    { ingress: [{ ports: [{ port: 9187 }] }] },
    { ingress: [{ from: [{ podSelector: {} }] }] },
    { policyTypes: ['Egress'], egress: [{ to: [{ podSelector: {} }] }] },
    { policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] },
  ])
  return { podSelector, ...rules }
}

export function randomRules(random: Random): readonly KubeObject[] {
  const rules = [
    ['v1', 'LimitRange', limitRange],
    ['v1', 'ResourceQuota', quota],
    ['networking.k8s.io/v1', 'NetworkPolicy', networkPolicy],
    ['networking.k8s.io/v1', 'NetworkPolicy', networkPolicy],
  ] as const
  return rules
    .filter(() => random.below(4) > 0)
    .map(([apiVersion, kind, spec], at) => ({
      apiVersion,
      kind,
      metadata: { name: `rule-${at}` },
      spec: spec(random),
    }))
}
