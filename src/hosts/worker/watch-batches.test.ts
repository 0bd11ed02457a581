import { describe, expect, it } from 'vitest'
import type { WatchEvent } from '#engine/client/request'
import { WatchBatches } from './watch-batches'

/** Parses an event from `TYPE name/uid@resourceVersion`. The uid is optional. */
function event(text: string): WatchEvent {
  const [type, object = ''] = text.split(' ') as [WatchEvent['type'], string | undefined]
  const [identity = '', resourceVersion] = object.split('@')
  const [name, uid] = identity.split('/')
  return { type, object: { metadata: { name, uid, resourceVersion } } }
}

function text({ type, object }: WatchEvent): string {
  const { name, uid, resourceVersion } = (object as { metadata: { [field: string]: string } })
    .metadata
  return `${type} ${uid === undefined ? name : `${name}/${uid}`}@${resourceVersion}`
}

describe('watch batches', () => {
  it.each([
    [
      'keeps only the last change of an object',
      ['MODIFIED a/1@2', 'MODIFIED a/1@3'],
      ['MODIFIED a/1@3'],
    ],
    [
      'reports an added and modified object as added',
      ['ADDED a/1@1', 'MODIFIED a/1@2'],
      ['ADDED a/1@2'],
    ],
    ['a deletion wins', ['MODIFIED a/1@2', 'DELETED a/1@3'], ['DELETED a/1@3']],
    [
      'reports an added and deleted object as deleted',
      ['ADDED a/1@1', 'DELETED a/1@2'],
      ['DELETED a/1@2'],
    ],
    [
      'treats a recreated object as another object',
      ['MODIFIED a/1@2', 'DELETED a/1@3', 'ADDED a/2@4', 'MODIFIED a/2@5'],
      ['DELETED a/1@3', 'ADDED a/2@5'],
    ],
    [
      'reports both deletions of a recreated object',
      ['DELETED a/1@3', 'ADDED a/2@4', 'DELETED a/2@5'],
      ['DELETED a/1@3', 'DELETED a/2@5'],
    ],
    [
      'orders objects by their last event',
      ['MODIFIED a/1@1', 'MODIFIED b/2@2', 'MODIFIED a/1@3'],
      ['MODIFIED b/2@2', 'MODIFIED a/1@3'],
    ],
    [
      'keeps only the last bookmark, in its position',
      ['BOOKMARK @1', 'ADDED a/1@2', 'BOOKMARK @3', 'ADDED b/2@4'],
      ['ADDED a/1@2', 'BOOKMARK @3', 'ADDED b/2@4'],
    ],
    [
      'identifies an object without a uid by its name',
      ['ADDED a@1', 'MODIFIED a@2', 'ADDED b@3'],
      ['ADDED a@2', 'ADDED b@3'],
    ],
  ])('%s', (_, events, expected) => {
    const batches = new WatchBatches()
    for (const item of events) batches.add(7, event(item))
    expect(batches.flush().map(({ id, events }) => [id, events.map(text)])).toEqual([[7, expected]])
    expect(batches.empty).toBe(true)
  })

  it('keeps watches separate, and returns the remaining events of a watch that ends', () => {
    const batches = new WatchBatches()
    batches.add(1, event('ADDED a/1@1'))
    batches.add(2, event('DELETED a/1@2'))
    expect(batches.take(1)?.events.map(text)).toEqual(['ADDED a/1@1'])
    expect(batches.take(3)).toBeUndefined()
    batches.add(2, event('ADDED a/3@3'))
    const [batch] = batches.flush()
    expect(batch?.id).toBe(2)
    expect(batch?.events.map(text)).toEqual(['DELETED a/1@2', 'ADDED a/3@3'])
    expect(batches.flush()).toEqual([])
  })
})
