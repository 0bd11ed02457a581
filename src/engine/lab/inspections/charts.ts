// The Helm charts and apps in the home directory of the user's computer, as the page's editor reads them.
import type { Bytes } from '../../std/bytes'

/**
 * Returns a short fingerprint of a string (its length and FNV-1a hash), to detect changes without
 * storing a copy.
 */
export function digestOf(text: string): string {
  let hash = 0x811c9dc5
  for (let index = 0; index < text.length; index += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193)
  }
  return `${text.length} ${hash >>> 0}`
}

/** The file that makes a directory an app, which the editor applies as a whole. It has an `AppTarget`. */
export const appFileName = '.kubarium-app'

/** The argument of `kubectl apply -R -f` or `-k`. */
export interface AppTarget {
  readonly kind: 'manifests' | 'kustomization'
  /** Relative to the app's directory, and empty for that directory itself. */
  readonly path: string
}

export interface AppManifests {
  readonly kind: 'appManifests'
  readonly target: AppTarget
  /** The files that `-R -f` reads, in its order. For a kustomization, all YAML and JSON files. */
  readonly sources: readonly { readonly path: string; readonly text: string }[]
  /** A kustomization's objects. Undefined for plain manifests, and if the build fails. */
  readonly built?: readonly object[] | undefined
}

/** The directory of a chart or an app. All paths are relative to the home directory. */
export interface HomeChart {
  readonly path: string
  /** Undefined for a chart. */
  readonly app?: AppTarget | undefined
  readonly files: readonly {
    readonly path: string
    /** `digestOf` the file's text. */
    readonly digest: string
  }[]
}

export interface DirectoryFile {
  /** The path within the directory. */
  readonly name: string
  readonly data: Bytes
}

export type ChartFilesRequest =
  | { readonly kind: 'charts' }
  /** Has no result unless the directory is an app. */
  | (ChartSource & { readonly kind: 'appManifests' })
  /** Has no result if the file is missing, binary or too large to edit. */
  | { readonly kind: 'fileText'; readonly path: string }
  /** Lists those of `files` that no longer have that digest. Has no result if the computer is off. */
  | { readonly kind: 'changedFiles'; readonly files: HomeChart['files'] }

export type ChangedFile =
  | { readonly path: string; readonly text: string }
  /** The file is gone. `copies` has the paths of the files with its last content. */
  | { readonly path: string; readonly copies: readonly string[] }

/** The directory of a chart or an app, and the texts in the editor that replace its files. */
export interface ChartSource {
  readonly chart: string
  readonly edits: readonly { readonly path: string; readonly text: string }[]
}

/** The requests that load Helm's code. Like all inspections, they don't affect the run. */
export type HelmRequest =
  /** `file` is the path that the user is editing. */
  | (ChartSource & { readonly kind: 'chartPreview'; readonly file: string })
  | (ChartSource & { readonly kind: 'packChart' })

/** What installing or upgrading a chart would render. */
export interface ChartPreview {
  readonly kind: 'chartPreview'
  /** The chart's latest release, or a new one. Undefined if the chart doesn't load. */
  readonly release?: {
    readonly name: string
    readonly namespace: string
    readonly isUpgrade: boolean
  }
  /** The edited file, if it holds additional values, such as values-prod.yaml. */
  readonly valuesFile?: string | undefined
  /** The top-level keys of the values that an upgrade keeps from the release. */
  readonly reusedValues?: readonly string[]
  /** The output of the edited `template`, or of all templates if that is undefined. */
  readonly rendered?: { readonly text: string; readonly template?: string } | undefined
  readonly error?: {
    readonly message: string
    readonly path?: string | undefined
    readonly line?: number | undefined
    /** Whether the template ran, but `rendered` isn't valid YAML. */
    readonly isInOutput?: true
  }
}

export type ChartInspection =
  | ChartPreview
  | (DirectoryFile & { readonly kind: 'packChart' })
  | AppManifests
  | { readonly kind: 'helmFailure'; readonly message: string }
  | { readonly kind: 'charts'; readonly charts: readonly HomeChart[] }
  | { readonly kind: 'fileText'; readonly text: string }
  | { readonly kind: 'changedFiles'; readonly files: readonly ChangedFile[] }

export const isChartFilesRequest = (request: { kind: string }): request is ChartFilesRequest =>
  ['charts', 'fileText', 'changedFiles', 'appManifests'].includes(request.kind)
