// The code shared by `kubectl label` and `kubectl annotate`, after kubectl's `LabelOptions` and
// `AnnotateOptions`.
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { isLocal } from './change'
import type { PairChanges } from './pairs'

interface MetadataChange {
  readonly resources: readonly string[]
  readonly changes: PairChanges
  readonly what: 'label' | 'annotation'
  /** The base name of the example file in error messages, as in `-f pod.yaml`. */
  readonly file: 'pod' | 'rsrc'
}

/** Validates the arguments and flags of `label` or `annotate`, before any request is sent. */
export function validateMetadataChange(
  call: Call,
  { resources, changes, what, file }: MetadataChange,
): void {
  const { flags } = call
  if (flags.is('list') && flags.text('output')) {
    throw new CliFailure('--list and --output may not be specified together')
  }
  for (const selector of ['selector', 'field-selector']) {
    if (!flags.is('all') || !flags.text(selector)) continue
    throw new CliFailure(`cannot set --all and --${selector} at the same time`)
  }
  const hasFiles = flags.list('filename').length > 0 || flags.text('kustomize') !== ''
  const fileHint = `-f ${file}.yaml or --filename=${file}.json`
  if (isLocal(call)) {
    if (resources.length > 0) {
      throw new CliFailure(`can only use local files by ${fileHint} when --local=true is set`)
    }
    if (!hasFiles) throw new CliFailure(`one or more files must be specified as ${fileHint}`)
  } else if (resources.length === 0 && !hasFiles) {
    throw new CliFailure(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    )
  }
  if (changes.set.size === 0 && changes.removed.length === 0 && !flags.is('list')) {
    throw new CliFailure(`at least one ${what} update is required`)
  }
}

/** Prints an object's labels or annotations for `--list`. */
export function* listPairs(
  call: Call,
  isSingle: boolean,
  { apiVersion = '', kind, metadata }: KubeObject,
  pairs: { readonly [key: string]: string } | undefined,
  what: string,
): Task<void> {
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : ''
  const indent = isSingle ? '' : ' '
  const heading = isSingle ? '' : `Listing ${what} for ${kind}.${group}/${metadata.name}:\n`
  const lines = Object.entries(pairs ?? {}).map(([key, value]) => `${indent}${key}=${value}\n`)
  yield* call.print(heading + lines.join(''))
}
