// The label and annotations that mark an object as part of a release. Helm's `action/validate.go`.

import type { Labels } from '../../../api/machinery/selectors'
import type { Task } from '../../../sim/task'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { inContext } from '../errors'
import type { Release } from './release'
import { buildTargets, type ReleaseObject, readLive } from './targets'

const ownerLabels = { 'app.kubernetes.io/managed-by': 'Helm' }

const ownerAnnotations = ({ name, namespace }: Release) => ({
  'meta.helm.sh/release-name': name,
  'meta.helm.sh/release-namespace': namespace,
})

/** Returns a release's objects with the ownership metadata. `subject` names it in errors. */
export function* ownedTargets(
  call: HelmCall,
  release: Release,
  subject = 'release',
): Task<ReleaseObject[]> {
  const context = `unable to build kubernetes objects from ${subject} manifest`
  return (yield* inContext(context, buildTargets(call, release.manifest))).map((target) => {
    const { metadata } = target.object
    const labels = { ...metadata.labels, ...ownerLabels }
    const annotations = { ...metadata.annotations, ...ownerAnnotations(release) }
    return {
      ...target,
      object: { ...target.object, metadata: { ...metadata, labels, annotations } },
    }
  })
}

/**
 * Returns the targets that already exist. Without `--take-ownership`, throws unless they belong to
 * the release.
 */
export function* findAdoptable(
  call: HelmCall,
  release: Release,
  targets: readonly ReleaseObject[],
): Task<ReleaseObject[]> {
  const existing: ReleaseObject[] = []
  for (const target of targets) {
    if (!target.name && target.object.metadata.generateName) continue
    const subject = `${target.kind} "${target.name}" in namespace "${target.namespace}"`
    const live = yield* inContext(
      `could not get information about the resource ${subject}`,
      readLive(call, target),
    )
    if (!live) continue
    const errors = [
      ...mismatches('label', ownerLabels, live.metadata.labels),
      ...mismatches('annotation', ownerAnnotations(release), live.metadata.annotations),
    ]
    if (errors.length > 0 && !call.flags.is('take-ownership')) {
      throw new HelmError(
        `${subject} exists and cannot be imported into the current release: invalid ownership metadata; ${errors.join('; ')}`,
      )
    }
    existing.push(target)
  }
  return existing
}

function mismatches(kind: string, required: Labels, actual: Labels = {}): string[] {
  return Object.entries(required)
    .filter(([key, value]) => actual[key] !== value)
    .map(([key, value]) =>
      actual[key] === undefined
        ? `${kind} validation error: missing key "${key}": must be set to "${value}"`
        : `${kind} validation error: key "${key}" must equal "${value}": current value is "${actual[key]}"`,
    )
}
