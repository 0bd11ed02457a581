import { expect, it } from 'vitest'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { Facts } from '../diagnosis/facts'
import { IndexedObjects } from '../diagnosis/object-store'
import { waitOf } from './waits'

it("doesn't call the API unreachable while a full etcd still answers reads", () => {
  const id = 'control-plane'
  const entry: Entry = { id, type: id, state: 'stuck', cause: { type: 'etcdFull' } }
  expect(waitOf(entry, { objects: new IndexedObjects() } as Facts)).toMatchObject({
    phase: 'waiting for',
    purpose: 'for space in etcd',
  })
})
