import { describe, expect, it } from 'vitest'
import { misfiledOptions } from '../../../../testing/rules/option-reads'
import type { Pod, Service } from '../../../api/generated/core-v1'
import type { TypeNode } from '../../../api/schema/schema'
import { seconds } from '../../../sim/time'
import { scoredNodes } from '../decision-log'
import { podInfo } from '../node-info'
import { runPostFilter } from '../post-filter'
import { defaultProfile, type Profile } from '../profile'
import { cacheOf, cycleOf, fakeLister, nodeOf, podOf } from '../testing/fixtures'
import { loadConfiguration } from './configuration'
import { schedulerFieldSupport } from './fields'
import { argsTypes, configurationType } from './types'

const head = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n'
const plugins = (sets: string) => `profiles: [{ plugins: { ${sets} } }]`
const args = (name: string, fields: string) =>
  `profiles: [{ pluginConfig: [{ name: ${name}, args: { ${fields} } }] }]`

function profileOf(text: string): Profile {
  const loaded = loadConfiguration(head + text)
  if (typeof loaded === 'string') throw new Error(loaded)
  return loaded.profiles?.[0] as Profile
}

const labels = { app: 'web' }
const requests = { cpu: '1', memory: '1Gi' }

function schedule(text: string, pod: Pod = podOf('new', { labels, requests })) {
  const cluster = cacheOf({
    nodes: [nodeOf('busy', { labels: { pool: 'a' } }), nodeOf('idle')],
    pods: { busy: [podOf('old', { labels, requests: { cpu: '2', memory: '1Gi' } })] },
    listers: {
      services: fakeLister({
        web: { metadata: pod.metadata, spec: { selector: labels }, status: {} } as Service,
      }),
    },
  })
  const cycle = cycleOf(1, profileOf(text))
  const decision = cycle.decide(podInfo(pod), cluster)
  const points = (plugin: string) =>
    Object.fromEntries(scoredNodes(decision).map((each) => [each.node, each.points[plugin]]))
  return {
    decision,
    points,
    postFilter: () => runPostFilter(podInfo(pod), decision, { cluster, cycle }),
  }
}

describe('the file', () => {
  it('has every field in exactly one list', () => {
    const pathsOf = (type: TypeNode, path: string): string[] => {
      if (type.kind === 'list') return pathsOf(type.items, path)
      if (type.kind !== 'struct') return [path]
      return [...type.fields].flatMap(([name, field]) => pathsOf(field.type, `${path}${name}.`))
    }
    const ofArgs = [...argsTypes].flatMap(([name, type]) => pathsOf(type, `${name}Args.`))
    const paths = [
      ...pathsOf(configurationType, ''),
      ...ofArgs.filter((path) => !/Args\.(kind|apiVersion)/.test(path)),
    ]
    expect(misfiledOptions(schedulerFieldSupport, paths)).toEqual([])
  })

  it('reports the fields that have no effect', () => {
    const text = `extenders: [{}]\nenableProfiling: false\n${args('InterPodAffinity', 'hardPodAffinityWeight: 5')}`
    expect(loadConfiguration(head + text)).toMatchObject({
      unsimulated: ['extenders', 'InterPodAffinityArgs.hardPodAffinityWeight'],
    })
    expect(
      loadConfiguration(head + plugins('preScore: { disabled: [{ name: "*" }] }')),
    ).toMatchObject({ unsimulated: ['profiles.plugins.preScore'] })
  })

  it('may have a BOM and CRLF, and flags override its leader election', () => {
    const text =
      `\ufeff${head}leaderElection: { leaderElect: false, resourceName: a, leaseDuration: 1m }\n`.replaceAll(
        '\n',
        '\r\n',
      )
    expect(loadConfiguration(text)).toMatchObject({ election: false })
    expect(loadConfiguration(text, { leaderElect: true })).toMatchObject({
      election: { name: 'a', namespace: 'kube-system', leaseDuration: seconds(60) },
    })
  })

  it('must have the current version', () => {
    expect(loadConfiguration('')).toBe("Object 'Kind' is missing in ''")
    expect(loadConfiguration(head.replace('v1', 'v1beta3'))).toContain(
      'is registered for version "kubescheduler.config.k8s.io/v1beta3"',
    )
  })

  it.each([
    ['profile: []', 'strict decoding error: unknown field "profile"'],
    ['parallelism: many', 'KubeSchedulerConfiguration.parallelism of type int32'],
    ['percentageOfNodesToScore: 101', 'Invalid value: 101: not in valid range [0-100]'],
    ['profiles: [{ schedulerName: a }, {}]', 'profiles[1].schedulerName: Required value'],
    ['profiles: [{ schedulerName: a }, { schedulerName: a }]', 'Duplicate value'],
    ['leaderElection: { leaseDuration: 5s }', '"10s": must be greater than `RenewDeadline`'],
    [plugins('score: { enabled: [{ name: Mine }] }'), 'ScorePlugin "Mine" does not exist'],
    [plugins('score: { enabled: [{ name: NodeName }] }'), 'does not extend ScorePlugin plugin'],
    [plugins('multiPoint: { disabled: [{ name: "*" }] }'), 'only one queue sort plugin required'],
    [plugins('bind: { disabled: [{ name: "*" }] }'), 'at least one bind plugin is needed'],
    [args('NodeResourcesFit', 'type: x'), 'strict decoding error: unknown field "type"'],
    [args('NodeResourcesFit', 'scoringStrategy: { type: Most }'), 'Unsupported value: "Most"'],
    [args('PodTopologySpread', 'defaultConstraints: [{}]'), '.defaultConstraints are not empty'],
  ])('is rejected with %s', (text, error) => {
    expect(loadConfiguration(head + text)).toContain(error)
  })
})

