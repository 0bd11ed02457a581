// Creates metrics-server's APIService once a replica is ready. Applied with the other objects, as
// upstream's manifest does, it would be unavailable for half a minute. In that time discovery would
// fail in part, and no namespace could be deleted.
import { APISERVICES } from '../api/api-service'
import { DEPLOYMENTS } from '../api/resources'
import { ApiClient } from '../client/api-client'
import { isAlreadyExists, isNotFound } from '../client/result'
import type { ClusterSpec } from '../lab/spec/spec'
import type { ProcessEnv } from '../sim/process'
import { type Task, wait } from '../sim/task'
import { minutes, seconds } from '../sim/time'
import { metricsApiService, metricsServerName } from './add-ons/metrics-server'
import type { Unit } from './machines/installed-units'
import { administrator } from './outside'

const doneFile = 'register-metrics-api/done'
/** No replica is ready sooner after the boot, because of its probe's initial delay. */
const firstCheckDelay = seconds(25)
const checkInterval = seconds(2)
/** After this long, the APIService is created anyway, and its condition shows what is wrong. */
const readyTimeout = minutes(3)

function* register(env: ProcessEnv): Task<void> {
  const { clock } = env
  const options = { server: 'localhost:6443', identity: administrator, userAgent: 'kubeadm' }
  const client = new ApiClient(env, options)
  const deadline = clock.monotonic() + readyTimeout
  yield* wait(clock.sleep(firstCheckDelay, 'kubeadm.retry'))
  for (;;) {
    const deployment = yield* client.get(DEPLOYMENTS, metricsServerName)
    const isLate = clock.monotonic() > deadline
    if (!deployment.ok && isNotFound(deployment.error) && isLate) break
    // After the last check, this pause lets kube-proxy program the replica's endpoint.
    yield* wait(clock.sleep(checkInterval, 'kubeadm.retry'))
    if (!deployment.ok || !(deployment.value.status?.availableReplicas || isLate)) continue
    const created = yield* client.create(APISERVICES, metricsApiService)
    if (created.ok || isAlreadyExists(created.error)) break
  }
  env.disk.put(doneFile, [])
  yield* wait(env.disk.sync())
}

/**
 * The one-off unit that registers the API. It runs on the first two masters, because the user may
 * power one off before a replica is ready.
 */
export function registerMetricsApiUnits({ metrics }: ClusterSpec, master: number): Unit[] {
  if (!metrics || master > 2) return []
  const factory: Unit['factory'] = (env) => ({
    start: () => {
      if (env.disk.read(doneFile)) env.exit(0)
      else env.spawn(register(env)).onDone(() => env.exit(0))
    },
  })
  const description = 'Register the APIService of metrics-server'
  return [{ name: 'register-metrics-api', factory, once: true, description }]
}
