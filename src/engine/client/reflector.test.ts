import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type KubeObject, keyOf } from '../api/object'
import { Reflector } from './reflector'
import type { WatchEvent } from './request'

interface Thing extends KubeObject {
  readonly colour: string
}

interface ThingSpec {
  readonly name: string
  readonly version: number
  readonly uid?: string
  readonly colour?: string
}

const thing = ({ name, version, uid = name, colour = '' }: ThingSpec): Thing => ({
  metadata: { namespace: 'default', name, uid, resourceVersion: String(version) },
  colour,
})

/**
 * A handler that rebuilds the store from its notifications, and fails the test if they are
 * inconsistent.
 */
class RecordingHandler {
  readonly objects = new Map<string, Thing>()
  readonly notifications: string[] = []
  readonly #reflector: Reflector<Thing>

  constructor(reflector: Reflector<Thing>) {
    this.#reflector = reflector
    reflector.addHandler(this)
  }

  onAdd(object: Thing): void {
    const key = keyOf(object)
    expect(this.objects.has(key)).toBe(false)
    this.objects.set(key, object)
    this.#record('add', object)
  }

  onUpdate(object: Thing, old: Thing): void {
    const key = keyOf(object)
    expect(this.objects.get(key)).toBe(old)
    expect(object.metadata.uid).toBe(old.metadata.uid)
    expect(object.metadata.resourceVersion).not.toBe(old.metadata.resourceVersion)
    this.objects.set(key, object)
    this.#record('update', object)
  }

  onDelete(object: Thing): void {
    const key = keyOf(object)
    expect(this.objects.get(key)?.metadata.uid).toBe(object.metadata.uid)
    this.objects.delete(key)
    this.#record('delete', object)
  }

  #record(type: string, { metadata }: Thing): void {
    this.notifications.push(`${type} ${metadata.uid}@${metadata.resourceVersion}`)
    expectIndexesOf(this.#reflector)
  }
}

const colourNames = ['red', 'green', 'blue']

function expectIndexesOf(reflector: Reflector<Thing>): void {
  for (const colour of colourNames) {
    const keys = reflector.byIndex('colour', colour).map(keyOf).sort()
    const expected = [...reflector.values()].filter((thing) => thing.colour === colour)
    expect(keys).toEqual(expected.map(keyOf).sort())
  }
}

function setUp() {
  const reflector = new Reflector<Thing>()
  reflector.addIndex('colour', ({ colour }) => colour)
  return { reflector, listener: new RecordingHandler(reflector) }
}

/**
 * A step of the property test: a change on the server, a bookmark, the loss of the watch, or a
 * relist.
 */
type Step =
  | { readonly type: 'put'; readonly name: string; readonly colour: string }
  | { readonly type: 'delete' | 'recreate'; readonly name: string }
  | { readonly type: 'bookmark' | 'lose' | 'list' }

const names = fc.constantFrom('a', 'b', 'c', 'd')
const colour = fc.constantFrom('', ...colourNames)
const stepArbitrary: fc.Arbitrary<Step> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ type: fc.constant('put' as const), name: names, colour }) },
  fc.record({ type: fc.constantFrom('delete' as const, 'recreate' as const), name: names }),
  fc.record({ type: fc.constantFrom('bookmark' as const, 'lose' as const, 'list' as const) }),
)

/** A model of the collection on the server, which produces the watch events for each step. */
class Collection {
  readonly objects = new Map<string, Thing>()
  version = 1

