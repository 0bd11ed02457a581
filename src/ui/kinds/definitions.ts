// Finds the definition of each noun on the stage in the table of terms.

import { typeOf } from '#engine/explain/references/object-type'
import { terms } from '#teaching/lessons/terms/terms'
import { kindOfPlural, partsOfPath, pathOfSubject } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { componentCatalog, parseComponentKey } from './machine/component-catalog'
import { roleWord } from './machine/etcd'

const termsByNoun = new Map(
  terms.map((term) => [(term.stageNoun ?? term.name).toLowerCase(), term]),
)

/**
 * Returns the first sentence of a noun's definition, or undefined if it is unknown. `noun` may also
 * be a kind, or `Kind.group` for a custom one.
 */
export function definitionOf(noun = ''): string | undefined {
  const term = termsByNoun.get(noun.includes('.') ? 'custom resource' : noun.toLowerCase())
  return term?.definition.replace(/\. .*/, '.')
}

/** Returns what a subject is, as a noun for `definitionOf`. Undefined for a wire. */
export function nounOf({ lab }: Session, subject: Subject): string | undefined {
  const { kind, key } = subject
  const machine = kind === 'machine' && lab.get()?.machines.find(({ id }) => id === key)
  if (machine) return roleWord(machine)
  const ref = kind === 'component' && parseComponentKey(key)
  if (ref) return componentCatalog[ref.component].label
  if (kind === 'provider') return kind
  if (kind === 'graph') return key.split(' ')[0]
  if (kind === 'service' && key === 'kube-system/kube-dns') return 'DNS'
  const parts = partsOfPath(pathOfSubject(subject) ?? '')
  if (!parts) return undefined
  const { group, version, resource } = parts
  return typeOf({ apiVersion: `${group}/${version}`, kind: kindOfPlural(resource, group) })
}
