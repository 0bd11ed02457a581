// kubectl looks up the kinds of all objects before it creates any. So the objects of a new kind fail
// in the same `kubectl apply` as their CRD, and need a second one.

interface ManifestObject {
  readonly apiVersion?: unknown
  readonly kind?: unknown
  readonly metadata?: { readonly name?: unknown } | null
  readonly spec?: {
    readonly group?: unknown
    readonly names?: { readonly kind?: unknown } | null
  } | null
}

/** Returns the name of the CRD among `objects` that defines an object's kind. Undefined if none does. */
export function definitionIn(objects: readonly object[], object: object): string | undefined {
  const { apiVersion, kind } = object as ManifestObject
  const name = (objects as readonly ManifestObject[]).find(
    (other) =>
      other.kind === 'CustomResourceDefinition' &&
      other.spec?.names?.kind === kind &&
      String(apiVersion).startsWith(`${other.spec?.group}/`),
  )?.metadata?.name
  return typeof name === 'string' && /^[a-z0-9.-]+$/.test(name) ? name : undefined
}

/** Returns the names of the CRDs in `objects` that define the kind of another object in `objects`. */
export function usedDefinitions(objects: readonly object[]): readonly string[] {
  const definitions = objects.filter(
    (object) => (object as ManifestObject).kind === 'CustomResourceDefinition',
  )
  return [...new Set(objects.flatMap((object) => definitionIn(definitions, object) ?? []))]
}

/** Extends a command line that applies a manifest, to repeat it once the CRDs are established. */
export function withSecondApply(line: string, definitions: readonly string[]): string {
  const names = definitions.map((name) => `crd/${name}`).join(' ')
  return `${line} || (kubectl wait --for=condition=Established ${names} && ${line})`
}