describe('a profile', () => {
  it('has the default plugins and weights', () => {
    const summary = ({ filters, scorers }: Profile) => [
      filters.filter((each) => each.filterStep).map(({ name }) => name),
      scorers.filter((each) => each.scoreStep).map(({ name, weight }) => [name, weight]),
    ]
    expect(summary(profileOf(''))).toEqual(summary(defaultProfile))
  })

  it('prefers an extension point to multiPoint', () => {
    const multiPoint = 'multiPoint: { enabled: [{ name: NodeResourcesFit, weight: 2 }] }'
    expect(schedule(plugins(multiPoint)).points('NodeResourcesFit')).toEqual({
      busy: 100,
      idle: 162,
    })
    const score =
      'score: { disabled: [{ name: "*" }], enabled: [{ name: NodeResourcesFit, weight: 3 }] }'
    expect(schedule(plugins(`${multiPoint}, ${score}`)).decision.scores?.totals).toEqual([150, 243])
  })

  it('can do without a filter, and without preemption', () => {
    const pod = podOf('big', {
      priority: 9,
      requests: { cpu: '3' },
      spec: { nodeSelector: { pool: 'a' } },
    })
    expect(
      schedule(plugins('filter: { disabled: [{ name: NodeAffinity }] }'), pod).decision.node,
    ).toBe('idle')
    expect(schedule('', pod).postFilter().preemption?.victims?.node).toBe('busy')
    expect(
      schedule(plugins('postFilter: { disabled: [{ name: "*" }] }'), pod).postFilter(),
    ).toEqual({ message: expect.stringMatching(/selector\.$/) })
  })

  it('stops searching at percentageOfNodesToScore', () => {
    const cluster = cacheOf({ nodes: Array.from({ length: 200 }, (_, i) => nodeOf(`n${i}`)) })
    const cycle = cycleOf(1, profileOf('percentageOfNodesToScore: 70'))
    expect(cycle.decide(podInfo(podOf('a')), cluster).feasible).toHaveLength(140)
  })

  it.each([
    ['type: LeastAllocated', { busy: 50, idle: 81 }],
    ['type: MostAllocated', { busy: 50, idle: 18 }],
    [
      'type: MostAllocated, resources: [{ name: cpu, weight: 3 }, { name: memory }]',
      { busy: 62, idle: 21 },
    ],
    [
      'type: RequestedToCapacityRatio, requestedToCapacityRatio: { shape: [{}, { utilization: 50, score: 10 }] }',
      { busy: 75, idle: 37 },
    ],
  ])('scores by %s', (strategy, expected) => {
    const { points } = schedule(args('NodeResourcesFit', `scoringStrategy: { ${strategy} }`))
    expect(points('NodeResourcesFit')).toEqual(expected)
  })

  it('ignores only extended resources', () => {
    const text = args(
      'NodeResourcesFit',
      'ignoredResources: [cpu, a.io/x], ignoredResourceGroups: [b.io]',
    )
    const pod = podOf('a', { requests: { cpu: '9', 'a.io/x': '1', 'a.io/y': '1', 'b.io/z': '1' } })
    expect(schedule(text, pod).decision.rejected.get('idle')?.reasons).toEqual([
      'Insufficient cpu',
      'Insufficient a.io/y',
    ])
  })

  it('adds a node affinity', () => {
    const term = '{ matchExpressions: [{ key: pool, operator: Exists }] }'
    const added = (field: string) => schedule(args('NodeAffinity', `addedAffinity: { ${field} }`))
    const { decision } = added(
      `requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [${term}] }`,
    )
    expect(decision.rejected.get('idle')?.reasons[0]).toContain('scheduler-enforced')
    const { points } = added(
      `preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: ${term} }]`,
    )
    expect(points('NodeAffinity')).toEqual({ busy: 200, idle: 0 })
  })

  it('replaces the default spread constraints', () => {
    const list = (items: string) =>
      schedule(args('PodTopologySpread', `defaultingType: List, defaultConstraints: [${items}]`))
        .decision
    const hard =
      '{ maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule }'
    expect([...list(hard).rejected.keys()]).toEqual(['busy'])
    expect(list('').scores?.plugins).not.toContain('PodTopologySpread')
  })
})
