import { compareText } from '../../std/go-text'

const stages = ['alpha', 'beta', undefined]

/**
 * Sorts API versions by priority, highest first: `v2`, `v1`, `v1beta1`, `v1alpha1`, then other
 * names alphabetically. The reverse of apimachinery's `CompareKubeAwareVersionStrings`.
 */
export function compareKubeVersions(a: string, b: string): number {
  const [x, y] = [a, b].map((version) => /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version))
  if (!x || !y) return x ? -1 : y ? 1 : compareText(a, b)
  return (
    stages.indexOf(y[2]) - stages.indexOf(x[2]) ||
    Number(y[1]) - Number(x[1]) ||
    Number(y[3] ?? 0) - Number(x[3] ?? 0)
  )
}
