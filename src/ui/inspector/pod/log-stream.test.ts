import { expect, it, onTestFinished, vi } from 'vitest'
import type { ApiRequest } from '#engine/client/request'
import type { Transport, WatchSink } from '#engine/client/transport'
import { streamLog } from './log-stream'

it('keeps the last lines, and reopens a stream that ended or failed', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const sinks: WatchSink[] = []
  const watch = (request: ApiRequest, sink: WatchSink) => {
    expect(request.query).toEqual({ container: 'web', follow: 'true' })
    sinks.push(sink)
    return { close() {} }
  }
  const shown: (string | number)[] = []
  const stream = streamLog(
    { watch } as Transport,
    { method: 'GET', path: '/log', query: { container: 'web' } },
    {
      linesMax: 2,
      onText: (text) => shown.push(text),
      onError: ({ status }) => shown.push(status),
    },
  )
  for (const chunk of ['a\nb', '\n', 'c\n']) sinks[0]?.onText?.(chunk)
  sinks[0]?.onClose({ status: 200, body: undefined })
  vi.runAllTimers()
  sinks[1]?.onClose({ status: 400, body: {} })
  vi.runAllTimers()
  sinks[2]?.onText?.('restarted\n')
  vi.runAllTimers()
  stream.close()
  expect(shown).toEqual(['b\nc\n', 400, 'restarted\n'])
})
