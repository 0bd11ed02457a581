import type { NetworkPayload } from '../../userland/net/network'
import type { PodPort } from '../../userland/net/pod-port'
import type { SandboxConfig } from './cri'
import type { Protocol } from './network/sockets'
import type { Shim } from './shim'

/**
 * A sandbox, as the pod network sees it. Every pod has one, so it uses getters instead of copying
 * fields.
 */
export class AttachedSandbox implements PodPort {
  readonly #id: string
  readonly #config: SandboxConfig
  readonly #shim: Shim
  readonly #aliases: (sandboxId: string) => string

  constructor(
    id: string,
    config: SandboxConfig,
    shim: Shim,
    aliases: (sandboxId: string) => string,
  ) {
    this.#id = id
    this.#config = config
    this.#shim = shim
    this.#aliases = aliases
  }

  get namespace(): string {
    return this.#config.namespace
  }

  get name(): string {
    return this.#config.name
  }

  get labels(): PodPort['labels'] {
    return this.#config.labels
  }

  get names(): PodPort['names'] {
    const aliases = () => this.#aliases(this.#id)
    return { resolvConf: this.#config.resolvConf ?? '', aliases }
  }

  listens(port: number, protocol: Protocol, onPodAddress?: boolean): boolean {
    if (!this.#shim.listens(this.#id, port, protocol, onPodAddress)) return false
    return !onPodAddress || !this.#shim.service(this.#id, port, protocol)?.isLoopbackOnly
  }

  noteRefusal(port: number): void {
    this.#shim.recordClosedPort(this.#id, `${this.namespace}/${this.name}`, port)
  }

  handle(port: number, payload: NetworkPayload, from: string): ReturnType<PodPort['handle']> {
    return this.#shim.handle(this.#id, port, payload, from)
  }
}
