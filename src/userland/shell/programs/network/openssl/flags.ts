const withValue =
  /^(in|out|key|keyout|subj|days|newkey|config|extensions|reqexts|extfile|addext|CA|CAkey|CAserial|set_serial|CAfile|CApath|passin|passout|inform|outform|algorithm|pkeyopt|connect|servername|checkend|ext|sigopt|nameopt|reqopt|certopt|host|port|salt|pass|kfile|iter|signkey)$/

/**
 * Parses openssl's flags, which have a single hyphen. A flag that takes a value is followed by it
 * as a separate argument.
 */
export class OpensslFlags {
  readonly #given = new Map<string, string>()
  readonly rest: string[] = []

  constructor(args: readonly string[]) {
    for (let i = 0; i < args.length; i++) {
      const arg = args[i] as string
      const name = arg.replace(/^--?/, '')
      if (!arg.startsWith('-')) this.rest.push(arg)
      else if (withValue.test(name)) this.#given.set(name, args[++i] ?? '')
      else this.#given.set(name, '')
    }
  }

  has(name: string): boolean {
    return this.#given.has(name)
  }

  text(name: string): string | undefined {
    return this.#given.get(name)
  }
}
