import { describe, expect, it } from 'vitest'
import { Future } from '../../sim/task'
import { seconds } from '../../sim/time'
import { decodeMessages, encodeMessage, headerBits, type ResponseCode } from './message'
import { lookUp, namesToAsk, readResolver } from './resolver'

const pod = readResolver(`search a.svc.cluster.local svc.cluster.local
nameserver 10.96.0.10
nameserver 10.96.0.11
options ndots:5 timeout:2 attempts:1`)

describe('resolv.conf', () => {
  it('is parsed into servers, a search list and options', () => {
    expect(pod).toEqual({
      servers: ['10.96.0.10', '10.96.0.11'],
      search: ['a.svc.cluster.local', 'svc.cluster.local'],
      dots: 5,
      patience: seconds(2),
      attempts: 1,
    })
    expect(readResolver('')).toMatchObject({ servers: ['127.0.0.1'], dots: 1, attempts: 2 })
  })

  it.each([
    ['web', ['web.a.svc.cluster.local.', 'web.svc.cluster.local.', 'web.']],
    ['web.', ['web.']],
    ['a.b.c.d.e.f', ['a.b.c.d.e.f.', 'a.b.c.d.e.f.a.svc.cluster.local.']],
  ])('%s is expanded with the search list in the right order', (name, names) => {
    expect(namesToAsk(name, pod).slice(0, names.length)).toEqual(names)
  })
})

/**
 * Resolves a name against fake servers. For each name and server, `respond` returns an address, a
 * response code, `long` for a truncated UDP response, or undefined for no response.
 */
function find(name: string, said: (name: string, server: string) => string | undefined) {
  const asked: string[] = []
  const ask = (server: string, protocol: string, packet: string) => {
    const answer = new Future<string | undefined>()
    const questions = decodeMessages(packet) ?? []
    const [question] = questions
    asked.push(`${question?.name}${server.slice(-1)}${protocol === 'tcp' ? ' tcp' : ''}`)
    const text = said(question?.name ?? '', server)
    const isLong = text === 'long' && protocol === 'udp'
    const isCode = /^[A-Z]+$/.test(text ?? '')
    const address = text === 'long' ? '10.0.0.9' : text
    const told = questions.map((one) => ({
      ...one,
      bits: headerBits.qr | (isLong ? headerBits.tc : 0),
      code: (isCode ? text : 'NOERROR') as ResponseCode,
      answers:
        isCode || isLong || one.type !== 'A'
          ? []
          : [{ name: one.name, type: 'A', ttl: 1, data: address as string }],
    }))
    answer.resolve(text === undefined ? undefined : told.map(encodeMessage).join(''))
    return answer
  }
  const found = lookUp(name, pod, ask, () => 2)
  return { found: found.value, asked }
}

describe('name resolution', () => {
  it('finds a name through the search list', () => {
    const { found, asked } = find('web', (name) =>
      name === 'web.svc.cluster.local.' ? '10.0.0.1' : 'NXDOMAIN',
    )
    expect(found).toEqual({ ok: true, value: ['10.0.0.1'] })
    expect(asked).toEqual(['web.a.svc.cluster.local.0', 'web.svc.cluster.local.0'])
  })

  it('fails permanently if every candidate gets NXDOMAIN', () => {
    expect(find('web', () => 'NXDOMAIN').found).toEqual({ ok: false, fault: 'name' })
  })

  it('tries the next server if one does not respond', () => {
    const { found, asked } = find('web', (_, server) =>
      server.endsWith('1') ? '10.0.0.1' : undefined,
    )
    expect(found).toMatchObject({ ok: true })
    expect(asked).toEqual(['web.a.svc.cluster.local.0', 'web.a.svc.cluster.local.1'])
  })

  it.each([undefined, 'SERVFAIL'])('fails temporarily if all servers return %s', (said) => {
    expect(find('web', () => said).found).toEqual({ ok: false, fault: 'again' })
  })

  it('retries over TCP if the UDP response is truncated', () => {
    const { found, asked } = find('web.', () => 'long')
    expect(found).toEqual({ ok: true, value: ['10.0.0.9'] })
    expect(asked).toEqual(['web.0', 'web.0 tcp'])
  })
})
