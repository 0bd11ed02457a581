import {
  asV2,
  confChangeOf,
  type EntrySize,
  type RaftLogEntry,
} from '#engine/control-plane/raft/index'

function varintSize(value: number): number {
  let size = 1
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) size++
  return size
}

const varintFieldSize = (value: number): number => 1 + varintSize(value)

const encoder = new TextEncoder()

function dataSize(entry: RaftLogEntry): number {
  if (entry.data === undefined) return 0
  const change = confChangeOf(entry)
  if (change === undefined) return encoder.encode(String(entry.data)).length
  if (entry.type === 'confChange')
    return varintFieldSize(1) + varintFieldSize(asV2(change).changes[0]?.nodeId ?? 0)
  let size = varintFieldSize(0)
  for (const { nodeId } of asV2(change).changes) {
    const inner = varintFieldSize(0) + varintFieldSize(nodeId)
    size += 1 + varintSize(inner) + inner
  }
  return size
}

/**
 * Returns the size of an entry in etcd's protobuf encoding, so that byte limits take effect at the
 * same entries as in etcd.
 */
export const encodedSize: EntrySize = (entry) => {
  const header = varintFieldSize(0) + varintFieldSize(entry.term) + varintFieldSize(entry.index)
  const data = dataSize(entry)
  return entry.data === undefined ? header : header + 1 + varintSize(data) + data
}
