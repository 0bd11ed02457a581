import { ApiClient } from '../../client/api-client'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { ProcessEnv } from '../../sim/process'
import { textOf } from '../../userland/files/bytes'

const tokenFile = '/var/run/secrets/kubernetes.io/serviceaccount/token'
const anonymous = { user: 'system:anonymous', groups: ['system:unauthenticated'] }

/**
 * Creates an API client that authenticates with the pod's service account token, like client-go's
 * `rest.InClusterConfig`.
 */
export function inClusterClient(
  env: ProcessEnv,
  { files }: PodProgramContext,
  options: { readonly server: string; readonly userAgent: string },
): ApiClient {
  const token = () => {
    const read = files.read(tokenFile)
    return read.ok ? textOf(read.value) : undefined
  }
  return new ApiClient(env, { ...options, identity: anonymous, token })
}