  change(step: Step): WatchEvent<Thing>[] {
    this.version++
    if (step.type === 'bookmark') {
      return [{ type: 'BOOKMARK', object: thing({ name: '', version: this.version }) }]
    }
    if (!('name' in step)) return []
    const old = this.objects.get(step.name)
    if (step.type === 'put') {
      const uid = old?.metadata.uid ?? `${step.name}-${this.version}`
      return [this.#put(thing({ ...step, uid, version: this.version }), old ? 'MODIFIED' : 'ADDED')]
    }
    if (!old) return []
    this.objects.delete(step.name)
    const last = { ...old, metadata: { ...old.metadata, resourceVersion: String(this.version) } }
    const events: WatchEvent<Thing>[] = [{ type: 'DELETED', object: last }]
    if (step.type === 'delete') return events
    const uid = `${step.name}-${++this.version}`
    const recreated = thing({ name: step.name, uid, version: this.version, colour: 'blue' })
    return [...events, this.#put(recreated, 'ADDED')]
  }

  #put(object: Thing, type: 'ADDED' | 'MODIFIED'): WatchEvent<Thing> {
    this.objects.set(object.metadata.name, object)
    return { type, object }
  }
}

describe('reflector', () => {
  it('C2 C4 C5 C6 notifies handlers consistently for any sequence of lists, events and gaps', () => {
    fc.assert(
      fc.property(fc.array(stepArbitrary, { maxLength: 40 }), (steps) => {
        const { reflector, listener: handler } = setUp()
        const server = new Collection()
        reflector.replace([], '1')
        let lost = false
        for (const step of steps) {
          const events = server.change(step)
          if (step.type === 'lose') {
            lost = true
            reflector.expire()
          }
          if (step.type === 'list') {
            reflector.replace([...server.objects.values()], String(server.version))
            lost = false
          }
          if (lost) continue
          for (const event of events) expect(reflector.applyEvent(event)).toBe(true)
          const keys = [...server.objects.values()].map((object) => [keyOf(object), object])
          const expected = Object.fromEntries(keys)
          const held = [...reflector.values()].map((object) => [keyOf(object), object])
          expect(Object.fromEntries(held)).toEqual(expected)
          expect(Object.fromEntries(handler.objects)).toEqual(expected)
          expectIndexesOf(reflector)
        }
        const late = new RecordingHandler(reflector)
        expect(late.objects).toEqual(handler.objects)
      }),
      { numRuns: 150, seed: 7 },
    )
  })

  it('C3 does not notify handlers of a relist without changes', () => {
    const { reflector, listener: handler } = setUp()
    reflector.replace([thing({ name: 'a', version: 5 })], '9')
    reflector.replace([thing({ name: 'a', version: 5 })], '12')
    expect(handler.notifications).toEqual(['add a@5'])
    expect(reflector.nextAction()).toEqual({ type: 'watch', resourceVersion: '12' })
  })

  it.each([
    ['in a list', (r: Reflector<Thing>, recreated: Thing) => r.replace([recreated], '9')],
    [
      'in an event',
      (r: Reflector<Thing>, object: Thing) => void r.applyEvent({ type: 'MODIFIED', object }),
    ],
  ])('C4 delivers a changed uid %s as a delete and an add', (_, deliver) => {
    const { reflector, listener: handler } = setUp()
    reflector.replace([thing({ name: 'a', uid: 'first', version: 3 })], '3')
    deliver(reflector, thing({ name: 'a', uid: 'second', version: 9 }))
    expect(handler.notifications).toEqual(['add first@3', 'delete first@3', 'add second@9'])
  })

  it('C2 delivers the final state of a deleted object', () => {
    const { reflector, listener: handler } = setUp()
    reflector.replace([thing({ name: 'a', version: 3 })], '3')
    reflector.applyEvent({ type: 'DELETED', object: thing({ name: 'a', version: 4 }) })
    reflector.applyEvent({ type: 'DELETED', object: thing({ name: 'never', version: 5 }) })
    expect(handler.notifications).toEqual(['add a@3', 'delete a@4'])
    expect(reflector.resourceVersion).toBe('5')
  })

  it('C5 fills an index that is added late', () => {
    const reflector = new Reflector<Thing>()
    reflector.replace([thing({ name: 'a', version: 1, colour: 'red' })], '1')
    reflector.addIndex('colour', ({ colour }) => colour)
    expectIndexesOf(reflector)
    expect(reflector.byIndex('colour', 'red')).toHaveLength(1)
    expect(reflector.byIndex('no such index', 'red')).toEqual([])
  })

  it('C6 lists any state first, then from the last resourceVersion seen, then the latest state', () => {
    const { reflector } = setUp()
    expect(reflector.nextAction()).toEqual({ type: 'list', resourceVersion: '0' })
    reflector.replace([], '3')
    reflector.applyEvent({ type: 'BOOKMARK', object: thing({ name: '', version: 8 }) })
    expect(reflector.nextAction()).toEqual({ type: 'watch', resourceVersion: '8' })
    const error = { kind: 'Status', code: 410 } as unknown as Thing
    expect(reflector.applyEvent({ type: 'ERROR', object: error })).toBe(false)
    expect(reflector.nextAction()).toEqual({ type: 'list', resourceVersion: '8' })
    reflector.listLatest()
    expect(reflector.nextAction()).toEqual({ type: 'list', resourceVersion: '' })
    reflector.replace([], '20')
    reflector.expire()
    expect(reflector.nextAction()).toEqual({ type: 'list', resourceVersion: '20' })
  })
})
