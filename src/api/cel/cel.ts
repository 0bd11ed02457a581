// The entry point of CEL. It is part of the engine's lazily loaded bundle, so the rest of the engine
// imports only the `Cel` type, and receives the value from `cluster/extras.ts`.
import { validateCustomResource } from './rules/object-rules'
import { validateSchemaRules } from './rules/schema-rules'

export const cel = {
  validateSchemaRules,
  validateCustomResource,
}

export type Cel = typeof cel
