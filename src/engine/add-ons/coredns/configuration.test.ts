import { describe, expect, it } from 'vitest'
import { unreadOptions } from '../../../testing/rules/option-reads'
import { Future } from '../../sim/task'
import { seconds } from '../../sim/time'
import { type DnsMessage, headerBits, newDnsQuery } from '../../userland/dns/message'
import type { ClusterRecords } from './cluster-records'
import { configure, handlerForPort } from './configuration'
import { parseCorefile } from './corefile'
import { knownDirectives, plugins } from './directives'
import type { DnsReply, DnsUpstream, PluginDeps } from './plugin'
import { flagGap, flagSupport, optionSupport } from './support'

const zone = `$TTL 1h
@   IN SOA ns admin ( 7 ; serial
      2h 1h 2w 5m )
    IN NS  ns
ns  60 IN A 10.3.0.1
www IN CNAME web
web IN A 10.3.0.2
    IN A 10.3.0.3
far IN CNAME a.far.
*.apps IN A 10.3.0.9
`

/** Builds a server from a Corefile. Its fake upstream servers resolve every name under `far.`. */
function server(text: string) {
  const logs: string[] = []
  let time = 0
  /** The upstreams that fail, each with its response code or Go's error. */
  const failing = new Map<string, string>()
  const upstreamQueries: string[] = []
  const deps: PluginDeps = {
    monotonic: () => time,
    wall: () => time,
    random: () => 0,
    recordGap: ({ notice }) => notice,
    log: (level, line) => logs.push(`${level} ${line}`),
    fail: (line) => logs.push(`FATAL ${line}`),
    read: (path) =>
      ({ '/etc/resolv.conf': 'nameserver 9.9.9.9', '/etc/hosts': '10.0.0.7 own.', '/db': zone })[
        path
      ],
    addresses: () => ['10.244.0.2'],
    exchange: ({ address }: DnsUpstream, question: DnsMessage) => {
      const answer = new Future<DnsMessage | string>()
      const { name, type } = question
      upstreamQueries.push(`${name} ${address}`)
      const answers = name.endsWith('far.') ? [{ name, type, ttl: 60, data: '10.5.5.5' }] : []
      const code = answers.length > 0 ? 'NOERROR' : 'NXDOMAIN'
      const bits = headerBits.qr | headerBits.ra
      const failure = name === 'dead.' ? 'i/o timeout' : failing.get(address)
      if (failure === 'SERVFAIL') answer.resolve({ ...question, bits, code: failure })
      else answer.resolve(failure ?? { ...question, bits, code, answers })
      return answer
    },
    cluster: {} as ClusterRecords,
  }
  const source = { file: 'Corefile', text, allowedDirectives: knownDirectives, variables: {} }
  const blocks = parseCorefile({ ...source, read: deps.read })
  const { servers, startupHooks } = configure(blocks, deps, 53)
  const query = (name: string, type = 'A', from = '10.244.0.5'): DnsReply => {
    const message = newDnsQuery(name, type, 7)
    const client = { client: from, port: 4_000, protocol: 'udp', size: 40 } as const
    const reply = handlerForPort(servers, 53)({ message, name, type, ...client })
    return reply instanceof Future ? (reply.value as DnsReply) : reply
  }
  return {
    said: logs,
    failing,
    upstreamQueries,
    starts: startupHooks,
    query,
    /** Returns the answer records as one string, or the response code if there are none. */
    resolve: (name: string, type?: string) => {
      const { answers, code } = query(name, type)
      return answers.map(({ name: owner, data }) => `${owner} ${data}`).join(', ') || code
    },
    advance: (span: number) => {
      time += span
    },
  }
}

