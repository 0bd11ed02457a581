import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { ProcessFactory } from '../../sim/process'
import { inClusterClient } from '../in-cluster/client'
import { Logger } from '../in-cluster/logger'
import { ProvisionController } from './controller'
import { hostPathProvisioner } from './host-path'
import { localPathProvisioner } from './local-path'

/** Starts the provisioner whose executable is `path`. */
export function provisionerProgram(
  path: string,
  server: string,
  context: PodProgramContext,
): ProcessFactory {
  const create = path === '/storage-provisioner' ? hostPathProvisioner : localPathProvisioner
  return (env) => {
    const client = inClusterClient(env, context, { server, userAgent: path.replace('/', '') })
    const pod = { env, context, client, log: new Logger(env, context, 'controller.go') }
    return new ProvisionController(pod, create(pod))
  }
}
