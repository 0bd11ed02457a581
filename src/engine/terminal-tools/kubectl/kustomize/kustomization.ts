type Pairs = { readonly [key: string]: string }

/**
 * The supported fields of a `kustomization.yaml`: a subset of kustomize's `types.Kustomization`.
 */
export interface Kustomization {
  readonly resources?: readonly string[]
  readonly bases?: readonly string[]
  readonly components?: readonly string[]
  readonly namespace?: string
  readonly namePrefix?: string
  readonly nameSuffix?: string
  readonly commonLabels?: Pairs
  readonly commonAnnotations?: Pairs
  readonly labels?: readonly LabelRule[]
  readonly images?: readonly ImageRule[]
  readonly replicas?: readonly ReplicaRule[]
  readonly patches?: readonly PatchRule[]
  readonly patchesStrategicMerge?: readonly string[]
  readonly patchesJson6902?: readonly PatchRule[]
  readonly configMapGenerator?: readonly GeneratorRule[]
  readonly secretGenerator?: readonly GeneratorRule[]
  readonly generatorOptions?: GeneratorOptions
  readonly replacements?: readonly Replacement[]
  /** Paths of files or directories, or inline YAML. */
  readonly transformers?: readonly string[]
}

/** The fields of the built-in transformers. Each kind has a few of them. */
export interface TransformerConfig extends PatchRule {
  readonly fieldSpecs?: readonly FieldSpec[]
  readonly labels?: Pairs
  readonly annotations?: Pairs
  readonly unsetOnly?: boolean
  readonly setRoleBindingSubjects?: string
  readonly prefix?: string
  readonly suffix?: string
  readonly imageTag?: ImageRule
  readonly replica?: ReplicaRule
  readonly jsonOp?: string
  readonly paths?: readonly string[]
  readonly patches?: string
  readonly replacements?: readonly Replacement[]
}

/** A field of the objects of a kind, such as `spec/containers[]/image`. No kind means all kinds. */
export interface FieldSpec {
  readonly group?: string
  readonly version?: string
  readonly kind?: string
  readonly path: string
  readonly create?: boolean
}

export interface ReplicaRule {
  readonly name: string
  readonly count: number
}

export interface LabelRule {
  readonly pairs?: Pairs
  readonly includeSelectors?: boolean
  readonly includeTemplates?: boolean
}

export interface ImageRule {
  readonly name: string
  readonly newName?: string
  readonly newTag?: string | number
  readonly tagSuffix?: string
  readonly digest?: string
}

export interface PatchRule {
  readonly path?: string
  readonly patch?: string
  readonly target?: PatchTarget
}

/**
 * Selects the objects that a patch applies to. Every field except the two selectors is a regular
 * expression that must match the entire value.
 */
export interface PatchTarget {
  readonly group?: string
  readonly version?: string
  readonly kind?: string
  readonly name?: string
  readonly namespace?: string
  readonly labelSelector?: string
  readonly annotationSelector?: string
}

export interface Replacement {
  /** A file that holds one replacement or a list of them, in place of the other fields. */
  readonly path?: string
  readonly source?: PatchTarget & { readonly fieldPath?: string; readonly options?: FieldOptions }
  readonly sourceValue?: string
  readonly targets?: readonly {
    readonly select?: PatchTarget
    readonly reject?: readonly PatchTarget[]
    readonly fieldPaths?: readonly string[]
    readonly options?: FieldOptions
  }[]
}

export interface FieldOptions {
  readonly delimiter?: string
  readonly index?: number
  readonly create?: boolean
}

export interface GeneratorOptions {
  readonly disableNameSuffixHash?: boolean
  readonly immutable?: boolean
  readonly labels?: Pairs
  readonly annotations?: Pairs
}

export interface GeneratorRule {
  readonly name: string
  readonly namespace?: string
  readonly behavior?: 'create' | 'merge' | 'replace'
  readonly type?: string
  readonly literals?: readonly string[]
  readonly files?: readonly string[]
  readonly envs?: readonly string[]
  readonly env?: string
  readonly options?: GeneratorOptions
}

export const supportedFields =
  `apiVersion kind metadata resources bases components namespace namePrefix
  nameSuffix commonLabels commonAnnotations labels images replicas patches patchesStrategicMerge
  patchesJson6902 configMapGenerator secretGenerator generatorOptions replacements
  transformers`.split(/\s+/)

/** The fields that kustomize has and Kubarium lacks. */
export const unsimulatedFields =
  `vars crds openapi configurations generators validators helmCharts helmGlobals
  buildMetadata sortOptions`.split(/\s+/)
