import { describe, expect, it } from 'vitest'
import type { KubeObject } from '../object'
import { type StructType, structOfKind } from '../schema/schema'
import { applyConflictStatus } from './conflict-status'
import { fieldPathsOf } from './field-set'
import { type FieldWriter, type Managers, managersAfterUpdate, serverSideApply } from './managers'

const type = structOfKind('apps', 'v1', 'Deployment') as StructType
const writer = (manager: string, second = 0): FieldWriter => ({
  manager,
  apiVersion: 'apps/v1',
  subresource: '',
  resetField: 'status',
  now: `2026-01-01T00:00:0${second}Z`,
})

interface State {
  readonly live: object
  readonly managers: Managers
}
const emptyState: State = { live: { metadata: {} }, managers: [] }

function apply(state: State, manager: string, spec: object, force = false): State {
  const configuration = { apiVersion: 'apps/v1', kind: 'Deployment', spec }
  const result = serverSideApply(type, { ...state, configuration, force }, writer(manager))
  if (!result.ok) throw new Error(applyConflictStatus(result.conflicts).message)
  return { live: result.object, managers: result.managers }
}

function update({ live, managers }: State, manager: string, change: object): State {
  const after = { ...live, ...change }
  return {
    live: after,
    managers: managersAfterUpdate(type, { before: live, after, managers }, writer(manager)),
  }
}

const containers = (...items: object[]) => ({ template: { spec: { containers: items } } })
const specOf = ({ live }: State) => (live as KubeObject & { readonly spec: unknown }).spec
const ownedPaths = ({ managers }: State) =>
  Object.fromEntries(
    managers.map(({ manager, operation, fieldsV1 }) => [
      `${manager} ${operation}`,
      fieldPathsOf(fieldsV1 as never),
    ]),
  )

describe('server-side apply', () => {
  it('records the manager of each applied field, and identifies list items by their keys', () => {
    const state = apply(emptyState, 'a', containers({ name: 'web', image: 'nginx' }))
    expect(ownedPaths(state)).toEqual({
      'a Apply': [
        '.spec.template.spec.containers[name="web"]',
        '.spec.template.spec.containers[name="web"].image',
        '.spec.template.spec.containers[name="web"].name',
      ],
    })
  })

  it('removes fields that a manager no longer applies, unless another manager owns them', () => {
    const first = {
      ...containers({ name: 'web', image: 'nginx', tty: true }),
      replicas: 2,
      paused: true,
    }
    const both = apply(apply(emptyState, 'a', first), 'b', { paused: true })
    const next = apply(both, 'a', containers({ name: 'web', image: 'nginx' }))
    expect(specOf(next)).toEqual({ ...containers({ name: 'web', image: 'nginx' }), paused: true })
  })

  it('removes a list item that its only owner omits, including its defaulted fields', () => {
    const two = apply(emptyState, 'a', containers({ name: 'web' }, { name: 'log' }))
    const defaulted = {
      ...two,
      live: { spec: containers({ name: 'web', tty: false }, { name: 'log', tty: false }) },
    }
    const state = apply(defaulted, 'a', containers({ name: 'web' }))
    expect(specOf(state)).toEqual(containers({ name: 'web', tty: false }))
  })

  it('reports every field that conflicts with another manager, unless the apply is forced', () => {
    const state = update(apply(emptyState, 'a', { replicas: 2, paused: false }), 'kubectl-edit', {
      spec: { replicas: 5, paused: false },
    })
    expect(ownedPaths(state)).toEqual({
      'a Apply': ['.spec.paused'],
      'kubectl-edit Update': ['.spec.replicas'],
    })
    expect(() => apply(state, 'a', { replicas: 2, paused: false })).toThrow(
      'Apply failed with 1 conflict: conflict with "kubectl-edit" using apps/v1: .spec.replicas',
    )
    expect(() => apply(state, 'b', { replicas: 3, paused: true })).toThrow(
      'Apply failed with 2 conflicts: conflicts with "a":\n- .spec.paused\n' +
        'conflicts with "kubectl-edit" using apps/v1:\n- .spec.replicas',
    )
    expect(ownedPaths(apply(state, 'b', { replicas: 3 }, true))).toEqual({
      'a Apply': ['.spec.paused'],
      'b Apply': ['.spec.replicas'],
    })
  })

  it('shares ownership between managers that apply the same value', () => {
    const state = apply(apply(emptyState, 'a', { replicas: 2 }), 'b', { replicas: 2 })
    expect(ownedPaths(state)).toEqual({
      'a Apply': ['.spec.replicas'],
      'b Apply': ['.spec.replicas'],
    })
  })

  it('orders list items as in the configuration, and keeps other items in their positions', () => {
    const live = { spec: containers({ name: 'x' }, { name: 'a' }, { name: 'y' }, { name: 'b' }) }
    const state = apply({ live, managers: [] }, 'a', containers({ name: 'b' }, { name: 'a' }))
    const names = JSON.stringify(specOf(state)).match(/"name":"."/g)
    expect(names?.map((text) => text.at(-2)).join('')).toBe('xbya')
  })

  it('leaves the object and its managers unchanged when the same configuration is applied again', () => {
    const state = apply(emptyState, 'a', { replicas: 2 })
    const again = serverSideApply(
      type,
      { ...state, configuration: { spec: { replicas: 2 } }, force: false },
      writer('a', 9),
    )
    expect(again).toEqual({ ok: true, object: state.live, managers: state.managers })
  })
})
