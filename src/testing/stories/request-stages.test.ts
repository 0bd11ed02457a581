import { beforeAll, describe, expect, it } from 'vitest'
import type { StoryRow } from '#engine/lab/explanations/story'
import { seconds } from '#engine/sim/time'
import { StoryRunner } from './story-runner'

describe("a request's stages in Follow", () => {
  let runner: StoryRunner
  beforeAll(() => {
    runner = new StoryRunner({ masters: 1, workers: 1 })
  })

  const follow = (line: string) => {
    const anchor = runner.enter(line, seconds(3))
    return runner.stories.story({ question: 'follow', anchor })?.rows ?? []
  }
  const detailsOf = (row: StoryRow | undefined) => runner.stories.details(row?.step ?? 0)
  const stagesOf = (row: StoryRow | undefined) =>
    detailsOf(row)?.stages?.map(({ name, outcome }) => `${name} ${outcome}`)
  const itemsOf = (row: StoryRow | undefined, stage: string) =>
    detailsOf(row)?.stages?.find(({ name }) => name === stage)?.items

  it('names the credential, the binding and the mutating plugins', () => {
    const [accepted, , , pods] = follow('kubectl create deployment web --image=nginx')
    expect(stagesOf(accepted)).toEqual([
      'Authentication passed',
      'Authorization passed',
      'Mutating admission passed',
      'Validation passed',
      'Validating admission passed',
      'etcd passed',
    ])
    expect(itemsOf(accepted, 'Authentication')?.[0]).toMatch(/certificate .* kubernetes-admin/)
    expect(itemsOf(accepted, 'Authorization')?.[0]).toContain('"kubeadm:cluster-admins"')
    expect(itemsOf(pods, 'Authentication')?.[0]).toMatch(/token .*:replicaset-controller/)
    expect(itemsOf(pods, 'Mutating admission')).toContain(
      'DefaultTolerationSeconds set spec.tolerations.',
    )
  })

  it("lists the mutations of a template's later pods, and folds a controller's refusals", () => {
    follow('kubectl create quota small --hard=pods=2')
    const rows = follow('kubectl scale deployment web --replicas=3')
    const created = rows.find(({ text }) => text.includes('created pod'))
    expect(itemsOf(created, 'Mutating admission')).toContain(
      'DefaultTolerationSeconds set spec.tolerations.',
    )
    const refused = rows.filter(({ isRefused }) => isRefused)
    expect(refused).toMatchObject([{ actor: 'ReplicaSet controller' }])
    expect(refused[0]?.text).toMatch(/validating admission: .*exceeded quota.* more times\.$/)
  })

  it.each([
    ['kubectl --as jane create configmap a', 'Authorization'],
    ['kubectl -n nowhere create configmap a', 'Mutating admission'],
    ['kubectl create configmap A', 'Validation'],
    ['kubectl run extra --image=nginx', 'Validating admission'],
    ['kubectl create deployment web --image=nginx', 'etcd'],
  ])('stops “%s” at %s', (line, stage) => {
    const rows = follow(line)
    expect(rows).toMatchObject([{ actor: 'You', isRefused: true }])
    const stages = stagesOf(rows[0]) ?? []
    const position = stages.indexOf(`${stage} refused`)
    expect(stages).toHaveLength(6)
    expect(stages.slice(0, position).filter((one) => one.endsWith('passed'))).toHaveLength(position)
    expect(stages.slice(position + 1).every((one) => one.endsWith('notReached'))).toBe(true)
  })

  it('records a forbidden read, but not a missing object', () => {
    const [row] = follow('kubectl --as jane get secrets')
    expect(stagesOf(row)).toEqual(['Authentication passed', 'Authorization refused'])
    expect(detailsOf(row)?.forbiddenUser?.user).toBe('jane')
    expect(follow('kubectl get configmap missing')).toEqual([])
  })
})
