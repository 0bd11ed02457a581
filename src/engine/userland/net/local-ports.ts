/** Where a port of `localhost` on the user's computer is forwarded to. */
export interface LocalPortTarget {
  readonly host: string
  readonly port: number
  /** Whether `host` is a cluster IP, which only a tunnel through a node can reach. */
  readonly isInternal?: boolean
  /** The wall-clock time of the latest request, if it was refused. Only the diagnosis reads it. */
  refusedAt?: number | undefined
}

/** kind's port mappings and minikube's tunnels, by local port. */
export type LocalPorts = Map<number, LocalPortTarget>
