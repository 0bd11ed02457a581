import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { PODS } from '#engine/api/resources'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport, WatchSink } from '#engine/client/transport'
import { derive } from '../sources/derive'
import { shareStructure } from '../sources/structural-sharing'
import { type ReflectorHealth, reflect } from './reflector'
import { ObjectTable } from './table'

const pod = (name: string, resourceVersion: string, uid = name): Pod => ({
  metadata: { name, namespace: 'default', uid, resourceVersion },
  spec: { containers: [] },
  status: {},
})

/** A fake transport whose list responses and watch events the test supplies. */
class FakeTransport implements Transport {
  readonly lists: ApiResponse[] = []
  readonly requests: ApiRequest[] = []
  readonly watches: { readonly request: ApiRequest; readonly sink: WatchSink<Pod> }[] = []

  async send<T>(request: ApiRequest): Promise<ApiResponse<T>> {
    this.requests.push(request)
    return this.lists.shift() as ApiResponse<T>
  }

  watch<T>(request: ApiRequest, sink: WatchSink<T>) {
    this.watches.push({ request, sink: sink as unknown as WatchSink<Pod> })
    return { close() {} }
  }

  connect() {
    return { send() {} }
  }
}

function listOf(version: string, items: readonly Pod[], continueToken = ''): ApiResponse {
  return {
    status: 200,
    body: { metadata: { resourceVersion: version, continue: continueToken }, items },
  }
}

async function start(lists: readonly ApiResponse[]) {
  const transport = new FakeTransport()
  transport.lists.push(...lists)
  const table = new ObjectTable<Pod>(() => {})
  const timers: { action: () => void; wait: number }[] = []
  const health: ReflectorHealth[] = []
  reflect({
    transport,
    resource: PODS,
    sink: table,
    onHealth: (h) => health.push(h),
    schedule: (action, wait) => {
      timers.push({ action, wait })
      return () => {}
    },
  })
  await settle()
  const names = () => {
    table.flush()
    return table.all().map((p) => p.metadata.name)
  }
  return { transport, table, timers, health, names }
}

const settle = () => new Promise((resolve) => setTimeout(resolve, 0))

describe('reflect', () => {
  it("lists page by page, then watches from the list's resourceVersion", async () => {
    const { transport, names } = await start([
      listOf('5', [pod('a', '1')], 'next'),
      listOf('7', [pod('b', '2')]),
    ])
    expect(names()).toEqual(['a', 'b'])
    expect(transport.requests[1]!.query).toMatchObject({ continue: 'next' })
    expect(transport.watches[0]!.request.query).toMatchObject({
      watch: 'true',
      resourceVersion: '7',
    })
    const { sink } = transport.watches[0]!
    sink.onEvent({ type: 'ADDED', object: pod('c', '8') })
    sink.onEvent({ type: 'DELETED', object: pod('a', '9') })
    expect(names()).toEqual(['b', 'c'])
  })

  it('resumes a broken watch from its last event or bookmark, with exponential back-off', async () => {
    const { transport, timers, health } = await start([listOf('7', [])])
    transport.watches[0]!.sink.onEvent({ type: 'BOOKMARK', object: pod('', '42') })
    transport.watches[0]!.sink.onClose({ status: 0, body: { message: 'reset' } })
    expect(health.at(-1)).toEqual({ state: 'lost', code: 0, message: 'reset' })
    timers.at(-1)!.action()
    expect(transport.watches[1]!.request.query).toMatchObject({ resourceVersion: '42' })
    transport.watches[1]!.sink.onClose({ status: 0, body: {} })
    expect(timers.map((t) => t.wait)).toEqual([250, 500])
    timers.at(-1)!.action()
    transport.watches[2]!.sink.onOpen?.()
    expect(health.at(-1)).toEqual({ state: 'live' })
  })

  it.each([
    [
      'an ERROR event',
      (sink: WatchSink<Pod>) => {
        sink.onEvent({ type: 'ERROR', object: { code: 410 } as unknown as Pod })
        sink.onClose({ status: 200, body: {} })
      },
    ],
    ['the HTTP status', (sink: WatchSink<Pod>) => sink.onClose({ status: 410, body: {} })],
  ])('relists when %s reports an expired resourceVersion', async (_, expire) => {
    const { transport, names } = await start([
      listOf('7', [pod('a', '1')]),
      listOf('90', [pod('b', '80')]),
    ])
    transport.watches[0]!.sink.onEvent({ type: 'BOOKMARK', object: pod('', '8') })
    expire(transport.watches[0]!.sink)
    await settle()
    expect(names()).toEqual(['b'])
    expect(transport.watches[1]!.request.query).toMatchObject({ resourceVersion: '90' })
  })

  it('stores each page on arrival, and drops objects only after a complete list', async () => {
    const { transport, table, names } = await start([listOf('7', [pod('a', '1'), pod('b', '2')])])
    const { sink } = transport.watches[0]!
    sink.onEvent({ type: 'BOOKMARK', object: pod('', '8') })
    transport.lists.push(listOf('9', [pod('c', '9')], 'next'), { status: 410, body: {} })
    sink.onClose({ status: 410, body: {} })
    await settle()
    expect(names()).toEqual(['a', 'b', 'c'])
    table.retain(new Set(['default/c']))
    expect(names()).toEqual(['c'])
  })

  it('backs off before relisting if the watch expires without any event', async () => {
    const { transport, timers } = await start([listOf('7', [])])
    transport.watches[0]!.sink.onClose({ status: 410, body: {} })
    await settle()
    expect([transport.requests.length, timers.length]).toEqual([1, 1])
  })

  it('resumes the watch after an ERROR event other than 410', async () => {
    const { transport, timers } = await start([listOf('7', [])])
    const { sink } = transport.watches[0]!
    sink.onEvent({ type: 'ERROR', object: { code: 500 } as unknown as Pod })
    sink.onClose({ status: 200, body: {} })
    timers.at(-1)!.action()
    expect(transport.watches[1]!.request.query).toMatchObject({ resourceVersion: '7' })
  })

  it('keeps its objects while the server is unreachable', async () => {
    const { transport, timers, names } = await start([
      listOf('7', [pod('a', '1')]),
      { status: 0, body: {} },
    ])
    transport.watches[0]!.sink.onEvent({ type: 'BOOKMARK', object: pod('', '8') })
    transport.watches[0]!.sink.onClose({ status: 410, body: {} })
    await settle()
    expect(names()).toEqual(['a'])
    transport.lists.push(listOf('9', []))
    timers.at(-1)!.action()
    await settle()
    expect(names()).toEqual([])
  })
})

