import { describe, expect, it } from 'vitest'
import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { KubeObject } from '#engine/api/object'
import { objectArgs } from '../commands/objects/object-args'
import * as kinds from '../kinds/built-in-kinds'
import { customKindOf } from '../session/objects/lazy-reflectors'
import { type CustomKindInfo, customKinds, pathOf } from '../session/objects/object-path'
import { emptyTables } from '../session/owners/session-fixture'
import { workloadChains } from './workloads/workload-chains'

function define(kind: string, plural: string): void {
  const additionalPrinterColumns = [{ name: 'Arms', type: 'integer', jsonPath: '.spec.arms' }]
  const versions = [{ name: 'v1', served: true, storage: true, additionalPrinterColumns }]
  const definition: CustomResourceDefinition = {
    metadata: { name: `${plural}.sea.io` },
    spec: { group: 'sea.io', names: { kind, plural }, scope: 'Namespaced', versions },
    status: { conditions: [{ type: 'Established', status: 'True' }] },
  }
  customKinds.set(`sea.io/${kind}`, customKindOf(definition) as CustomKindInfo)
}

function object<T extends KubeObject>(type: string, owner?: KubeObject, fields: object = {}): T {
  const [apiVersion, kind = ''] = type.split(' ')
  const ownerReferences = owner && [{ ...owner.metadata, kind: owner.kind, controller: true }]
  const metadata = { name: 'otto', namespace: 'default', uid: kind, ownerReferences }
  return { apiVersion, kind, metadata, spec: {}, ...fields } as unknown as T
}

define('Octopus', 'octopi')
define('Service', 'services')
const octopus = object('sea.io/v1 Octopus', undefined, { spec: { arms: 8 } })
const set = object<StatefulSet>('apps/v1 StatefulSet', octopus, { spec: { template: {} } })
const service = object('v1 Service', octopus)

describe('a custom resource', () => {
  it("has its CRD's plural in paths and commands, even if a built-in kind has its name", () => {
    expect(pathOf(octopus)).toBe('/apis/sea.io/v1/namespaces/default/octopi/otto')
    const otto = ['otto', '-n', 'default']
    expect(objectArgs(pathOf(object('sea.io/v1 Service')))).toEqual(['services.sea.io', ...otto])
    expect(objectArgs(pathOf(service))).toEqual(['service', ...otto])
  })

  it('can have a status of any shape', () => {
    for (const status of [null, 'up', { conditions: 'none', phase: {} }, { conditions: [null] }]) {
      const odd = object('sea.io/v1 Octopus', undefined, { status })
      expect(kinds.statusWithoutRelated(odd, 0).word).toBe('Stored')
    }
  })

  it('heads a chain in the workload row, with its printer columns', () => {
    const cluster = emptyTables()
    cluster.customObjects.put(octopus)
    cluster.statefulSets.put(set)
    for (const table of Object.values(cluster)) table.flush()
    expect(workloadChains({ cluster, kinds, showSystem: false })).toMatchObject([
      { root: { kind: 'Octopus', text: 'Arms 8' }, owned: [{ kind: 'StatefulSet' }] },
    ])
  })
})
