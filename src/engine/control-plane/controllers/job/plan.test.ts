import { describe, expect, it } from 'vitest'
import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { seconds } from '../../../sim/time'
import { backoffLeft, noFailures, withFinishedPods } from './backoff'
import { matchFailurePolicy } from './failure-policy'
import { countCommon, formatIndexes, freeIndexes, joinIndexes, parseIndexes } from './indexes'
import { planPods } from './next-pods'
import { earlyFinishOf, progressOf } from './plan'
import { matchSuccessPolicy } from './success-policy'
import { trackingFinalizer } from './tracking-finalizer'

const at = (second: number) => `2026-01-01T00:00:${String(second).padStart(2, '0')}Z`
const wall = Date.UTC(2026, 0, 1) * 1000

function pod(
  name: string,
  more: { code?: number; index?: number; status?: object; meta?: object },
) {
  const { code, index, status, meta } = more
  const terminated = { exitCode: code, finishedAt: at(0) }
  const phase = code === undefined ? 'Running' : code === 0 ? 'Succeeded' : 'Failed'
  return {
    metadata: {
      name,
      namespace: 'n',
      uid: name,
      finalizers: [trackingFinalizer],
      annotations:
        index === undefined ? {} : { 'batch.kubernetes.io/job-completion-index': `${index}` },
      ...meta,
    },
    spec: { containers: [{ name: 'c' }] },
    status: {
      phase,
      ...(code !== undefined && { containerStatuses: [{ name: 'c', state: { terminated } }] }),
      ...status,
    },
  } as unknown as Pod
}

function job(spec: object, status: object = {}): Job {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] } }
  return { metadata: { name: 'j', namespace: 'n' }, spec: { template, ...spec }, status } as Job
}

describe('indexes', () => {
  it('parses, formats and joins ranges', () => {
    expect(formatIndexes(parseIndexes('0,1,3-5,7,8', 100))).toBe('0,1,3-5,7,8')
    expect(formatIndexes(parseIndexes('0,1,2,6-9', 8))).toBe('0-2,6,7')
    expect(formatIndexes(joinIndexes(parseIndexes('0-3,9', 10), parseIndexes('4,5', 10)))).toBe(
      '0-5,9',
    )
    expect(countCommon(parseIndexes('0-4,8-9', 10), parseIndexes('3-8', 10))).toBe(3)
  })

  it('finds the lowest free indexes', () => {
    expect(freeIndexes(parseIndexes('0,2-3,6', 8), 8, 10)).toEqual([1, 4, 5, 7])
    expect(freeIndexes([], 1_000_000, 2)).toEqual([0, 1])
  })
})

describe('matchFailurePolicy', () => {
  const rules = (rule: object) => ({ rules: [rule] }) as never

  it.each([
    [{ operator: 'In', values: [42] }, 42, 'FailJob'],
    [{ operator: 'In', values: [42] }, 1, undefined],
    [{ operator: 'NotIn', values: [42] }, 1, 'FailJob'],
    [{ operator: 'NotIn', values: [42] }, 42, undefined],
    [{ operator: 'In', values: [1], containerName: 'other' }, 1, undefined],
  ])('%j with exit code %i', (onExitCodes, code, action) => {
    const match = matchFailurePolicy(rules({ action: 'FailJob', onExitCodes }), pod('p', { code }))
    expect(match.action).toBe(action)
  })

  it('names the pod, container and rule in the message', () => {
    const onExitCodes = { operator: 'In', values: [3] }
    const policy = {
      rules: [
        { action: 'Ignore', onPodConditions: [] },
        { action: 'FailJob', onExitCodes },
      ],
    }
    expect(matchFailurePolicy(policy as never, pod('p', { code: 3 })).message).toBe(
      'Container c for pod n/p failed with exit code 3 matching FailJob rule at index 1',
    )
    const conditions = [{ type: 'DisruptionTarget', status: 'True' }]
    const onPodConditions = [{ type: 'DisruptionTarget' }]
    const evicted = pod('p', { code: 137, status: { conditions } })
    expect(matchFailurePolicy(rules({ action: 'FailJob', onPodConditions }), evicted).message).toBe(
      'Pod n/p has condition DisruptionTarget matching FailJob rule at index 0',
    )
  })
})

