import { Jwt } from '../../api/pki/jwt'
import { ApiClient, type ClientOptions } from '../../client/api-client'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { ProcessEnv } from '../../sim/process'
import { lazyReader } from '../../userland/files/lazy-file'

export const serviceAccountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'
const anonymous = { user: 'system:anonymous', groups: ['system:unauthenticated'] }

/** Reads the pod's current token, which the kubelet rotates. Undefined if none is mounted. */
export function serviceAccountToken({ files }: PodProgramContext): Jwt | string | undefined {
  const content = lazyReader(files)(`${serviceAccountDirectory}/token`)
  return content instanceof Jwt ? content : content?.toString()
}

/**
 * Creates an API client that authenticates with the pod's service account token, like client-go's
 * `rest.InClusterConfig`.
 */
export function inClusterClient(
  env: ProcessEnv,
  context: PodProgramContext,
  options: Pick<ClientOptions, 'server' | 'userAgent' | 'pod'>,
): ApiClient {
  const token = () => serviceAccountToken(context)
  return new ApiClient(env, { ...options, identity: anonymous, token })
}
