import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { emptyFilter, type FilterValues, isFiltering } from '../../session/view/filter-state'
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

const filterWith = (changes: Partial<FilterValues>): FilterValues => ({
  ...emptyFilter,
  ...changes,
})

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
  ])('%s', (_, filter, matches) => {
    expect(podMatcher(filterWith(filter))(pod(), { state: 'ready' })).toBe(matches)
  })

  it('matches a bare pod only as the kind Pod', () => {
    const bare = pod({ ownerReferences: undefined })
    const matches = (kind: string) =>
      podMatcher(filterWith({ kinds: [kind] }))(bare, { state: 'running' })
    expect([matches('Pod'), matches('Deployment')]).toEqual([true, false])
  })
})

describe('objectMatcher', () => {
  it('filters by kind, name, namespace and labels, and ignores pod states', () => {
    const service = { metadata: { name: 'web', namespace: 'shop', labels: { app: 'web' } } }
    const matches = (filter: Partial<FilterValues>) =>
      objectMatcher(filterWith(filter))(service, 'Service')
    expect(matches({ states: ['failed'] })).toBe(true)
    expect(matches({ kinds: ['Service'], label: 'app=web', text: 'we' })).toBe(true)
    expect(matches({ kinds: ['Deployment'] })).toBe(false)
    expect(matches({ label: 'app=db' })).toBe(false)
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
  ])('%s', (text, pattern) => {
    if (pattern) expect(labelError(text)).toMatch(pattern)
    else expect(labelError(text)).toBeUndefined()
  })
})

it('distinguishes an empty filter from an active one', () => {
  expect(isFiltering(emptyFilter)).toBe(false)
  expect(isFiltering(filterWith({ label: '  ' }))).toBe(false)
  expect(isFiltering(filterWith({ states: ['ready'] }))).toBe(true)
})
