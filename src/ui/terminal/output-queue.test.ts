import { expect, it } from 'vitest'
import { OutputQueue, SCROLLBACK_LINES } from './output-queue'

/** Creates a queue in front of a screen that parses nothing until `drain` is called. */
function slowScreen() {
  const pending: (() => void)[] = []
  let shown = ''
  let drains = 0
  const write = (data: string | Uint8Array, onParsed: () => void) => {
    shown += typeof data === 'string' ? data : new TextDecoder().decode(data)
    pending.push(onParsed)
  }
  const queue = new OutputQueue({ write }, () => drains++)
  const drain = () => {
    while (pending.length > 0) pending.shift()?.()
    return { shown, drains }
  }
  return { queue, pending, drain }
}

const bytes = (text: string) => new TextEncoder().encode(text)

it('writes everything in order, one chunk at a time', () => {
  const { queue, pending, drain } = slowScreen()
  const long = 'x'.repeat(100_000)
  queue.write(bytes(long))
  queue.write('ü')
  expect([pending.length, queue.isDrained]).toEqual([1, false])
  expect(drain()).toEqual({ shown: `${long}ü`, drains: 1 })
  expect(queue.isDrained).toBe(true)
})

it.each([
  ['short lines', 'y\n', 2 * SCROLLBACK_LINES],
  ['one long line', 'yy', 200 * SCROLLBACK_LINES],
])('skips %s that would scroll out of reach', (_, unit, scrollbackBytes) => {
  const { queue, drain } = slowScreen()
  const megabyte = bytes(unit.repeat(500_000))
  for (let count = 0; count < 5; count += 1) queue.write(megabyte)
  queue.write('$ ')
  const { shown } = drain()
  expect(shown.length).toBeGreaterThan(scrollbackBytes)
  expect(shown.length).toBeLessThan(scrollbackBytes + 20_000)
  expect(shown.slice(-4)).toBe(`${unit}$ `)
})

it('discards the backlog except for its end', () => {
  const { queue, drain } = slowScreen()
  queue.write(bytes('yy'.repeat(500_000)))
  queue.discard()
  queue.write(bytes(`${'yy'.repeat(500_000)}$ `))
  const { shown } = drain()
  expect(shown.length).toBeLessThan(20_000)
  expect(shown.slice(-4)).toBe('yy$ ')
  queue.write(bytes('z'.repeat(100_000)))
  expect(drain().shown.length).toBe(shown.length + 100_000)
})
