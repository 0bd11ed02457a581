// References to variables that reach a program as literal text.

import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { stuck } from '../verdict'
import { commandLineOf, type PodContainer } from './containers'
import { variableSource, variablesIn } from './variables'

/** Matches `$(NAME)`, `${NAME}` and `$NAME`, unless `$$` escapes it. */
const references = /(?<!\$)\$(?:\([\w.-]+\)|\{\w+\}|[A-Z_][A-Z\d_]+\b)/g
const shellCall = /\b(ba|da|a)?sh\b.* -\w*c/

/** Finds a variable reference that the kubelet didn't expand, and that appears in `evidence`: a host or an error. */
export function unexpandedVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  evidence = '',
): Verdict | undefined {
  if (!evidence.includes('$')) return undefined
  const { spec } = container
  const variables = variablesIn(context, container)
  const words = (shellCall.test(commandLineOf(spec)) ? [] : (['command', 'args'] as const)).map(
    (key) => ({ key, line: spec[key]?.join(' '), path: [key] }),
  )
  // A variable from a Secret has no `line`, so its value is never quoted.
  for (const [index, holder] of [...variables, ...words].entries()) {
    for (const reference of holder.line?.match(references) ?? []) {
      if (!evidence.toLowerCase().includes(reference.toLowerCase())) continue
      const name = reference.replace(/[$(){}]/g, '')
      const definedAt = variables.findIndex(({ key }) => key === name)
      const reason = [
        'from' in holder && "Kubernetes doesn't expand a ConfigMap's values",
        !reference.startsWith('$(') &&
          `that is a shell's syntax. Kubernetes expands only $(${name})`,
        definedAt > index && `${name} is defined later in env`,
        definedAt < 0 && `the container has no variable ${name}`,
      ].find(Boolean)
      const source = variableSource(context, container, holder)
      if (reason)
        return stuck({ type: 'unexpanded', reference, holder: holder.key, reason }, source)
    }
  }
  return undefined
}