describe('ObjectTable', () => {
  it('publishes changes together on flush, and notifies only the affected keys', () => {
    let pending = 0
    const table = new ObjectTable<Pod>(() => {
      pending += 1
    })
    const notified: string[] = []
    table.subscribeKey('default/a', () => notified.push('a'))
    table.subscribeKey('default/b', () => notified.push('b'))
    table.put(pod('a', '1'))
    table.put(pod('c', '1'))
    expect([pending, table.get('default/a')]).toEqual([1, undefined])
    for (const notify of table.flush()) notify()
    expect(notified).toEqual(['a'])
    const before = table.all()
    table.put(pod('a', '1'))
    expect(table.flush()).toEqual([])
    expect(table.all()).toBe(before)
  })

  it('drops pending objects that a newer list does not contain', () => {
    const table = new ObjectTable<Pod>(() => {})
    table.put(pod('old', '1'))
    table.put(pod('new', '2'))
    table.retain(new Set(['default/new']))
    table.flush()
    expect(table.all().map((p) => p.metadata.name)).toEqual(['new'])
  })

  it('reports the old and new state of changed objects only', () => {
    const table = new ObjectTable<Pod>(() => {})
    const notified: (readonly (string | undefined)[])[] = []
    table.put(pod('a', '1'))
    table.put(pod('b', '1'))
    table.flush()
    table.subscribeChanges((changes) => {
      for (const { key, before, now } of changes) {
        notified.push([key, before?.metadata.resourceVersion, now?.metadata.resourceVersion])
      }
    })
    table.put(pod('a', '1'))
    table.put(pod('b', '2'))
    table.remove(pod('a', '3'))
    table.flush()
    expect(notified).toEqual([
      ['default/a', '1', undefined],
      ['default/b', '1', '2'],
    ])
  })
})

describe('derive', () => {
  it('computes once per change and keeps the identity of equal parts', () => {
    const table = new ObjectTable<Pod>(() => {})
    let computed = 0
    const names = derive([table], () => {
      computed += 1
      return table.all().map((p) => ({ name: p.metadata.name }))
    })
    table.put(pod('a', '1'))
    table.flush()
    const first = names.get()
    names.get()
    expect(computed).toBe(1)
    table.put(pod('a', '2'))
    table.flush()
    expect(names.get()).toBe(first)
    table.put(pod('b', '3'))
    table.flush()
    expect(names.get()[0]).toBe(first[0])
  })
})

describe('shareStructure', () => {
  it('reuses equal parts and replaces changed ones', () => {
    const before = { a: { x: 1 }, b: [{ y: 1 }, { y: 2 }] }
    const after = shareStructure(before, { a: { x: 1 }, b: [{ y: 1 }, { y: 3 }] })
    expect(after.a).toBe(before.a)
    expect(after.b[0]).toBe(before.b[0])
    expect(after.b[1]).toEqual({ y: 3 })
    expect(shareStructure(before, { a: { x: 1 }, b: [{ y: 1 }, { y: 2 }] })).toBe(before)
    const map = new Map([[1, 2]])
    expect(shareStructure(new Map(), map)).toBe(map)
  })
})
