/** What a rule asks of a packet, as `iptables-save` writes it and as `iptables -L` lists it. */
export interface Match {
  readonly saved: string
  readonly listed: string
}

export interface Rule {
  readonly source?: string
  readonly destination?: string
  readonly protocol?: string
  readonly matches?: readonly Match[]
  /** Missing: the rule only counts. */
  readonly target?: string
  readonly options?: Match
}

export interface Chain {
  readonly name: string
  /** Chains of the kernel's own have one. */
  readonly policy?: 'ACCEPT'
  readonly rules: readonly Rule[]
}

export interface Table {
  readonly name: string
  readonly chains: readonly Chain[]
}

export const comment = (text: string): Match => ({
  saved: `-m comment --comment "${text}"`,
  listed: `/* ${text} */`,
})

export const toPort = (protocol: string, port: number): Match => ({
  saved: `-m ${protocol} --dport ${port}`,
  listed: `${protocol} dpt:${port}`,
})

export const marked = (value: string, not = ''): Match => ({
  saved: `-m mark ${not}--mark ${value}`,
  listed: `mark match ${not}${value}`,
})

export const inState = (states: string, not = ''): Match => ({
  saved: `-m conntrack ${not}--ctstate ${states}`,
  listed: `${not}ctstate ${states}`,
})

export const ofType = (side: 'src' | 'dst'): Match => ({
  saved: `-m addrtype --${side}-type LOCAL`,
  listed: `ADDRTYPE match ${side}-type LOCAL`,
})

/** The kernel keeps a probability in 31 bits. */
export function oneIn(count: number): Match {
  const kept = (Math.round((1 / count) * 2 ** 31) / 2 ** 31).toFixed(11)
  return {
    saved: `-m statistic --mode random --probability ${kept}`,
    listed: `statistic mode random probability ${kept}`,
  }
}

/** Chains of a table, filled rule by rule. */
export class Chains {
  readonly #rules = new Map<string, Rule[]>()
  readonly #own: readonly string[]

  /** `own`: the kernel's, in its order. */
  constructor(...own: readonly string[]) {
    this.#own = own
    for (const name of own) this.#rules.set(name, [])
  }

  add(chain: string, ...rules: readonly Rule[]): void {
    const present = this.#rules.get(chain)
    if (present) present.push(...rules)
    else this.#rules.set(chain, [...rules])
  }

  /** Adds what is not there yet: others may have led to the same chain before. */
  ensure(chain: string, ...rules: readonly Rule[]): void {
    const textOf = ({ matches = [], target }: Rule) =>
      `${target} ${matches.map(({ saved }) => saved).join(' ')}`
    const known = new Set(this.#rules.get(chain)?.map(textOf))
    this.add(chain, ...rules.filter((rule) => !known.has(textOf(rule))))
  }

  /** Makes chains, or takes all out of them. */
  flush(...chains: readonly string[]): void {
    for (const chain of chains) this.#rules.set(chain, [])
  }

  table(name: string): Table {
    const others = [...this.#rules.keys()].filter((chain) => !this.#own.includes(chain)).sort()
    const chains = [...this.#own, ...others].map(
      (chain): Chain => ({
        name: chain,
        ...(this.#own.includes(chain) ? { policy: 'ACCEPT' } : {}),
        rules: this.#rules.get(chain) ?? [],
      }),
    )
    return { name, chains }
  }
}
