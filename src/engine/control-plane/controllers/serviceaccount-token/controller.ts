import type { Secret, ServiceAccount } from '../../../api/generated/core-v1'
import { Jwt, legacyIssuer } from '../../../api/pki/jwt'
import type { PrivateKey } from '../../../api/pki/private-key'
import { SECRETS, SERVICEACCOUNTS } from '../../../api/resources'
import { ignoreNotFound, isConflict, isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { encodeBase64 } from '../../../std/base64'
import type { Controller, ControllerContext } from '../context'

const workers = 5
const nameAnnotation = 'kubernetes.io/service-account.name'
const uidAnnotation = 'kubernetes.io/service-account.uid'

/** The service account that a Secret is the token of. Undefined for any other Secret. */
const accountNameOf = ({ type, metadata }: Secret): string | undefined =>
  type === 'kubernetes.io/service-account-token'
    ? metadata.annotations?.[nameAnnotation]
    : undefined

/**
 * Fills in Secrets of type `kubernetes.io/service-account-token`, and deletes those whose service
 * account doesn't exist. Upstream's `TokensController`.
 */
export const serviceAccountTokenController: Controller = {
  name: 'serviceaccount-token-controller',
  setup: (context) => {
    const { serviceAccountKey } = context.settings
    return serviceAccountKey ? wireTokens(context, serviceAccountKey) : () => {}
  },
}

function wireTokens(context: ControllerContext, key: PrivateKey): () => void {
  const { env, settings } = context
  const client = context.managerClient('tokens-controller')
  const secrets = context.informer(SECRETS).store
  const queue = new WorkQueue(env)
  const enqueue = (secret: Secret) => {
    const { namespace, name } = secret.metadata
    if (accountNameOf(secret) !== undefined) queue.add(`${namespace}/${name}`)
  }
  secrets.addHandler({ onAdd: enqueue, onUpdate: enqueue })
  context.informer(SERVICEACCOUNTS).store.addHandler({
    onDelete: ({ metadata }) => {
      for (const secret of secrets.values()) {
        const isInNamespace = secret.metadata.namespace === metadata.namespace
        if (isInNamespace && accountNameOf(secret) === metadata.name) enqueue(secret)
      }
    },
  })
  function* sync(secretKey: string): Task<SyncResult> {
    const secret = secrets.get(secretKey)
    const accountName = secret && accountNameOf(secret)
    if (!secret || accountName === undefined) return synced
    const { namespace, name, uid, annotations } = secret.metadata
    // A live read, because the informer may not have received a new service account yet.
    const account = yield* client.get(SERVICEACCOUNTS, { namespace, name: accountName })
    if (!account.ok && !isNotFound(account.error)) return account
    const accountUid = annotations?.[uidAnnotation]
    if (!account.ok || (accountUid && accountUid !== account.value.metadata.uid)) {
      env.causes.decide({ saw: "saw a token whose service account doesn't exist" })
      const deleted = yield* client.delete(SECRETS, { namespace, name }, { preconditions: { uid } })
      return deleted.ok || isNotFound(deleted.error) || isConflict(deleted.error) ? synced : deleted
    }
    const filled = fillSecret(secret, account.value, { key, rootCa: settings.rootCa })
    if (!filled) return synced
    env.causes.decide({ saw: "saw a service account's Secret with missing data" })
    return ignoreNotFound(yield* client.update(SECRETS, filled))
  }
  return () => startWorkers(env, queue, workers, sync)
}

/** Adds the token, the namespace and the CA certificate. Undefined if the Secret has them. */
function fillSecret(
  secret: Secret,
  account: ServiceAccount,
  { key, rootCa }: { readonly key: PrivateKey; readonly rootCa: string | undefined },
): Secret | undefined {
  const { metadata, data = {} } = secret
  const ca: NonNullable<Secret['data']> =
    rootCa === undefined ? {} : { 'ca.crt': encodeBase64(rootCa) }
  if (data.token && data.namespace && data['ca.crt'] === (ca['ca.crt'] ?? data['ca.crt']))
    return undefined
  const { namespace = '', name, uid = '' } = account.metadata
  const token = new Jwt(
    {
      iss: legacyIssuer,
      'kubernetes.io/serviceaccount/namespace': namespace,
      'kubernetes.io/serviceaccount/secret.name': metadata.name,
      'kubernetes.io/serviceaccount/service-account.name': name,
      'kubernetes.io/serviceaccount/service-account.uid': uid,
      sub: `system:serviceaccount:${namespace}:${name}`,
    },
    key,
  )
  return {
    ...secret,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [uidAnnotation]: uid } },
    data: {
      ...data,
      ...ca,
      namespace: data.namespace || encodeBase64(namespace),
      token: data.token || encodeBase64(token.toString()),
    },
  }
}