describe('earlyFinishOf', () => {
  const finishReason = (j: Job, pods: readonly Pod[]) =>
    earlyFinishOf(j, pods, progressOf(j, pods), wall)?.reason
  const indexed = { completionMode: 'Indexed', completions: 4, parallelism: 4, backoffLimit: 99 }
  const pods = (...codes: (number | undefined)[]) =>
    codes.map((code, index) => pod(`p${index}`, { code, index }))

  it('fails the Job for failed indexes only when all indexes have finished, or beyond maxFailedIndexes', () => {
    const j = job({ ...indexed, backoffLimitPerIndex: 0 })
    expect(finishReason(j, pods(0, 1, 0, undefined))).toBeUndefined()
    expect(finishReason(j, pods(0, 1, 0, 0))).toBe('FailedIndexes')
    expect(
      finishReason(job({ ...j.spec, maxFailedIndexes: 1 }), pods(1, 1, undefined, undefined)),
    ).toBe('MaxFailedIndexesExceeded')
  })

  it('fails an index immediately on a FailIndex rule', () => {
    const onExitCodes = { operator: 'In', values: [42] }
    const podFailurePolicy = { rules: [{ action: 'FailIndex', onExitCodes }] }
    const j = job({ ...indexed, backoffLimitPerIndex: 5, podFailurePolicy })
    expect(formatIndexes(progressOf(j, pods(42, 1, 0)).failedIndexes ?? [])).toBe('0')
  })

  it('does not count failures that the policy ignores', () => {
    const onPodConditions = [{ type: 'DisruptionTarget', status: 'True' }]
    const podFailurePolicy = { rules: [{ action: 'Ignore', onPodConditions }] }
    const evicted = pod('p', { code: 137, status: { conditions: onPodConditions } })
    const limited = { backoffLimit: 0, completions: 1 }
    expect(finishReason(job({ ...limited, podFailurePolicy }), [evicted])).toBeUndefined()
    expect(finishReason(job(limited), [evicted])).toBe('BackoffLimitExceeded')
  })

  it.each([
    [{ succeededIndexes: '0,2' }, 'Matched rules at index 0'],
    [{ succeededIndexes: '0-3' }, undefined],
    [{ succeededIndexes: '0-3', succeededCount: 2 }, 'Matched rules at index 0'],
    [{ succeededCount: 3 }, undefined],
  ])('evaluates the success policy rule %j', (rule, message) => {
    const j = job({ ...indexed, successPolicy: { rules: [rule] } })
    expect(matchSuccessPolicy(j, parseIndexes('0,2', 4))).toBe(message)
  })
})

describe('planPods', () => {
  const plan = (j: Job, pods: readonly Pod[], failures = noFailures, now = wall) =>
    planPods(j, pods, progressOf(j, pods), failures, now)

  it('backs off 10 s after the first failure and 20 s after the second', () => {
    const j = job({ completions: 1, parallelism: 1 })
    const record = withFinishedPods(noFailures, [], [pod('a', { code: 1 })])
    expect(plan(j, [], record, wall + seconds(4)).after).toBe(seconds(6))
    const two = withFinishedPods(record, [], [pod('b', { code: 1 })])
    expect(backoffLeft(two, wall)).toBe(seconds(20))
    expect(plan(j, [], two, wall + seconds(20)).create).toHaveLength(1)
    expect(withFinishedPods(two, [pod('c', { code: 0 })], [])).toEqual(noFailures)
  })

  it('gives each index its own hostname, failure count and backoff', () => {
    const j = job({
      completionMode: 'Indexed',
      completions: 2,
      parallelism: 2,
      backoffLimitPerIndex: 3,
      template: { spec: { hostname: 'mine', containers: [{ name: 'c', image: 'i' }] } },
    })
    const failed = pod('a', { code: 1, index: 0 })
    const now = plan(j, [failed]).create
    expect(now).toMatchObject([{ metadata: { generateName: 'j-1-' }, spec: { hostname: 'j-1' } }])
    const [next] = plan(j, [failed], noFailures, wall + seconds(10)).create
    const annotations = { 'batch.kubernetes.io/job-index-failure-count': '1' }
    expect(next).toMatchObject({ metadata: { generateName: 'j-0-', annotations } })
  })

  it('replaces terminating pods immediately, unless podReplacementPolicy is Failed', () => {
    const deleted = pod('a', { meta: { deletionTimestamp: at(1) } })
    const spec = { completions: 1, parallelism: 1 }
    const later = wall + seconds(60)
    expect(plan(job(spec), [deleted], noFailures, later).create).toHaveLength(1)
    const replacingFailedOnly = job({ ...spec, podReplacementPolicy: 'Failed' })
    expect(plan(replacingFailedOnly, [deleted], noFailures, later).create).toHaveLength(0)
  })

  it('deletes duplicate pods of an index, and pods without an index', () => {
    const j = job({ completionMode: 'Indexed', completions: 2, parallelism: 2 })
    const duplicates = [pod('a', { index: 0 }), pod('b', { index: 0 }), pod('c', {})]
    expect(plan(j, duplicates).remove.map(({ metadata }) => metadata.name)).toHaveLength(2)
  })
})
