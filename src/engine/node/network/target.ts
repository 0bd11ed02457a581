/** The destination of a request. `host` is a name or an IP address. */
export interface Target {
  readonly host: string
  readonly port: number
}
