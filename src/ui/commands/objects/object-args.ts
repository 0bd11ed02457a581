import {
  customKinds,
  kindOfPlural,
  type PathParts,
  partsOfPath,
} from '../../session/objects/object-path'

/**
 * The kubectl arguments that identify an object: `pod web-1 -n shop`. A real cluster may have CRDs
 * that the page can't list, such as Istio's Gateway, so there a dotted group is always named.
 */
export function objectArgs(path: string, isRealCluster = false): readonly string[] {
  const { resource, group, namespace, name } = partsOfPath(path) as PathParts
  const known = kindOfPlural(resource, group)
  const isBuiltIn = known !== undefined && !customKinds.has(`${group}/${known}`)
  const isAmbiguous = isRealCluster && group.includes('.')
  const kind = isBuiltIn && !isAmbiguous ? known.toLowerCase() : `${resource}.${group}`
  // A Role may be named `--all`, which kubectl would take for the flag.
  const object = name.startsWith('-') ? [`${kind}/${name}`] : [kind, name]
  return [...object, ...(namespace === '' ? [] : ['-n', namespace])]
}
