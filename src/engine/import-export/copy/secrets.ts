// Replaces the values of Secrets with dummies that are valid for their type.
import type { Secret } from '../../api/generated/core-v1'
import type { Name } from '../../api/pki/name'
import { deriveKey } from '../../api/pki/private-key'
import { selfSignedCertificate } from '../../api/pki/self-signed'
import { isListedSecret } from '../../lab/host/attachment'
import { encodeBase64 } from '../../std/base64'
import { isPlainObject } from '../../std/plain-object'

const subject: Name = [['CN', 'dummy']]
/** The only annotation that is kept. Any other may hold a copy of the values. */
const accountAnnotation = 'kubernetes.io/service-account.name'

/** The keys that a Secret gets, by its type, if its real keys are unknown. */
const standardKeys = new Map([
  ['kubernetes.io/tls', ['tls.crt', 'tls.key']],
  ['kubernetes.io/dockerconfigjson', ['.dockerconfigjson']],
  ['kubernetes.io/dockercfg', ['.dockercfg']],
  ['kubernetes.io/basic-auth', ['username', 'password']],
  ['kubernetes.io/ssh-auth', ['ssh-privatekey']],
])

/** The PEM of the dummy certificate, whose signature takes milliseconds. Undefined until needed. */
let certificate: string | undefined

function dummyFor(key: string): string {
  if (key === '.dockerconfigjson') return '{"auths":{}}'
  if (key === '.dockercfg') return '{}'
  if (key === 'tls.key' || key === 'ssh-privatekey') return deriveKey(subject.join()).pem
  if (key !== 'tls.crt' && key !== 'ca.crt') return 'dummy'
  certificate ??= selfSignedCertificate(subject, []).pem
  return certificate
}

/** The `data` of a Secret with these keys. */
export const dummyData = (keys: readonly string[]): { readonly [key: string]: string } =>
  Object.fromEntries(keys.map((key) => [key, encodeBase64(dummyFor(key))]))

/** Returns a Secret, which may be malformed, with its keys and none of its values. */
export function withDummyValues(secret: Secret): Secret {
  const { apiVersion, kind, type, immutable, data, stringData } = secret
  const { name, namespace, labels, deletionTimestamp, annotations } = secret.metadata
  const account = annotations?.[accountAnnotation]
  const keys = [data, stringData].flatMap((map) => (isPlainObject(map) ? Object.keys(map) : []))
  const metadata = { name, namespace, labels, deletionTimestamp }
  return {
    apiVersion,
    kind,
    metadata: account ? { ...metadata, annotations: { [accountAnnotation]: account } } : metadata,
    type,
    immutable,
    data: dummyData(isListedSecret(secret) ? (standardKeys.get(type ?? '') ?? []) : keys),
  } as Secret
}
