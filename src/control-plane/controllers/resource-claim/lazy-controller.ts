import { PODS, RESOURCECLAIMS } from '../../../api/resources'
import { LazyModule } from '../../../sim/lazy-module'
import { type Task, wait } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'

const controllerModule = new LazyModule(() => import('./controller'))

function* run(context: ControllerContext): Task<void> {
  const { ResourceClaimController } = yield* wait(context.env.load(controllerModule))
  yield* new ResourceClaimController(context).run()
}

/** Loads the ResourceClaim controller when the first claim, or pod with claims, appears. */
export const resourceClaimController: Controller = {
  name: 'resourceclaim-controller',
  setup(context) {
    const pods = context.informer(PODS).store
    let hasStarted = false
    const start = () => {
      if (!hasStarted) context.env.spawn(run(context))
      hasStarted = true
    }
    return () => {
      pods.addHandler({ onAdd: ({ spec }) => spec.resourceClaims && start() })
      // The garbage collector runs this informer anyway.
      context.metadataInformer(RESOURCECLAIMS).store.addHandler({ onAdd: start })
    }
  },
}
