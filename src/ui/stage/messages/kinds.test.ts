import { expect, it } from 'vitest'
import { messageKindStyle } from './kinds'

it("gives an external etcd's messages their own marker and legend entry", () => {
  const style = messageKindStyle('etcd')
  expect(style.label).toBe('etcd')
  expect(style.shape).not.toEqual(messageKindStyle('raft').shape)
})
