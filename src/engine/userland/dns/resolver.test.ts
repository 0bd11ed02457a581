import { describe, expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { candidateNames, parseResolvConf } from './resolver'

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
