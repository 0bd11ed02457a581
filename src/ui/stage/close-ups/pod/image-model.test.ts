// Compares the picture of `image` with the simulation.
import { expect, it } from 'vitest'
import type { Container } from '#engine/api/generated/core-v1'
import { NODES, PODS } from '#engine/api/resources'
import type { ImageInspection } from '#engine/lab/inspections/image'
import { randomStream } from '#engine/sim/random'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { imageModel } from './image-model'

const IMAGE = 'you/shop:1'

function start(workers: number, seed = 1) {
  const c = scenario({ seed, masters: 1, workers })
  c.boot()
  const type = (line: string) => workstationAt(c).type(line).stdout
  const inspect = (image: string) => c.cluster.inspect({ kind: 'image', image }) as ImageInspection
  const model = (container: Partial<Container> = {}, isAttached = false) =>
    imageModel({
      container: { name: 'shop', image: IMAGE, ...container },
      pods: c.list(PODS).filter(({ metadata }) => metadata.namespace === 'default'),
      nodes: c.list(NODES),
      offMachines: [],
      inspection: isAttached ? undefined : inspect(container.image ?? IMAGE),
    })
  const build = (text: string) =>
    type(
      `printf 'FROM nginx\\nRUN echo ${text} > /edition' > Dockerfile; docker build -t ${IMAGE} .`,
    )
  const push = () => /sha256:\w+/.exec(type(`docker push ${IMAGE}`))![0]
  const run = (name: string, nodeName: string, container: Partial<Container> = {}) => {
    const containers = [{ name: 'shop', image: IMAGE, ...container }]
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName, containers },
    }
    c.apply(pod)
    type('sleep 4')
  }
  return { c, type, inspect, model, build, push, run }
}

it.each([1, 2])('foretells and shows the version that each new pod runs, with seed %i', (seed) => {
  const { type, inspect, model, build, push, run } = start(3, seed)
  const random = randomStream(seed, 'images')
  const editions = new Map<string | undefined, string>()
  const outcomes = new Set<boolean>()
  let pushed = ''
  for (let round = 0; round < 8; round++) {
    build(`${round}`)
    pushed = push()
    editions.set(pushed, `${round}\n`)
    expect(inspect(IMAGE).registry).toEqual({ type: 'found', digest: pushed, isGuess: false })
    const [name, node] = [`pod-${round}`, `worker-${1 + random.below(3)}`]
    const policy = { imagePullPolicy: random.below(3) ? 'IfNotPresent' : 'Always' } as const
    const rowOf = () => model(policy).rows.find(({ nodes }) => nodes.includes(node))!
    const { cache, skipsPull } = rowOf()
    run(name, node, policy)
    const { digest } = rowOf().groups[0]!.run
    expect({ digest }).toEqual(skipsPull ? cache : { digest: pushed })
    expect(rowOf().cache).toEqual({ digest })
    expect(type(`kubectl exec ${name} -- cat /edition`)).toBe(editions.get(digest))
    outcomes.add(skipsPull)
    type(`kubectl delete pod ${name}`)
  }
  expect([outcomes.size, model().newest]).toEqual([2, pushed])
})

it('tells apart what is built, pushed, missing, pinned and guessed', () => {
  const { inspect, model, build, push, run } = start(1)
  const typeOf = (image: string) => inspect(image).registry.type
  build('first')
  expect(inspect(IMAGE)).toMatchObject({ registry: { type: 'not-pushed' }, caches: {} })
  const first = push()
  run('a', 'worker-1')
  expect(model()).toMatchObject({ newest: undefined, computer: undefined })
  build('second')
  expect(inspect(IMAGE).registry).toMatchObject({ digest: first })
  const { newest, computer } = model()
  const second = push()
  expect([newest, computer]).toEqual([second, second])
  expect(inspect(`you/shop@${first}`).registry).toMatchObject({ digest: first })
  expect(['you/shop:2', 'nginx:none', 'ngnix', 'localhost:5000/a', 'A'].map(typeOf)).toEqual([
    'not-found',
    'not-found',
    'no-repository',
    'no-registry',
    'invalid-name',
  ])
  expect(inspect('acme/billing:2').registry).toMatchObject({ isGuess: true })
  expect(model({ image: 'you/shop:2' }).rows[0]?.groups[0]?.run.otherImage).toBe(IMAGE)
})

it('joins workers that look alike, and claims nothing about a cache that it cannot read', () => {
  const { c, model, build, push, run } = start(6)
  build('first')
  const digest = push()
  run('a', 'worker-2')
  run('b', 'worker-3')
  run('c', 'worker-4', { imagePullPolicy: 'Never' })
  c.machine('worker-6').powerOff('abrupt')
  expect(model().rows).toMatchObject([
    { nodes: ['worker-4'], groups: [{ run: { status: { word: 'ErrImageNeverPull' } } }] },
    { nodes: ['worker-2', 'worker-3'], cache: { digest }, groups: [{ pods: { length: 2 } }] },
    { nodes: ['worker-1', 'worker-5'], cache: 'none' },
    { nodes: ['worker-6'], cache: 'unknown' },
  ])
  const attached = { cache: 'unknown', skipsPull: false }
  expect(model({}, true).rows).toMatchObject([
    { ...attached, groups: [{ run: { digest } }] },
    attached,
    attached,
  ])
})
