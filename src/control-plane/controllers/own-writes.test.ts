import { describe, expect, it } from 'vitest'
import { OwnWrites } from './own-writes'

const object = (name: string, resourceVersion = '1') => ({
  metadata: { namespace: 'default', name, resourceVersion },
})

describe('ConsistencyStore', () => {
  it("blocks a sync until every cache has observed the owner's writes", () => {
    const writes = new OwnWrites()
    const pods = { resourceVersion: '9' }
    const sets = { resourceVersion: '10' }
    writes.wrote(object('web'), pods, object('web-1', '12'))
    writes.wrote(object('web'), pods, object('web-2', '11'))
    writes.wrote(object('web'), sets, object('web', '13'))
    expect(writes.areSeen('default/web')).toBe(false)
    expect(writes.areSeen('default/other')).toBe(true)
    pods.resourceVersion = '12'
    expect(writes.areSeen('default/web')).toBe(false)
    sets.resourceVersion = '100'
    expect(writes.areSeen('default/web')).toBe(true)
  })

  it('forgets the writes of a deleted owner', () => {
    const writes = new OwnWrites()
    writes.wrote(object('web'), { resourceVersion: '' }, object('web', '5'))
    writes.forget('default/web')
    expect(writes.areSeen('default/web')).toBe(true)
  })
})
