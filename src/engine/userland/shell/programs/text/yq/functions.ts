import { parseDefinitions } from '../jq/parser'
import type { JqDefinition } from '../jq/syntax'
import source from './functions.jq?raw'

/** The functions that yq has in common with jq, as `name/arity`. */
export const jqFunctions: ReadonlySet<string> = new Set(
  `all/0 any/0 contains/1 del/1 error/1 flatten/0 flatten/1 from_entries/0 fromjson/0 join/1 max/0
  min/0 not/0 reverse/0 sort/0 sort_by/1 split/1 test/1 tonumber/0 tostring/0 trim/0`.split(/\s+/),
)

/** yq's own functions and operators, written in jq. The prefix keeps jq's functions visible. */
export const definitions: readonly JqDefinition[] = parseDefinitions(source)
