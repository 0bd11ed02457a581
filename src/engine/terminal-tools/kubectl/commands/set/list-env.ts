// `kubectl set env --list`. Mirrors `GetEnvVarRefString` and `GetEnvVarRefValue` in
// k8s.io/kubectl/pkg/cmd/set/env.
import type { ConfigMap, EnvVar, EnvVarSource, Secret } from '../../../../api/generated/core-v1'
import type { KubeObject } from '../../../../api/object'
import { CONFIGMAPS, SECRETS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { decodeBase64 } from '../../../../std/base64'
import { textOf } from '../../../../std/bytes'
import type { Call } from '../../call'
import { containersOf } from '../../writing/pod-spec'

/**
 * Prints the environment variables of the matching containers. With `--resolve`, ConfigMap and
 * Secret references are replaced by their values.
 */
export function* listVariables(
  call: Call,
  object: KubeObject,
  matchesContainer: (name: string) => boolean,
): Task<void> {
  for (const { name, env = [] } of containersOf(object).filter((container) =>
    matchesContainer(container.name),
  )) {
    yield* call.print(`# ${object.kind} ${object.metadata.name}, container ${name}\n`)
    for (const variable of env) yield* call.print(`${yield* lineOf(call, variable)}\n`)
  }
}

function* lineOf(call: Call, { name, value = '', valueFrom }: EnvVar): Task<string> {
  if (!valueFrom) return `${name}=${value}`
  const resolvedValue = call.flags.is('resolve')
    ? yield* resolveReference(call, valueFrom)
    : undefined
  return resolvedValue === undefined
    ? `# ${name} from ${sourceText(valueFrom)}`
    : `${name}=${resolvedValue}`
}

function sourceText({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: EnvVarSource) {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`
  if (fieldRef) return `field path ${fieldRef.fieldPath}`
  if (!resourceFieldRef) return 'invalid valueFrom'
  const { containerName, resource } = resourceFieldRef
  return `resource field ${containerName ? `${containerName}/` : ''}${resource}`
}

function* resolveReference(
  { client, namespace }: Call,
  { configMapKeyRef, secretKeyRef }: EnvVarSource,
): Task<string | undefined> {
  if (configMapKeyRef) {
    const { name = '', key } = configMapKeyRef
    return (yield* client.get<ConfigMap>(CONFIGMAPS, { namespace, name })).data?.[key]
  }
  if (!secretKeyRef) return undefined
  const { name = '', key } = secretKeyRef
  const value = (yield* client.get<Secret>(SECRETS, { namespace, name })).data?.[key]
  if (value === undefined) return undefined
  return textOf(decodeBase64(value))
}
