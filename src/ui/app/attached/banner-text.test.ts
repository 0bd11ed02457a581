import { describe, expect, it } from 'vitest'
import type { ResourceRef } from '#engine/api/object'
import { DEPLOYMENTS, EVENTS, LEASES, NODES, PODS, SECRETS } from '#engine/api/resources'
import type { Attachment } from '#engine/lab/host/attachment'
import { type AccessByKind, accessKeyOf, type KindAccess } from '../../session/objects/kind-access'
import {
  blindSpotsSummary,
  connectionProblem,
  findBlindSpots,
  visibleNamespaces,
} from './banner-text'

function accessOf(...kinds: readonly (readonly [ResourceRef, KindAccess])[]): AccessByKind {
  return Object.fromEntries(
    kinds.map(([resource, access]) => [accessKeyOf(resource), { ...access, resource }]),
  )
}

const forbidden: KindAccess = { state: 'forbidden', message: 'no' }
const onlyIn = (...namespaces: readonly string[]): KindAccess => ({ state: 'partial', namespaces })

describe('connectionProblem', () => {
  const problemOf = (state: 'throttled' | 'lost' | 'unauthorized' | 'detached') =>
    connectionProblem({ state, message: 'cause', sinceMs: 7 }, (ms) => `${ms} ms`)

  it.each(['lost', 'unauthorized', 'detached'] as const)('dates stale data when %s', (state) => {
    expect(problemOf(state)?.consequence).toContain('stale since 7 ms')
  })

  it("doesn't call throttled data stale", () => {
    expect(problemOf('throttled')?.consequence).toBe('Changes may appear late.')
  })
})

it('names the namespaces that RBAC leaves, and otherwise those of --namespace', () => {
  const attachment = { namespaces: ['shop', 'web'] } as unknown as Attachment
  expect(visibleNamespaces(attachment, accessOf([PODS, onlyIn('shop')]))).toEqual(['shop'])
  expect(visibleNamespaces(attachment, {})).toEqual(['shop', 'web'])
})

describe('findBlindSpots', () => {
  it('groups kinds by reason, the forbidden ones first', () => {
    const access = accessOf(
      [SECRETS, { state: 'skipped' }],
      [NODES, forbidden],
      [LEASES, forbidden],
      [PODS, onlyIn('shop', 'web')],
      [EVENTS, { state: 'loading' }],
      [DEPLOYMENTS, onlyIn('shop')],
    )
    const blindSpots = findBlindSpots(access, ['shop', 'web'])
    expect(blindSpots.map(({ resources }) => resources)).toEqual([
      ['leases.coordination.k8s.io', 'nodes'],
      ['secrets'],
      ['deployments.apps'],
    ])
    expect(blindSpotsSummary(blindSpots)).toBe('2 kinds forbidden, 2 incomplete')
  })

  it('reports a kind with limited namespaces if the banner names none', () => {
    const blindSpots = findBlindSpots(
      accessOf([PODS, { state: 'listed' }], [SECRETS, onlyIn('shop')]),
      [],
    )
    expect(blindSpots).toEqual([{ reason: 'Listed only in shop.', resources: ['secrets'] }])
    expect(blindSpotsSummary(blindSpots)).toBe('1 kind incomplete')
  })
})
