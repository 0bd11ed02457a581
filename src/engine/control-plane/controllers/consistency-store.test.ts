import { describe, expect, it } from 'vitest'
import { ConsistencyStore } from './consistency-store'

const object = (name: string, resourceVersion = '1') => ({
  metadata: { namespace: 'default', name, resourceVersion },
})

describe('ConsistencyStore', () => {
  it("blocks a sync until every cache has observed the owner's writes", () => {
    const writes = new ConsistencyStore()
    const pods = { resourceVersion: '9' }
    const sets = { resourceVersion: '10' }
    writes.recordWrite(object('web'), pods, object('web-1', '12'))
    writes.recordWrite(object('web'), pods, object('web-2', '11'))
    writes.recordWrite(object('web'), sets, object('web', '13'))
    expect(writes.isCaughtUp('default/web')).toBe(false)
    expect(writes.isCaughtUp('default/other')).toBe(true)
    pods.resourceVersion = '12'
    expect(writes.isCaughtUp('default/web')).toBe(false)
    sets.resourceVersion = '100'
    expect(writes.isCaughtUp('default/web')).toBe(true)
  })

  it('forgets the writes of a deleted owner', () => {
    const writes = new ConsistencyStore()
    writes.recordWrite(object('web'), { resourceVersion: '' }, object('web', '5'))
    writes.forget('default/web')
    expect(writes.isCaughtUp('default/web')).toBe(true)
  })
})
