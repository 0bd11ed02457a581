import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../userland/files/bytes'
import type { HttpResponse, NetworkPayload, Transport } from '../../userland/net/network'
import type { HostPort } from './cri'

/** How a question asked inside a pod ended; status 0 with a reason when no answer came. */
export interface HttpOutcome {
  readonly status: number
  readonly headers?: HttpResponse['headers']
  readonly certificate?: HttpResponse['certificate']
  readonly body: Bytes
  readonly error?: string
  readonly pod?: string
  readonly node?: string
  readonly latencyMicros: Micros
}

/** What the network finds behind a pod's address. */
export interface PodPort {
  readonly namespace: string
  readonly name: string
  readonly labels?: { readonly [name: string]: string }
  /** True when a program of the pod has that port open. */
  listens(port: number, protocol: Transport): boolean
  /** Undefined: the connection is taken, and the question is not understood there. */
  answer(
    port: number,
    question: NetworkPayload,
    from: string,
  ): Future<HttpResponse> | HttpResponse | undefined
  /** Where it looks for names: its `/etc/resolv.conf`, and what it has in `/etc/hosts`. */
  readonly names: { readonly resolver: string; aliases(): string }
}

/** The network plugin as the runtime calls it (CNI). The composition root provides one. */
export interface PodNetworkPlugin {
  /** False until the node's pod range is known. */
  readonly ready: boolean
  /** One range, or one for each family with a comma between them. */
  configure(podCidr: string): void
  /** Gives a sandbox its addresses, one of each family; undefined when the range is used up. */
  attach(
    sandboxId: string,
    pod: PodPort,
    options: {
      readonly hostNetwork: boolean
      readonly hostPorts: readonly HostPort[]
    },
  ): readonly [ip: string, secondIp?: string] | undefined
  /** The same place's address of the other family, where it has one. */
  otherFamily(ip: string): string | undefined
  detach(sandboxId: string): void
  /** Forgets all sandboxes: what the plugin's records hold after the runtime's death. */
  reset(): void
  /** Asks what listens at an address. */
  ask(
    fromIp: string,
    to: { readonly host: string; readonly port: number },
    question: NetworkPayload,
    timeout: Micros,
  ): Future<HttpOutcome>
}