describe('plugins', () => {
  it('hosts answers for its own names, and passes other queries on only with fallthrough', () => {
    const lines = 'hosts {\n 10.1.1.1 printer.office\n'
    const passing = server(`. {\n ${lines} fallthrough\n }\n forward . 1.1.1.1\n}`)
    expect(passing.resolve('printer.office.')).toBe('printer.office. 10.1.1.1')
    expect(passing.resolve('own.')).toBe('own. 10.0.0.7')
    expect(passing.resolve('1.1.1.10.in-addr.arpa.', 'PTR')).toContain('printer.office.')
    expect(passing.resolve('printer.office.', 'AAAA')).toBe('NOERROR')
    expect(passing.resolve('a.far.')).toBe('a.far. 10.5.5.5')
    expect(server(`. {\n ${lines} }\n forward . 1.1.1.1\n}`).resolve('a.far.')).toBe('SERVFAIL')
  })

  it('rewrite resolves a different name, and answers with the original name', () => {
    const { resolve } = server(`. {
      rewrite name old.example new.far
      rewrite name suffix .shop .far answer auto
      rewrite name regex (.*)-x\\.org {1}.far answer name (.*)\\.far {1}-x.org
      rewrite stop type ANY TXT
      forward . 1.1.1.1
    }`)
    expect(resolve('old.example.')).toBe('old.example. 10.5.5.5')
    expect(resolve('web.shop.')).toBe('web.shop. 10.5.5.5')
    expect(resolve('db-x.org.')).toBe('db-x.org. 10.5.5.5')
    expect(resolve('other.')).toBe('NXDOMAIN')
  })

  it.each([
    ['prefix old new', 'old.far.'],
    ['substring old new', 'a.old.far.'],
    ['regex (.*)[.]org {1}.far', 'web.org.'],
  ])('rewrite name %s restores the name only with answer auto', (rule, name) => {
    const ownerWith = (options: string) =>
      server(`. {\n rewrite name ${rule} ${options}\n forward . 1.1.1.1\n}`).query(name).answers[0]
    expect(ownerWith('answer auto')?.name).toBe(name)
    expect(ownerWith('')?.name).toMatch(/(new|web)\.far\.$/)
  })

  it('forward tries the next upstream with failover, and the next directive with next', () => {
    const forward = (to: string, option: string) =>
      `forward . ${to} {\n policy sequential\n ${option}\n }\n`
    const codeWith = (directives: string) => {
      const { failing, query } = server(`. {\n${directives}}`)
      failing.set('1.1.1.1', 'SERVFAIL')
      return query('a.far.').code
    }
    expect(codeWith(forward('1.1.1.1 2.2.2.2', ''))).toBe('SERVFAIL')
    expect(codeWith(forward('1.1.1.1 2.2.2.2', 'failover SERVFAIL'))).toBe('NOERROR')
    expect(codeWith(forward('1.1.1.1', '') + forward('2.2.2.2', ''))).toBe('SERVFAIL')
    expect(codeWith(forward('1.1.1.1', 'next SERVFAIL') + forward('2.2.2.2', ''))).toBe('NOERROR')
  })

  it('forward skips an upstream while its health checks fail', () => {
    const { failing, query, advance, upstreamQueries } = server(
      '. {\n forward . 1.1.1.1 2.2.2.2 {\n policy sequential\n }\n}',
    )
    const triedFor = (name: string) => {
      advance(seconds(1))
      query(name)
      return upstreamQueries.filter((line) => line.startsWith(name)).length
    }
    failing.set('1.1.1.1', 'i/o timeout')
    expect(['a.far.', 'b.far.', 'c.far.'].map(triedFor)).toEqual([2, 2, 1])
    failing.clear()
    triedFor('d.far.')
    expect(upstreamQueries.at(-1)).toBe('d.far. 1.1.1.1')
  })

  it.each([
    ['', 'SERVFAIL', undefined],
    ['serve_stale', 'NOERROR', 0],
    ['serve_stale 1h verify', 'NOERROR', 0],
    ['serve_stale 5s', 'SERVFAIL', undefined],
    ['serve_stale\n keepttl', 'NOERROR', 30],
  ])('cache with %j responds to an expired name with %s in an outage', (option, code, ttl) => {
    const { query, advance, failing } = server(
      `. {\n cache 30 {\n ${option}\n }\n forward . 1.1.1.1\n}`,
    )
    query('a.far.')
    failing.set('1.1.1.1', 'i/o timeout')
    advance(seconds(40))
    const reply = query('a.far.')
    expect([reply.code, reply.answers[0]?.ttl]).toEqual([code, ttl])
  })

  it.each([
    ['', 'SERVFAIL'],
    ['servfail 0', 'NOERROR'],
  ])('cache with %j responds with %s right after an outage', (option, code) => {
    const { query, failing } = server(`. {\n cache {\n ${option}\n }\n forward . 1.1.1.1\n}`)
    failing.set('1.1.1.1', 'i/o timeout')
    query('a.far.')
    failing.clear()
    expect(query('a.far.').code).toBe(code)
  })

  it('bind separates two server blocks for one zone by address', () => {
    const { query } = server('. {\n bind lo\n whoami\n}\n. {\n bind eth0\n forward . 1.1.1.1\n}')
    expect(query('a.far.').answers).toHaveLength(1)
    expect(query('a.far.', 'A', '127.0.0.1').answers).toHaveLength(0)
  })

  it('template synthesizes answers', () => {
    const { resolve } = server(`. {
      template IN A example {
        match ^ip-(?P<a>\\d+)-(?P<b>\\d+)[.]example[.]$
        answer "{{ .Name }} 60 IN A 10.0.{{ .Group.a }}.{{ index .Match 2 }}"
        fallthrough
      }
      template ANY ANY invalid {
        rcode NXDOMAIN
      }
      forward . 1.1.1.1
    }`)
    expect(resolve('ip-3-4.example.')).toBe('ip-3-4.example. 10.0.3.4')
    expect(resolve('a.invalid.', 'TXT')).toBe('NXDOMAIN')
    expect(resolve('a.far.')).toBe('a.far. 10.5.5.5')
  })

  it('template resolves the target of a CNAME, but only for address queries', () => {
    const { resolve } = server(`. {
      template IN ANY example {
        answer "{{ .Name }} 60 IN CNAME a.far."
      }
      forward . 1.1.1.1
    }`)
    expect(resolve('www.example.')).toBe('www.example. a.far., a.far. 10.5.5.5')
    expect(resolve('www.example.', 'TXT')).toBe('www.example. a.far.')
  })

  it('the server block with the longest zone answers, and forward honors except', () => {
    const { resolve, upstreamQueries } = server(`. {
      forward . /etc/resolv.conf {
        except local
      }
      whoami
    }
    corp.far {
      forward . 10.9.9.9 {
        policy sequential
      }
    }`)
    resolve('a.corp.far.')
    resolve('a.far.')
    expect(resolve('a.local.')).toBe('NOERROR')
    expect(upstreamQueries).toEqual(['a.corp.far. 10.9.9.9', 'a.far. 9.9.9.9'])
  })

  it('file answers from a zone file', () => {
    const { resolve, query } = server('. {\n file /db corp.example\n forward . 1.1.1.1\n}')
    expect(resolve('www.corp.example.')).toBe(
      'www.corp.example. web.corp.example., web.corp.example. 10.3.0.2, web.corp.example. 10.3.0.3',
    )
    expect(resolve('far.corp.example.')).toBe('far.corp.example. a.far., a.far. 10.5.5.5')
    expect(resolve('shop.apps.corp.example.')).toBe('shop.apps.corp.example. 10.3.0.9')
    expect(resolve('apps.corp.example.')).toBe('NOERROR')
    expect(resolve('gone.corp.example.')).toBe('NXDOMAIN')
    expect(query('ns.corp.example.').answers[0]?.ttl).toBe(60)
    expect(resolve('corp.example.', 'SOA')).toBe(
      'corp.example. ns.corp.example. admin.corp.example. 7 7200 3600 1209600 300',
    )
    expect(resolve('a.far.')).toBe('a.far. 10.5.5.5')
  })

  it('cache stores responses until their TTL expires, except in disabled zones', () => {
    const { query, upstreamQueries, advance } = server(`. {
      cache 30 {
        disable success off.far
      }
      forward . 1.1.1.1
    }`)
    expect(query('a.far.').answers[0]?.ttl).toBe(30)
    advance(seconds(10))
    expect(query('a.far.').answers[0]?.ttl).toBe(20)
    expect(upstreamQueries).toHaveLength(1)
    advance(seconds(21))
    query('a.far.')
    query('b.off.far.')
    query('b.off.far.')
    expect(upstreamQueries).toHaveLength(4)
  })

  it('log and errors write log lines for queries', () => {
    const { query, said } = server('. {\n log\n errors\n forward . 1.1.1.1\n}')
    query('a.far.')
    query('dead.')
    expect(said[0]).toMatch(
      /^INFO 10.244.0.5:4000 - 7 "A IN a.far. udp 40 false 512" NOERROR qr,rd,ra 44 0.0\d+s$/,
    )
    expect(said[2]).toBe('ERROR plugin/errors: 2 dead. A: i/o timeout')
  })

  it('loop sends a probe for a random name, and logs nothing if the probe does not come back', () => {
    const looping = server('. {\n loop\n forward . 1.1.1.1\n}')
    for (const start of looping.starts) start()
    const probeName = looping.upstreamQueries[0]?.split(' ')[0] as string
    expect(probeName).toMatch(/^\d+\.\d+\.$/)
    expect(looping.said).toEqual([])
  })
})

