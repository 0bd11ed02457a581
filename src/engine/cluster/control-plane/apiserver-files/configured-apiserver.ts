// The entry of the code for auditing and for admission configuration, which loads on first use.
import { ConfigError, wrapErrors } from '../../../api/schema/config-file'
import type { ApiServerOptions } from '../../../control-plane/apiserver/server'
import type { ProcessFactory } from '../../../sim/process'
import { apiServerWithHttp } from '../../api-server-http'
import { failingProcess } from '../command'
import { commandFailed } from '../startup-failure'
import { loadPlugins } from './admission-configuration'
import { loadAuditor } from './audit-options'
import type { Startup } from './startup'

/** An API server that first reads its audit policy and admission configuration, or else exits. */
export function configuredApiServer(
  address: string,
  options: ApiServerOptions,
  container: Omit<Startup, 'env'>,
): ProcessFactory {
  return (env) => {
    const startup = { ...container, env }
    try {
      const audit = loadAuditor(startup)
      const plugins = wrapErrors('failed to apply admission', () => loadPlugins(startup))
      return apiServerWithHttp(address, { ...options, audit, plugins })(env)
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      return failingProcess(commandFailed(error.message))(env)
    }
  }
}
