const valueFlagPattern =
  /^(in|out|key|keyout|subj|days|newkey|config|extensions|reqexts|extfile|addext|CA|CAkey|CAserial|set_serial|CAfile|CApath|passin|passout|inform|outform|algorithm|pkeyopt|connect|servername|checkend|ext|sigopt|nameopt|reqopt|certopt|host|port|salt|pass|kfile|iter|signkey|copy_extensions|untrusted|purpose|cert)$/

/**
 * Parses openssl's flags, which have a single hyphen. A flag that takes a value is followed by it
 * as a separate argument.
 */
export class OpensslFlags {
  readonly #values = new Map<string, string[]>()
  readonly operands: string[] = []

  constructor(args: readonly string[]) {
    for (let i = 0; i < args.length; i++) {
      const arg = args[i] as string
      const name = arg.replace(/^--?/, '')
      if (!arg.startsWith('-')) this.operands.push(arg)
      else if (valueFlagPattern.test(name))
        this.#values.set(name, [...this.values(name), args[++i] ?? ''])
      else this.#values.set(name, [''])
    }
  }

  has(name: string): boolean {
    return this.#values.has(name)
  }

  value(name: string): string | undefined {
    return this.values(name).at(-1)
  }

  /** All values of a flag that may repeat, such as `-addext`. */
  values(name: string): readonly string[] {
    return this.#values.get(name) ?? []
  }

  /** The names of the flags, in the order of the command line. */
  get names(): readonly string[] {
    return [...this.#values.keys()]
  }
}
