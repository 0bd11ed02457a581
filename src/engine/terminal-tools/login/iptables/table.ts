// The data model of iptables tables, chains and rules, from which the listing commands produce
// their output.

/**
 * A rule's match or target option in two formats: `saved` for `iptables-save`, and `listed` for
 * `iptables -L`.
 */
export interface RuleMatch {
  readonly saved: string
  readonly listed: string
}

export interface Rule {
  readonly source?: string
  readonly destination?: string
  readonly protocol?: string
  readonly matches?: readonly RuleMatch[]
  /** The rule's `-j` target. Undefined for a rule that only counts packets. */
  readonly target?: string
  readonly options?: RuleMatch
}

export interface IptablesChain {
  readonly name: string
  /** The chain's default policy. Only built-in chains have one. */
  readonly policy?: 'ACCEPT'
  readonly rules: readonly Rule[]
}

export interface IptablesTable {
  readonly name: string
  readonly chains: readonly IptablesChain[]
}

export const comment = (text: string): RuleMatch => ({
  saved: `-m comment --comment "${text}"`,
  listed: `/* ${text} */`,
})

export const toPort = (protocol: string, port: number): RuleMatch => ({
  saved: `-m ${protocol} --dport ${port}`,
  listed: `${protocol} dpt:${port}`,
})

export const matchMark = (value: string, not = ''): RuleMatch => ({
  saved: `-m mark ${not}--mark ${value}`,
  listed: `mark match ${not}${value}`,
})

export const inState = (states: string, not = ''): RuleMatch => ({
  saved: `-m conntrack ${not}--ctstate ${states}`,
  listed: `${not}ctstate ${states}`,
})

export const matchLocalAddress = (side: 'src' | 'dst'): RuleMatch => ({
  saved: `-m addrtype --${side}-type LOCAL`,
  listed: `ADDRTYPE match ${side}-type LOCAL`,
})

/**
 * Returns a match for one in `count` packets, chosen at random. The probability is rounded to 31
 * bits, as the Linux kernel stores it.
 */
export function oneIn(count: number): RuleMatch {
  const probability = (Math.round((1 / count) * 2 ** 31) / 2 ** 31).toFixed(11)
  return {
    saved: `-m statistic --mode random --probability ${probability}`,
    listed: `statistic mode random probability ${probability}`,
  }
}

/** Builds the chains of one iptables table, rule by rule. */
export class TableBuilder {
  readonly #rules = new Map<string, Rule[]>()
  readonly #builtIn: readonly string[]

  /** `builtIn` names the table's built-in chains, in the order in which iptables lists them. */
  constructor(...builtIn: readonly string[]) {
    this.#builtIn = builtIn
    for (const name of builtIn) this.#rules.set(name, [])
  }

  add(chain: string, ...rules: readonly Rule[]): void {
    const present = this.#rules.get(chain)
    if (present) present.push(...rules)
    else this.#rules.set(chain, [...rules])
  }

  /**
   * Appends the rules that the chain doesn't have yet. Another proxy mode may already have added
   * the same jump.
   */
  ensure(chain: string, ...rules: readonly Rule[]): void {
    const textOf = ({ matches = [], target }: Rule) =>
      `${target} ${matches.map(({ saved }) => saved).join(' ')}`
    const existing = new Set(this.#rules.get(chain)?.map(textOf))
    this.add(chain, ...rules.filter((rule) => !existing.has(textOf(rule))))
  }

  /** Removes all rules from the chains, and creates chains that don't exist. */
  flush(...chains: readonly string[]): void {
    for (const chain of chains) this.#rules.set(chain, [])
  }

  table(name: string): IptablesTable {
    const customChains = [...this.#rules.keys()]
      .filter((chain) => !this.#builtIn.includes(chain))
      .sort()
    const chains = [...this.#builtIn, ...customChains].map(
      (chain): IptablesChain => ({
        name: chain,
        ...(this.#builtIn.includes(chain) ? { policy: 'ACCEPT' } : {}),
        rules: this.#rules.get(chain) ?? [],
      }),
    )
    return { name, chains }
  }
}
