import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { ProcessFactory } from '../../sim/process'
import { DriverController } from './controller/controller'
import { NodePlugin } from './node-plugin'
import type { DriverOptions } from './options'

/** The executable of the CSI driver's image. Its argument selects the controller or the node plugin. */
export function csiDriver(options: DriverOptions, context: PodProgramContext): ProcessFactory {
  const [mode] = context.args
  if (mode === 'controller') return (env) => new DriverController(env, context, options)
  if (mode === 'node') return (env) => new NodePlugin(env, context, options)
  return (env) => ({
    start: () => {
      context.print('Usage: csi-disk-driver controller|node')
      env.exit(2)
    },
  })
}
