import type { Bytes } from '../../../std/bytes'
import type { Values } from '../templates/values'

/** Helm's `chart.Chart`. Immutable: rendering works on copies of the values. */
export interface Chart {
  readonly metadata: ChartMetadata
  readonly lock?: Lock | undefined
  readonly values: Values
  /** The content of `values.yaml`, with its comments. Undefined if there is no such file. */
  readonly valuesFile?: Bytes | undefined
  /** The content of `values.schema.json`. Undefined if there is no such file. */
  readonly schema?: Bytes | undefined
  readonly templates: readonly ChartFile[]
  /** The remaining files, which templates see as `.Files`. */
  readonly files: readonly ChartFile[]
  /** The subcharts in `charts/`. */
  readonly dependencies: readonly Chart[]
}

export interface ChartFile {
  /** The path below the chart's directory, such as `templates/service.yaml`. */
  readonly name: string
  readonly data: Bytes
}

/** The content of `Chart.yaml`. Empty fields are absent, as in Helm's JSON. */
export interface ChartMetadata {
  readonly name: string
  readonly version: string
  readonly apiVersion: string
  readonly appVersion?: string
  readonly description?: string
  readonly type?: string
  readonly kubeVersion?: string
  readonly deprecated?: boolean
  readonly home?: string
  readonly icon?: string
  readonly sources?: readonly string[]
  readonly keywords?: readonly string[]
  readonly maintainers?: readonly { name?: string; email?: string; url?: string }[]
  readonly annotations?: { readonly [key: string]: string }
  readonly dependencies?: readonly Dependency[]
}

export interface Dependency {
  readonly name: string
  /** A version constraint. */
  readonly version?: string
  readonly repository: string
  readonly condition?: string
  readonly tags?: readonly string[]
  readonly enabled?: boolean
  readonly 'import-values'?: readonly unknown[]
  readonly alias?: string
}

/** The content of `Chart.lock`. */
export interface Lock {
  readonly generated: string
  readonly digest: string
  readonly dependencies: readonly Dependency[]
}
