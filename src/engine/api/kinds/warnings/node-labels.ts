import type { NodeSelectorTerm } from '../../generated/core-v1'
import type { LabelSelector } from '../../generated/meta-v1'
import type { Path } from '../../machinery/field'
import { isValidLabelValue } from '../../machinery/names'

/**
 * The deprecated node labels, each with its warning (upstream's `GetNodeLabelDeprecatedMessage`).
 */
const DEPRECATED: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/arch', 'deprecated since v1.14; use "kubernetes.io/arch" instead'],
  ['beta.kubernetes.io/os', 'deprecated since v1.14; use "kubernetes.io/os" instead'],
  [
    'failure-domain.beta.kubernetes.io/region',
    'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  ],
  [
    'failure-domain.beta.kubernetes.io/zone',
    'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  ],
  [
    'beta.kubernetes.io/instance-type',
    'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  ],
  ['app.kubernetes.io/created-by', 'deprecated since v1.9'],
  [
    'scheduler.alpha.kubernetes.io/preferAvoidPods',
    'deprecated since v1.22; use Taints and Tolerations instead',
  ],
  ['node-role.kubernetes.io/master', 'use "node-role.kubernetes.io/control-plane" instead'],
])

/** Warns if a node label is deprecated. With `includeLabel`, the message also names the label. */
export function warnOfNodeLabel(
  label: string | undefined,
  path: Path,
  warnings: string[],
  includeLabel = false,
): void {
  const message = DEPRECATED.get(label ?? '')
  if (message !== undefined)
    warnings.push(`${path}: ${includeLabel ? `${label} is ` : ''}${message}`)
}

/**
 * Warns about deprecated labels in a node selector term. With `checksValues`, also warns about
 * invalid label values, which validation doesn't reject in a preferred term.
 */
export function warnOfNodeTerm(
  term: NodeSelectorTerm | undefined,
  path: Path,
  warnings: string[],
  checksValues = false,
): void {
  term?.matchExpressions?.forEach(({ key, values = [] }, i) => {
    const at = path.child('matchExpressions').index(i)
    warnOfNodeLabel(key, at.child('key'), warnings, true)
    if (!checksValues) return
    values.forEach((value, j) => {
      for (const message of isValidLabelValue(value)) {
        warnings.push(`${at.child('values').index(j)}: ${value} is invalid, ${message}`)
      }
    })
  })
}

export function warnOfNodeSelector(
  selector: LabelSelector | undefined,
  path: Path,
  warnings: string[],
): void {
  warnOfNodeTerm(selector as NodeSelectorTerm | undefined, path, warnings)
  for (const label of Object.keys(selector?.matchLabels ?? {})) {
    warnOfNodeLabel(label, path.child('matchLabels', label), warnings)
  }
}
