import { editDistance } from '../../std/edit-distance'
import { isNearMiss } from './near-miss'

/** A shorter name plus two letters is often a real one, as `git` and `gitea` are. */
const extendedLengthMin = 4
/** A shorter name is two edits away from too many others. */
const editedLengthMin = 8

/**
 * Whether a repository is a typo of a known one. Two changed letters count only in Kubernetes' own
 * registry, because other publishers have neighbors such as `postgresql` and `postgrest`.
 */
export function isMisspelled(repository: string, known: string): boolean {
  if (isNearMiss(repository, known)) return true
  const start = known.lastIndexOf('/') + 1
  const [name, intended] = [repository.slice(start), known.slice(start)]
  if (!repository.startsWith(known.slice(0, start)) || /\/|-(arm|ppc|s390)/.test(name)) return false
  const isClose = editDistance(name, intended) === 2
  if (known.startsWith('registry.k8s.io/')) {
    const suffix = name.startsWith(intended) ? name.slice(intended.length) : ''
    if (suffix && (intended.startsWith('kube-') || !/[-_.]/.test(suffix))) return true
    if (isClose && intended.length >= editedLengthMin) return true
  }
  const letters = (text: string) => text.replace(/[^a-z]/g, '').length
  return isClose && intended.length >= extendedLengthMin && letters(name) === letters(intended) + 2
}
