// A result may name a setting only if the wait follows it. Each case runs once as written, and
// once with each named setting raised.
import { expect, it, vi } from 'vitest'
import type { SpentWait } from '#engine/lab/explanations/result'
import { ProbeWorker } from '#engine/node/kubelet/probes/probe-worker'
import { seconds } from '#engine/sim/time'
import { scenario } from '../scenario/scenario'

/** The values of a case, by the name under which a result states them. */
type Settings = { readonly [name: string]: number }

interface Case {
  readonly title: string
  readonly settings: Settings
  /** The setting that explains the wait, as the result states it. Undefined if none does. */
  readonly named: string | undefined
  /** Returns the line that prepares the cluster, and the one whose result counts. */
  lines(settings: Settings): readonly [setup: string, action: string]
}

const raise = 20
/** A program that ignores SIGTERM, because it is process 1. */
const deaf = 'image: busybox, command: [sleep, "9999"]'

const pod = (name: string, container: string, spec = '') =>
  `echo '{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec} containers: [{name: main, ${container}}]}}' | kubectl apply -f -`
const grace = (value: number | undefined) => `terminationGracePeriodSeconds: ${value},`
const hook = (value: number | undefined) => `lifecycle: {preStop: {sleep: {seconds: ${value}}}}`
const deployment = (spec: string, podSpec = '') =>
  `echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {${spec} selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {${podSpec} containers: [{name: nginx, image: "nginx:1.27"}]}}}}' | kubectl apply -f -`

const probeCase = (settings: Settings, named: string): Case => ({
  title: `a readiness probe with ${JSON.stringify(settings)}`,
  settings,
  named,
  lines: ({ initialDelaySeconds, periodSeconds }) => [
    'true',
    pod(
      'a',
      `image: nginx, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: ${initialDelaySeconds}, periodSeconds: ${periodSeconds}}`,
    ),
  ],
})

const longPeriod = probeCase({ initialDelaySeconds: 5, periodSeconds: 30 }, 'periodSeconds: 30')

const cases: readonly Case[] = [
  {
    title: 'a short hook before a long grace period',
    settings: { preStop: 2, terminationGracePeriodSeconds: 45 },
    named: 'terminationGracePeriodSeconds: 45',
    lines: ({ preStop, terminationGracePeriodSeconds: period }) => [
      pod('a', `${deaf}, ${hook(preStop)}`, grace(period)),
      'kubectl delete pod a',
    ],
  },
  {
    title: 'a long hook in a program that obeys SIGTERM',
    settings: { preStop: 15 },
    named: 'preStop',
    lines: ({ preStop }) => [
      pod('a', `image: nginx, ${hook(preStop)}`, grace(60)),
      'kubectl delete pod a',
    ],
  },
  {
    title: "a deletion's own grace period",
    settings: { deletionGracePeriodSeconds: 12 },
    named: 'deletionGracePeriodSeconds: 12',
    lines: ({ deletionGracePeriodSeconds: period }) => [
      pod('a', deaf),
      `kubectl delete pod a --grace-period=${period}`,
    ],
  },
  {
    title: 'two pods with different grace periods',
    settings: { terminationGracePeriodSeconds: 60 },
    named: 'terminationGracePeriodSeconds: 60',
    lines: ({ terminationGracePeriodSeconds: period }) => [
      `${pod('a', deaf, grace(5))}; ${pod('b', deaf, grace(period))}`,
      'kubectl delete pod a b',
    ],
  },
  {
    title: 'a program that exits long before its grace period ends',
    settings: {},
    named: undefined,
    lines: () => [
      pod(
        'a',
        'image: busybox, command: [sh, -c, "trap \\"sleep 9; exit\\" TERM; while true; do sleep 1; done"]',
      ),
      'kubectl delete pod a',
    ],
  },
  longPeriod,
  probeCase({ initialDelaySeconds: 5, periodSeconds: 60 }, 'periodSeconds: 60'),
  probeCase({ initialDelaySeconds: 20, periodSeconds: 2 }, 'initialDelaySeconds: 20'),
  {
    title: 'minReadySeconds in a rollout',
    settings: { minReadySeconds: 10 },
    named: 'minReadySeconds: 10',
    lines: ({ minReadySeconds }) => [
      deployment(`minReadySeconds: ${minReadySeconds},`),
      'kubectl set image deploy/web nginx=nginx:1.28',
    ],
  },
  {
    title: 'the toleration of a lost pod',
    settings: { tolerationSeconds: 20 },
    named: 'tolerationSeconds: 20',
    lines: ({ tolerationSeconds }) => [
      deployment(
        '',
        `tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: ${tolerationSeconds}}],`,
      ),
      "lab powerOff $(kubectl get pods -o jsonpath='{.items[0].spec.nodeName}')",
    ],
  },
]

function waitsOf({ lines }: Case, settings: Settings): readonly SpentWait[] {
  const c = scenario({ masters: 1, workers: 2 }, { freezes: false })
  c.boot()
  const { results } = c.cluster
  const [setup, action] = lines(settings)
  c.inject('test', () => c.cluster.type({ session: 'a', line: setup }))
  c.advance(seconds(45))
  c.inject('test', () => c.cluster.type({ session: 'a', line: action }))
  c.advance(seconds(110))
  return results.report(c.cluster.diagnose())?.spent ?? []
}

const nameOf = ({ setting }: SpentWait) => setting?.split(':')[0] ?? ''
const totalOf = (waits: readonly SpentWait[]) => waits.reduce((sum, one) => sum + one.micros, 0)

/** Returns the case's settings that its result names, and those of them that the wait doesn't follow. */
function check(one: Case) {
  const waits = waitsOf(one, one.settings)
  expect(totalOf(waits)).toBeGreaterThan(0)
  // A component's flag has no value in the result, and a manifest can't vary it.
  const named = waits.filter((wait) => wait.setting?.includes(':') || nameOf(wait) in one.settings)
  const idle = named.map(nameOf).filter((name) => {
    const raised = waitsOf(one, { ...one.settings, [name]: (one.settings[name] ?? 0) + raise })
    return totalOf(raised) - totalOf(waits) < seconds(raise / 2)
  })
  return { named: named.map(({ setting }) => setting), idle }
}

it.each(cases)('DG20: names the setting behind $title', (one) => {
  const { named, idle } = check(one)
  expect(named).toEqual(one.named ? [one.named] : [])
  // The kubelet's periodic sync runs a readiness probe after a minute or more, whatever its period.
  if (one.named !== 'periodSeconds: 60') expect(idle).toEqual([])
})

it('catches a timer that records the wrong setting', () => {
  const { get } = Object.getOwnPropertyDescriptor(ProbeWorker.prototype, 'summary')!
  const spy = vi.spyOn(ProbeWorker.prototype, 'summary', 'get')
  spy.mockImplementation(function (this: ProbeWorker) {
    const summary = get!.call(this)
    const firstTimer = summary.firstTimer && {
      ...summary.firstTimer,
      setting: 'initialDelaySeconds: 5',
    }
    return { ...summary, firstTimer }
  })
  const { idle } = check(longPeriod)
  spy.mockRestore()
  expect(idle).toEqual(['initialDelaySeconds'])
})
