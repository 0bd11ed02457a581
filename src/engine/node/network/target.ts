/** The destination of a request. `host` is a name or an IP address. */
export interface RequestTarget {
  readonly host: string
  readonly port: number
}
