import { describe, expect, it } from 'vitest'
import { Future } from '../../sim/task'
import { seconds } from '../../sim/time'
import { decodeMessages, encodeMessage, headerBits, type ResponseCode } from './message'
import { candidateNames, parseResolvConf, resolveHostName } from './resolver'

const pod = parseResolvConf(`search a.svc.cluster.local svc.cluster.local
nameserver 10.96.0.10
nameserver 10.96.0.11
options ndots:5 timeout:2 attempts:1`)

describe('resolv.conf', () => {
  it('is parsed into servers, a search list and options', () => {
    expect(pod).toEqual({
      servers: ['10.96.0.10', '10.96.0.11'],
      search: ['a.svc.cluster.local', 'svc.cluster.local'],
      ndots: 5,
      timeout: seconds(2),
      attempts: 1,
    })
    expect(parseResolvConf('')).toMatchObject({ servers: ['127.0.0.1'], ndots: 1, attempts: 2 })
  })

  it.each([
    ['web', ['web.a.svc.cluster.local.', 'web.svc.cluster.local.', 'web.']],
    ['web.', ['web.']],
    ['a.b.c.d.e.f', ['a.b.c.d.e.f.', 'a.b.c.d.e.f.a.svc.cluster.local.']],
  ])('%s is expanded with the search list in the right order', (name, names) => {
    expect(candidateNames(name, pod).slice(0, names.length)).toEqual(names)
  })
})

/**
 * Resolves a name against fake servers. For each name and server, `respond` returns an address, a
 * response code, `long` for a truncated UDP response, or undefined for no response.
 */
function resolveName(name: string, respond: (name: string, server: string) => string | undefined) {
  const queried: string[] = []
  const queryServer = (server: string, protocol: string, packet: string) => {
    const response = new Future<string | undefined>()
    const queries = decodeMessages(packet) ?? []
    const [query] = queries
    queried.push(`${query?.name}${server.slice(-1)}${protocol === 'tcp' ? ' tcp' : ''}`)
    const text = respond(query?.name ?? '', server)
    const isLong = text === 'long' && protocol === 'udp'
    const isCode = /^[A-Z]+$/.test(text ?? '')
    const address = text === 'long' ? '10.0.0.9' : text
    const responses = queries.map((query) => ({
      ...query,
      bits: headerBits.qr | (isLong ? headerBits.tc : 0),
      code: (isCode ? text : 'NOERROR') as ResponseCode,
      answers:
        isCode || isLong || query.type !== 'A'
          ? []
          : [{ name: query.name, type: 'A', ttl: 1, data: address as string }],
    }))
    response.resolve(text === undefined ? undefined : responses.map(encodeMessage).join(''))
    return response
  }
  const found = resolveHostName(name, pod, queryServer, () => 2)
  return { found: found.value, queried }
}

describe('name resolution', () => {
  it('finds a name through the search list', () => {
    const { found, queried } = resolveName('web', (name) =>
      name === 'web.svc.cluster.local.' ? '10.0.0.1' : 'NXDOMAIN',
    )
    expect(found).toEqual({ ok: true, value: ['10.0.0.1'] })
    expect(queried).toEqual(['web.a.svc.cluster.local.0', 'web.svc.cluster.local.0'])
  })

  it('fails permanently if every candidate gets NXDOMAIN', () => {
    expect(resolveName('web', () => 'NXDOMAIN').found).toEqual({ ok: false, error: 'name' })
  })

  it('tries the next server if one does not respond', () => {
    const { found, queried } = resolveName('web', (_, server) =>
      server.endsWith('1') ? '10.0.0.1' : undefined,
    )
    expect(found).toMatchObject({ ok: true })
    expect(queried).toEqual(['web.a.svc.cluster.local.0', 'web.a.svc.cluster.local.1'])
  })

  it.each([undefined, 'SERVFAIL'])('fails temporarily if all servers return %s', (rcode) => {
    expect(resolveName('web', () => rcode).found).toEqual({ ok: false, error: 'again' })
  })

  it('retries over TCP if the UDP response is truncated', () => {
    const { found, queried } = resolveName('web.', () => 'long')
    expect(found).toEqual({ ok: true, value: ['10.0.0.9'] })
    expect(queried).toEqual(['web.0', 'web.0 tcp'])
  })
})
