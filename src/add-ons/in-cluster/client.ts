import { Jwt } from '../../api/pki/jwt'
import { ApiClient } from '../../client/api-client'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { ProcessEnv } from '../../sim/process'
import { lazyReader } from '../../userland/files/lazy-file'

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
    const content = lazyReader(files)(tokenFile)
    return content instanceof Jwt ? content : content?.toString()
  }
  return new ApiClient(env, { ...options, identity: anonymous, token })
}
