import { expect, it } from 'vitest'
import type { Namespace, Pod } from '#engine/api/generated/core-v1'
import { PODS } from '#engine/api/resources'
import { emptyTables } from '../owners/session-fixture'
import { MutableSource } from '../sources/mutable-source'
import type { ClusterStore } from './cluster-store'
import { type AccessByKind, accessKeyOf } from './kind-access'
import { namespaceNames } from './namespace-names'

function choicesWith(names: readonly string[], access: AccessByKind = {}): readonly string[] {
  const tables = emptyTables()
  for (const name of names) tables.namespaces.put({ metadata: { name } } as Namespace)
  tables.pods.put({ metadata: { name: 'web', namespace: 'shop' } } as Pod)
  tables.namespaces.flush()
  tables.pods.flush()
  const cluster = { ...tables, access: new MutableSource(access) } as unknown as ClusterStore
  return namespaceNames(cluster).get()
}

it('offers every Namespace, and without Namespaces those of the pods', () => {
  expect(choicesWith(['empty', 'shop'])).toEqual(['empty', 'shop'])
  expect(choicesWith([])).toEqual(['shop'])
})

it("leaves out namespaces whose pods the page doesn't list", () => {
  const partial = { state: 'partial', namespaces: ['shop'], resource: PODS } as const
  expect(choicesWith(['other', 'shop'], { [accessKeyOf(PODS)]: partial })).toEqual(['shop'])
})
