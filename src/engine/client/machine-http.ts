import type { Certificate } from '../api/pki/certificate'
import type { Future } from '../sim/task'
import type { Micros } from '../sim/time'

/**
 * The name under which a process finds its machine's `MachineHttp`, which sends HTTP requests
 * through the pod network.
 */
export const machineHttpName = 'kernel-network'

type Headers = { readonly [name: string]: string }

export interface MachineHttpResponse {
  readonly status: number
  readonly headers?: Headers
  readonly body: string
  readonly error?: string
  /** The certificate that the server presented. Undefined if it has no TLS. */
  readonly certificate?: Certificate | undefined
}

interface MachineHttpRequest {
  readonly method: string
  readonly path: string
  readonly headers: Headers
  readonly body: string
  /** The TLS server name (SNI). Undefined for plain HTTP. */
  readonly tls?: string
  readonly clientCertificate?: Certificate | undefined
}

interface Target {
  readonly host: string
  readonly port: number
}

export interface MachineHttp {
  /**
   * Sends an HTTP request from the machine itself. Each character of a body is one byte. If there
   * is no response, the status is 0 and `error` has the reason. The payload may also carry the
   * lab's `trace`, whose type this layer can't import.
   */
  send(
    from: 'node',
    target: Target,
    payload: { readonly http: MachineHttpRequest },
    timeout: Micros,
  ): Future<MachineHttpResponse>
  readonly readOnly: {
    /**
     * Sends a read-only request to an IP address, without changing the run. Undefined if the server
     * can only respond in the run.
     */
    send(
      target: Target,
      http: MachineHttpRequest,
      timeout: Micros,
    ): Future<MachineHttpResponse | undefined>
  }
}
