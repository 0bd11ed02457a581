// The kubectl of images such as `bitnami/kubectl`.
import type { Status } from '../api/generated/meta-v1'
import type { ApiRequest, ApiResponse } from '../client/request'
import type { ClusterSpec } from '../lab/spec/spec'
import type { ProcessEnv } from '../sim/process'
import { Future } from '../sim/task'
import { seconds } from '../sim/time'
import type { ServerAddress, ServerHandle } from '../terminal-tools/kubectl/environment'
import { kubectlProgram } from '../terminal-tools/workstation/kubectl-program'
import type { NetworkError } from '../userland/net/network'
import type { Process, Program } from '../userland/shell/process'
import { apiServerOf } from './addresses'
import { kubectlDial } from './workstation/kubectl-dial'

/** client-go's timeout for opening a connection. */
const dialTimeout = seconds(30)

const dialErrors: { readonly [error in NetworkError]?: string } = {
  refused: 'connect: connection refused',
  timeout: 'i/o timeout',
  name: 'no such host',
}

export function podKubectl(env: ProcessEnv, spec: ClusterSpec): Program {
  return (process) => {
    const dial = (address: ServerAddress) => dialFromPod({ env, spec }, process, address)
    return kubectlProgram({ dial, onExit: () => {} })(process)
  }
}

/**
 * Connects through the pod's network before each request, so that DNS, kube-proxy and
 * NetworkPolicies apply. The request itself goes from the machine to the API load balancer.
 */
function dialFromPod(
  { env, spec }: { readonly env: ProcessEnv; readonly spec: ClusterSpec },
  { computer, isFromExec }: Process,
  address: ServerAddress,
): ServerHandle {
  const [, host = '', port = '443'] = /^\w+:\/\/([^:/]*)(?::(\d+))?/.exec(address.url) ?? []
  const dial = kubectlDial(env, undefined, 'http-client')
  const server = dial({ ...address, url: `https://${apiServerOf(spec)}`, isAdministrator: false })
  return {
    ...server,
    send<T>(request: ApiRequest) {
      const response = new Future<ApiResponse<T>>()
      response.onDone(({ status, body }) => {
        if (isFromExec || (status !== 401 && status !== 403)) return
        const refusal = (body as Status).message
        computer.network.noteFailedCall?.({ host, port: Number(port), status, refusal })
      })
      computer.network.connect(host, Number(port), dialTimeout).onDone((result) => {
        if (result.ok) server.send<T>(request).onDone((received) => response.resolve(received))
        else {
          const error = dialErrors[result.fault] ?? 'connect: no route to host'
          const message = `dial tcp ${host}:${port}: ${error}`
          response.resolve({ status: 0, body: { kind: 'Status', code: 0, message } })
        }
      })
      return response
    },
  }
}
