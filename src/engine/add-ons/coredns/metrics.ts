import type { DnsQuery, DnsReply } from './plugin'

const counters = {
  requests: 'coredns_dns_requests_total',
  responses: 'coredns_dns_responses_total',
} as const

const help = {
  requests: 'Counter of DNS requests made per zone, protocol and family.',
  responses: 'Counter of response status codes.',
} as const

/** The request and response counters that CoreDNS's `prometheus` plugin serves at `/metrics`. */
export class Metrics {
  readonly #counts = { requests: new Map<string, number>(), responses: new Map<string, number>() }

  count({ type, protocol }: DnsQuery, { code }: DnsReply): void {
    const server = 'server="dns://:53",view="",zone="."'
    this.#add('requests', `family="1",proto="${protocol}",${server},type="${type}"`)
    this.#add('responses', `plugin="",rcode="${code}",${server}`)
  }

  #add(counter: keyof typeof counters, labels: string): void {
    const counts = this.#counts[counter]
    counts.set(labels, (counts.get(labels) ?? 0) + 1)
  }

  text(version: string): string {
    const lines = [
      "# HELP coredns_build_info A metric with a constant '1' value labeled by version, revision, and goversion from which CoreDNS was built.",
      '# TYPE coredns_build_info gauge',
      `coredns_build_info{goversion="go1.26.1",revision="dd1df4f",version="${version}"} 1`,
    ]
    for (const counter of ['requests', 'responses'] as const) {
      const name = counters[counter]
      if (this.#counts[counter].size === 0) continue
      lines.push(`# HELP ${name} ${help[counter]}`, `# TYPE ${name} counter`)
      for (const [labels, value] of this.#counts[counter]) lines.push(`${name}{${labels}} ${value}`)
    }
    return `${lines.join('\n')}\n`
  }
}
