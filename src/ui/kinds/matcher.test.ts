import { describe, expect, it } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { emptyFilter, type FilterValues, isFiltering } from '../session/filter-state'
import { labelError, objectMatcher, podMatcher } from './matcher'

const labels = { app: 'web', tier: 'front', 'pod-template-hash': 'abc' }

function pod(changes: object = {}): Pod {
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-abc', uid: 'u1' }
  return {
    metadata: {
      name: 'web-abc-x1',
      namespace: 'shop',
      labels,
      ownerReferences: [{ ...owner, controller: true }],
      ...changes,
    },
    spec: { containers: [] },
    status: {},
  }
}

const asking = (changes: Partial<FilterValues>): FilterValues => ({ ...emptyFilter, ...changes })

describe('podMatcher', () => {
  it.each<[name: string, filter: Partial<FilterValues>, takes: boolean]>([
    ['an empty filter', {}, true],
    ['its namespace among two', { namespaces: ['default', 'shop'] }, true],
    ['another namespace', { namespaces: ['default'] }, false],
    ['labels that are equal and not equal', { label: 'app=web,tier!=db' }, true],
    ['a label among values', { label: 'tier in (front, back)' }, true],
    ['a label not among values', { label: 'tier notin (front)' }, false],
    ['a label that is not there', { label: '!canary, app' }, true],
    ['a selector that does not parse', { label: 'app in (' }, true],
    ['its own kind', { kinds: ['Pod'] }, true],
    ['the kind of its controller', { kinds: ['ReplicaSet'] }, true],
    ['the kind behind its controller', { kinds: ['Deployment'] }, true],
    ['another kind', { kinds: ['StatefulSet', 'Service'] }, false],
    ['its state', { states: ['failed', 'ready'] }, true],
    ['another state', { states: ['failed'] }, false],
    ['part of its name in capitals', { text: ' ABC-x ' }, true],
    ['another name', { text: 'db' }, false],
    ['two things, one of which holds', { text: 'web', namespaces: ['default'] }, false],
  ])('%s', (_, filter, takes) => {
    expect(podMatcher(asking(filter))(pod(), { state: 'ready' })).toBe(takes)
  })

  it('matches a bare pod only as the kind Pod', () => {
    const bare = pod({ ownerReferences: undefined })
    const takes = (kind: string) =>
      podMatcher(asking({ kinds: [kind] }))(bare, { state: 'running' })
    expect([takes('Pod'), takes('Deployment')]).toEqual([true, false])
  })
})

describe('objectMatcher', () => {
  it('filters by kind, name, namespace and labels, and ignores pod states', () => {
    const service = { metadata: { name: 'web', namespace: 'shop', labels: { app: 'web' } } }
    const takes = (filter: Partial<FilterValues>) =>
      objectMatcher(asking(filter))(service, 'Service')
    expect(takes({ states: ['failed'] })).toBe(true)
    expect(takes({ kinds: ['Service'], label: 'app=web', text: 'we' })).toBe(true)
    expect(takes({ kinds: ['Deployment'] })).toBe(false)
    expect(takes({ label: 'app=db' })).toBe(false)
  })
})

describe('labelError', () => {
  it.each([
    ['', undefined],
    ['app=web, tier notin (db, cache), !canary, env', undefined],
    ['app in (web', /expected: ',' or '\)'/],
    ['app=web,', /expected: identifier after ','/],
    ['app=two words', /expected: ',' or 'end of string'/],
    ['-a=b', /name part must consist of/],
    ['app in ()', /values set can't be empty/],
  ])('%s', (text, says) => {
    if (says) expect(labelError(text)).toMatch(says)
    else expect(labelError(text)).toBeUndefined()
  })
})

it('distinguishes an empty filter from an active one', () => {
  expect(isFiltering(emptyFilter)).toBe(false)
  expect(isFiltering(asking({ label: '  ' }))).toBe(false)
  expect(isFiltering(asking({ states: ['ready'] }))).toBe(true)
})
