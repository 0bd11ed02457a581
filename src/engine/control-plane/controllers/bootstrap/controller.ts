import type { ConfigMap, Secret } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf } from '../../../api/object'
import { clusterInfo, signatureKeyPrefix, signKubeconfig } from '../../../api/pki/cluster-info'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { Controller } from '../context'
import { expirationOf, isTokenSecret, signingTokenOf } from './token-secret'

const clusterInfoKey = `${clusterInfo.namespace}/${clusterInfo.name}`

/** Returns the data of `cluster-info` with exactly one signature for each token that may sign. */
function withSignatures({ data = {} }: ConfigMap, secrets: readonly Secret[], now: Micros) {
  const { kubeconfig } = data
  if (kubeconfig === undefined) return data
  const others = Object.entries(data).filter(([key]) => !key.startsWith(signatureKeyPrefix))
  const signatures = secrets.flatMap((secret) => {
    const token = signingTokenOf(secret, now)
    return token
      ? [[signatureKeyPrefix + token.id, signKubeconfig(kubeconfig, token)] as const]
      : []
  })
  return Object.fromEntries([...signatures, ...others])
}

/**
 * Signs the ConfigMap `cluster-info` with each bootstrap token, so that a joining machine can trust
 * it. Upstream's `Signer` in pkg/controller/bootstrap.
 */
export const bootstrapSigner: Controller = {
  name: 'bootstrap-signer-controller',
  setup: (context) => {
    const client = context.client('bootstrap-signer')
    const secrets = context.informer(SECRETS).store
    const maps = context.informer(CONFIGMAPS).store
    const queue = new WorkQueue(context.env)
    const secretChanged = (secret: Secret) => {
      if (isTokenSecret(secret)) queue.add(clusterInfoKey)
    }
    const mapChanged = (map: ConfigMap) => {
      if (keyOf(map) === clusterInfoKey) queue.add(clusterInfoKey)
    }
    secrets.addHandler({ onAdd: secretChanged, onUpdate: secretChanged, onDelete: secretChanged })
    maps.addHandler({ onAdd: mapChanged, onUpdate: mapChanged })
    function* sync(key: string): Task<SyncResult> {
      const map = maps.get(key)
      if (!map?.data) return synced
      const data = withSignatures(map, [...secrets.values()].filter(isTokenSecret), context.wall())
      if (semanticEqual(data, map.data)) return synced
      context.env.causes.decide({ saw: 'saw that the signatures differ from the bootstrap tokens' })
      return ignoreNotFound(yield* client.update(CONFIGMAPS, { ...map, data }))
    }
    return () => startWorkers(context.env, queue, 1, sync)
  },
}

/** Deletes expired bootstrap tokens. Upstream's `TokenCleaner` in pkg/controller/bootstrap. */
export const tokenCleaner: Controller = {
  name: 'token-cleaner-controller',
  setup: (context) => {
    const client = context.client('token-cleaner')
    const secrets = context.informer(SECRETS).store
    const queue = new WorkQueue(context.env)
    const changed = (secret: Secret) => {
      if (isTokenSecret(secret)) queue.add(keyOf(secret))
    }
    secrets.addHandler({ onAdd: changed, onUpdate: changed })
    function* sync(key: string): Task<SyncResult> {
      const secret = secrets.get(key)
      const expiration = secret && expirationOf(secret)
      if (!secret || expiration === undefined) return synced
      if (context.wall() < expiration) {
        queue.addAfter(key, expiration - context.wall())
        return synced
      }
      context.env.causes.decide({ saw: 'saw that the bootstrap token had expired' })
      const { namespace, name, uid } = secret.metadata
      const deleted = yield* client.delete(SECRETS, { namespace, name }, { preconditions: { uid } })
      return ignoreNotFound(deleted)
    }
    return () => startWorkers(context.env, queue, 1, sync)
  },
}
