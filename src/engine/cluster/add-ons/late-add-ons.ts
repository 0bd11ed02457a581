// Decides what a cluster with `lateAddOns` installs during its boot, and when it installs the rest.
import type { ResourceRef } from '../../api/object'
import {
  CSIDRIVERS,
  GATEWAYCLASSES,
  GATEWAYS,
  HORIZONTALPODAUTOSCALERS,
  INGRESSCLASSES,
  INGRESSES,
  NAMESPACES,
  PERSISTENTVOLUMECLAIMS,
  STORAGECLASSES,
} from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { Informer } from '../../client/informer'
import type { ProcessEnv } from '../../sim/process'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { Manifests } from './shared-manifests'

/** The add-ons start this long after a master's boot, even if nothing needs them. */
const startDelayMax = seconds(30)
const pollInterval = seconds(1)

/** The user's objects refer to these, and an Ingress or a claim gets its default class when it is created. */
const earlyResources: readonly ResourceRef[] = [
  NAMESPACES,
  INGRESSCLASSES,
  GATEWAYCLASSES,
  CSIDRIVERS,
  STORAGECLASSES,
]
const servedResources: readonly ResourceRef[] = [
  INGRESSES,
  GATEWAYS,
  PERSISTENTVOLUMECLAIMS,
  HORIZONTALPODAUTOSCALERS,
]

export const isInstalledEarly = ([ref]: Manifests[number]): boolean => earlyResources.includes(ref)

/** Waits until an object needs one of the add-ons, or until they are due anyway. */
export function* awaitAddOnNeed(env: ProcessEnv, client: ApiClient): Task<void> {
  const due = env.clock.sleep(startDelayMax, 'kubeadm.late')
  // An informer that starts before its CRD exists would back off for several seconds.
  do yield* wait(env.clock.sleep(pollInterval, 'kubeadm.retry'))
  while (!due.done && !(yield* client.list(GATEWAYS)).ok)
  const needed = new Future<void>()
  const informers = servedResources.map((ref) => new Informer(env, client, ref))
  for (const informer of informers) {
    informer.store.addHandler({ onAdd: () => needed.resolve() })
    informer.start()
  }
  yield* wait(firstOf(needed, due))
  for (const informer of informers) informer.stop()
}