describe('loading a Corefile', () => {
  it.each([
    [
      'ttl 9999',
      'plugin/kubernetes: Corefile:3 - Error during parsing: ttl must be in range [0, 3600]: 9999',
    ],
    [
      'pods maybe',
      'plugin/kubernetes: wrong value for pods: maybe,  must be one of: disabled, verified, insecure',
    ],
    ['upstrem', "plugin/kubernetes: Corefile:3 - Error during parsing: unknown property 'upstrem'"],
  ])('rejects the kubernetes option %s', (option, message) => {
    expect(() => server(`. {\n kubernetes cluster.local {\n  ${option}\n }\n}`)).toThrow(message)
  })

  it.each([
    [
      'forward .',
      "plugin/forward: Corefile:2 - Error during parsing: Wrong argument count or unexpected line ending after '.'",
    ],
    ['file /nowhere a', 'plugin/file: open /nowhere: no such file or directory'],
    ['forward . /nowhere', 'plugin/forward: not an IP address or file'],
    ['bind 10.9.9.9', 'listen tcp 10.9.9.9:53: bind: cannot assign requested address'],
    ['bind eth7', 'plugin/bind: not a valid IP address or interface name: "eth7"'],
    ['cache 0', 'plugin/cache: cache TTL can not be zero or negative: 0'],
    ['reload 1s', 'plugin/reload: interval value must be greater or equal to 2s'],
    [
      'health {\n   lamduck 5s\n }',
      'plugin/health: Corefile:3 - Error during parsing: Wrong argument count',
    ],
    ['rewrite nme a b', 'plugin/rewrite: invalid rule type "nme"'],
    ['cache\n cache', 'plugin/cache: this plugin can only be used once per Server Block'],
  ])('rejects the directive %j', (line, message) => {
    expect(() => server(`. {\n ${line}\n}`)).toThrow(message)
  })

  it('rejects two server blocks for the same zone and port', () => {
    expect(() => server('. {\n whoami\n}\n.:53 {\n whoami\n}')).toThrow(
      'cannot serve dns://.:53 - it is already defined',
    )
  })

  it('accepts two server blocks for one zone if one has a view', () => {
    const text = '. {\n view inside {\n expr true\n }\n whoami\n}\n. {\n whoami\n}'
    expect(server(text).said).toEqual([
      "WARNING Kubarium doesn't simulate the plugin view, so it has no effect",
    ])
  })
})

