// Finds the variable that leaves a client without its host, its user or its password.

import type { Setting } from '../../../lab/calls/settings'
import type { Source } from '../../../lab/diagnosis/diagnosis'
import { editDistance } from '../../../std/closest-word'
import { commandLineOf, type PodContainer } from '../containers/containers'
import { variableSource, variablesIn } from '../containers/variables'
import type { DiagnosisContext } from '../context'

/** Why a call has failed, in complete sentences, and the field that is most likely wrong. */
export interface ClientFinding {
  readonly reason: string
  readonly source: Source | undefined
}

/** For each setting: the variables that clients read, and the references to it in a script. */
const settings = {
  host: {
    names: ['PGHOST', 'MYSQL_HOST'],
    references:
      /(?:\/\/|@|\s-h ?|--host[= ]|\b(?:nc|curl|wget)(?: -\S+(?: [\d-]+)?)* )"?\$\{?(\w+)\b(?!:?[-=])/g,
  },
  user: { names: ['PGUSER'], references: /(?:\s-[uU] ?|--user\w*[= ])"?\$\{?(\w+)\b(?!:?[-=])/g },
  password: {
    names: ['PGPASSWORD', 'MYSQL_PWD', 'REDISCLI_AUTH'],
    references: /\$\{?(\w*(?:PASS|PWD)\w+)\b(?!:?[-=])/gi,
  },
}
/** Matches the variables that the kubelet and the runtime set. */
const implicitVariable = /^HOSTNAME$|_SERVICE_(HOST|PORT)|_PORT_\d/

/** Whether a variable is known to be empty. False for a `fieldRef` or a deleted key, whose values aren't known. */
export const isEmpty = ({ spec }: PodContainer, { key, value, from }: Setting): boolean =>
  value === '' && (!!from || !spec.env?.find(({ name }) => name === key)?.valueFrom)

/** Undefined unless a variable for the setting is empty, unset or misspelled. */
export function missingSetting(
  context: DiagnosisContext,
  container: PodContainer,
  setting: keyof typeof settings,
): ClientFinding | undefined {
  const { pod, spec, path } = container
  const { names, references } = settings[setting]
  const line = commandLineOf(spec)
  const variables = variablesIn(context, container)
  // A script that has a name without a dollar sign may set that variable itself.
  const bareWords: readonly string[] = line.match(/(?<![$\w{])\w+/g) ?? []
  const used = Array.from(line.matchAll(references), ([, name = '']) => name)
  for (const name of [...used, ...names]) {
    if (implicitVariable.test(name) || bareWords.includes(name)) continue
    const variable = variables.find(({ key }) => key === name)
    if (variable && isEmpty(container, variable))
      return { reason: `${name} is empty.`, source: variableSource(context, container, variable) }
    if (variable) continue
    const similar = variables.find(
      ({ key }) => editDistance(key.replaceAll('_', ''), name.replaceAll('_', '')) <= 1,
    )
    if (similar) {
      const source = context.podSource(pod, [...path, ...similar.path, 'name'])
      return { reason: `The container has the variable ${similar.key}, but not ${name}.`, source }
    }
    const source = context.podSource(pod, [...path, 'env'])
    if (used.includes(name))
      return { reason: `The container's env has no variable ${name}.`, source }
  }
  return undefined
}
