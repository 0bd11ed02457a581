import { describe, expect, it } from 'vitest'
import { eventText, objectOfKey } from './step'

describe('describing a step', () => {
  it.each([
    ['/registry/pods/default/web-1', 'Pod default/web-1'],
    ['/registry/apps/deployments/default/web', 'Deployment default/web'],
    ['/registry/nodes/worker-1', 'Node worker-1'],
    [
      '/registry/coordination.k8s.io/leases/kube-node-lease/worker-1',
      'Lease kube-node-lease/worker-1',
    ],
    ['/registry/events/default/web-1.1886725494cbe92d', 'An Event about default/web-1'],
    ['/registry/masterleases/192.168.0.11', '/registry/masterleases/192.168.0.11'],
  ])('names the object at the etcd key %s', (key, name) => expect(objectOfKey(key)).toBe(name))

  it('describes a common event in plain words, and any other by its kind', () => {
    const record = { id: 1, cause: 0, time: 0, machine: 'master-1', process: '', detail: '' }
    expect(eventText({ ...record, kind: 'raft.MsgVote' })).toBe(
      'master-1: a vote request arrives (raft.MsgVote)',
    )
    expect(eventText({ ...record, kind: 'image.pull', process: 'containerd' })).toBe(
      'master-1 · containerd: image.pull',
    )
  })
})