describe('what is not simulated', () => {
  it.each([...knownDirectives].filter((name) => !optionSupport.has(name)))(
    'the plugin %s gets a warning',
    (name) => expect(server(`. {\n ${name}\n}`).said.join()).toContain(`the plugin ${name},`),
  )

  it.each([
    ['cache {\n prefetch 10\n keepttl\n }', 'cache', 'prefetch'],
    ['errors {\n stacktrace\n }', 'errors', 'stacktrace'],
    ['forward . tls://1.1.1.1 {\n tls_servername a\n }', 'forward', 'tls_servername'],
    ['hosts {\n 10.1.1.1 a\n reload 1s\n }', 'hosts', 'reload'],
    ['kubernetes cluster.local {\n noendpoints\n }', 'kubernetes', 'noendpoints'],
    ['loadbalance weighted /weights', 'loadbalance', 'weighted'],
    ['rewrite stop edns0 subnet set 24 56', 'rewrite', 'edns0'],
  ])('%j gets a warning', (directive, plugin, option) => {
    expect(server(`. {\n ${directive}\n}`).said).toEqual([
      `WARNING plugin/${plugin}: Kubarium doesn't simulate the option ${option}, so it has no effect`,
    ])
  })

  it('a flag gets a warning', () => {
    expect(flagGap(['-conf', '/etc/Corefile'])).toBeUndefined()
    expect(flagGap(['-conf=/etc/Corefile', '-quiet'])?.notice).toContain('simulate -quiet,')
  })

  it('is missing from the tables of what is simulated', () => {
    const names = [...optionSupport.values(), flagSupport].map(({ simulated }) => simulated)
    expect(unreadOptions(names.join(' '), ['engine/add-ons/coredns'])).toEqual([])
    expect([...plugins.keys()].filter((name) => !optionSupport.has(name))).toEqual([])
  })
})
