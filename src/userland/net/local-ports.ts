/** Where a port of `localhost` on the user's computer is forwarded to. */
export interface LocalPortTarget {
  readonly host: string
  readonly port: number
  /** Whether `host` is a cluster IP, which only a tunnel through a node can reach. */
  readonly isInternal?: boolean
}

/** kind's port mappings and minikube's tunnels, by local port. */
export type LocalPorts = Map<number, LocalPortTarget>
