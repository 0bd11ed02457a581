// The types of the OpenAPI document from which the schema is built.

/** The OpenAPI schema of one property, including Kubernetes' extensions. */
export interface PropertySchema {
  readonly description?: string
  readonly type?: string
  readonly format?: string
  readonly $ref?: string
  readonly allOf?: readonly PropertySchema[]
  readonly items?: PropertySchema
  readonly additionalProperties?: PropertySchema
  readonly enum?: readonly string[]
  readonly default?: unknown
  /**
   * `pattern` and the limits below it are validation rules from the schemas of custom resources.
   */
  readonly pattern?: string
  readonly minimum?: number
  readonly maximum?: number
  readonly minLength?: number
  readonly maxLength?: number
  readonly minItems?: number
  readonly maxItems?: number
  readonly maxProperties?: number
  readonly 'x-kubernetes-list-type'?: 'map' | 'set' | 'atomic'
  readonly 'x-kubernetes-list-map-keys'?: readonly string[]
  readonly 'x-kubernetes-map-type'?: 'granular' | 'atomic'
  readonly 'x-kubernetes-patch-merge-key'?: string
  readonly 'x-kubernetes-patch-strategy'?: string
}

/** The OpenAPI schema of a named type. */
export interface DefinitionSchema extends PropertySchema {
  readonly properties?: { readonly [field: string]: PropertySchema }
  readonly required?: readonly string[]
  readonly 'x-kubernetes-group-version-kind'?: readonly GroupVersionKind[]
}

export interface GroupVersionKind {
  readonly group: string
  readonly version: string
  readonly kind: string
}
