import { expect, it } from 'vitest'
import { eventText } from './step'

it.each([
  ['net.reply', '', 'master-1 received the response to one of its requests.'],
  ['raft.MsgVote', '', 'master-1 was asked to vote for a new etcd leader.'],
  ['raft.MsgSnap', '', 'master-1 received a message from another etcd member.'],
  ['kubelet.probe', 'kubelet', 'kubelet on master-1 probed a container.'],
  ['etcd.compact', 'kube-apiserver', 'kube-apiserver on master-1 ran a background task.'],
  ['lab.command', '', 'The simulation ran one event.'],
])('describes the event %s without its internal name', (kind, process, text) => {
  const record = { id: 1, cause: 0, time: 0, machine: 'master-1', process, kind, detail: '' }
  expect(eventText(record)).toBe(text)
})
