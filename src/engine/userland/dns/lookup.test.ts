import { describe, expect, it } from 'vitest'
import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { glibcLookup, type MuslLookupDeps, muslLookup } from './lookup'
import { decodeMessages, encodeMessage, headerBits, type ResponseCode } from './message'
import { parseResolvConf } from './resolver'

const oneServer = 'search a.svc svc\nnameserver 10.96.0.10\noptions ndots:2'
const twoServers = `${oneServer} attempts:1\nnameserver 10.96.0.11`

/** Returns an address, a response code, `long` for a truncated response, or undefined for none. */
type Respond = (name: string, server: string) => string | undefined

function responseTo(packet: string, text: string, protocol: string): string {
  const isLong = text === 'long' && protocol === 'udp'
  const isCode = /^[A-Z]+$/.test(text)
  const data = text === 'long' ? '10.0.0.9' : text
  const responses = (decodeMessages(packet) ?? []).map((query) => ({
    ...query,
    bits: headerBits.qr | (isLong ? headerBits.tc : 0),
    code: (isCode ? text : 'NOERROR') as ResponseCode,
    answers:
      isCode || isLong || query.type !== 'A' ? [] : [{ name: query.name, type: 'A', ttl: 1, data }],
  }))
  return responses.map(encodeMessage).join('')
}

/** Returns a function that resolves a name against fake servers, in virtual time. */
const resolverOf =
  (lookup: typeof muslLookup) =>
  (name: string, respond: Respond, conf = oneServer) => {
    const queried: string[] = []
    const timers: { at: Micros; fire: () => void }[] = []
    let now = 0
    const after = <T>(delay: Micros, value: T) => {
      const future = new Future<T>()
      timers.push({ at: now + delay, fire: () => future.resolve(value) })
      return future
    }
    const deps: MuslLookupDeps = {
      settings: parseResolvConf(conf),
      newId: () => 2,
      sleep: (span) => after(span, undefined),
      send: (server, protocol, packet, timeout) => {
        const queriedName = decodeMessages(packet)?.[0]?.name ?? ''
        queried.push(`${queriedName}${server.slice(-1)}${protocol === 'tcp' ? ' tcp' : ''}`)
        const text = respond(queriedName, server)
        return after(text ? 0 : timeout, text && responseTo(packet, text, protocol))
      },
    }
    const result = lookup(name, deps)
    while (!result.done) {
      const timer = timers.sort((a, b) => a.at - b.at).shift()!
      now = timer.at
      timer.fire()
    }
    const found = result.value?.ok ? result.value.value.join() : result.value?.error
    return { found, queried, seconds: now / seconds(1) }
  }

const glibc = resolverOf(glibcLookup)
const musl = resolverOf(muslLookup)
const only =
  (known: string, otherwise = 'NXDOMAIN'): Respond =>
  (name) =>
    name === known ? '10.0.0.1' : otherwise

describe.each(Object.entries({ glibc, musl }))('%s', (_, resolve) => {
  it('finds a name through the search list', () => {
    expect(resolve('web', only('web.svc.'))).toEqual({
      found: '10.0.0.1',
      queried: ['web.a.svc.0', 'web.svc.0'],
      seconds: 0,
    })
  })

  it.each([
    ['NXDOMAIN', 'name'],
    ['SERVFAIL', 'again'],
    ['REFUSED', 'again'],
    [undefined, 'again'],
  ])('fails after %s with the error "%s"', (code, error) => {
    expect(resolve('web', () => code).found).toBe(error)
  })

  it('retries over TCP if the UDP response is truncated', () => {
    expect(resolve('web.', () => 'long')).toMatchObject({
      found: '10.0.0.9',
      queried: ['web.0', 'web.0 tcp'],
    })
  })
})

describe('glibc and musl', () => {
  it('give up after 20 and 5 seconds if DNS is blocked', () => {
    expect(glibc('web', () => undefined)).toMatchObject({
      queried: ['web.a.svc.0', 'web.a.svc.0', 'web.0', 'web.0'],
      seconds: 20,
    })
    expect(musl('web', () => undefined)).toMatchObject({
      queried: ['web.a.svc.0', 'web.a.svc.0'],
      seconds: 5,
    })
  })

  it('differ in whether a name with ndots dots gets the search list', () => {
    expect(glibc('db-0.db.a', only('db-0.db.a.svc.')).found).toBe('10.0.0.1')
    expect(musl('db-0.db.a', only('db-0.db.a.svc.'))).toMatchObject({
      found: 'name',
      queried: ['db-0.db.a.0'],
    })
  })

  it.each([
    ['NOERROR', 'name'],
    ['SERVFAIL', 'again'],
  ])('differ in whether a search continues after an empty %s', (code, error) => {
    expect(glibc('web', only('web.svc.', code)).found).toBe('10.0.0.1')
    expect(musl('web', only('web.svc.', code)).found).toBe(error)
  })

  it('query the servers in turn and at once', () => {
    const second: Respond = (_, server) => (server.endsWith('1') ? '10.0.0.1' : undefined)
    expect(glibc('web', second, twoServers)).toMatchObject({ found: '10.0.0.1', seconds: 5 })
    expect(musl('web', second, twoServers)).toMatchObject({ found: '10.0.0.1', seconds: 0 })
  })
})
