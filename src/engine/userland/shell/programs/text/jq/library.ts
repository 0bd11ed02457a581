import { lazy } from '../../../../../std/lazy'
import source from './builtin.jq?raw'
import { parseDefinitions } from './parser'
import type { JqDefinition } from './syntax'

/** The functions of `builtin.jq` by `name/arity`. They are parsed on first use. */
const builtIns = lazy(
  () =>
    new Map(parseDefinitions(source).map((one) => [`${one.name}/${one.parameters.length}`, one])),
)

/** The builtins that are defined in jq itself, as its manual describes them. */
export const library = {
  get: (name: string): JqDefinition | undefined => builtIns().get(name),
  names: (): readonly string[] => [...builtIns().keys()],
}
