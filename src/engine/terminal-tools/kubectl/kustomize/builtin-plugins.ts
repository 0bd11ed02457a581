// Runs the entries of a kustomization's `transformers`. kustomize's `builtins` package.
import type { KubeObject } from '../../../api/object'
import { refusedGap } from '../../../std/gap'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { idText } from './field-specs'
import type { TransformerConfig } from './kustomization'
import { withPairs } from './labels'
import { applyKustomizePatches } from './patches'
import { applyReplacements } from './replacements'
import type { KustomizeResource } from './resource'
import { withAffixes, withImage, withNamespace, withReplicas } from './transforms'

/** Applies one transformer. The paths in its configuration are relative to `directory`. */
export function applyPlugin(
  { call, directory }: { readonly call: Call; readonly directory: string },
  all: readonly KustomizeResource[],
  config: KubeObject & TransformerConfig,
): readonly KustomizeResource[] {
  const { apiVersion, kind = '', metadata, fieldSpecs = [], prefix, suffix } = config
  if (apiVersion !== 'builtin')
    throw new CliFailure(`external plugins disabled; unable to load external plugin '${kind}'`)
  const isAffix = /^(Prefix|Suffix|PrefixSuffix)Transformer$/.test(kind)
  const invalid = `plugin ${idText(config)} fails configuration`
  if (isAffix && !config.fieldSpecs)
    throw new CliFailure(`${invalid}: fieldSpecs is not expected to be nil`)
  if (!Array.isArray(fieldSpecs) || fieldSpecs.some((spec) => typeof spec?.path !== 'string'))
    throw new CliFailure(`${invalid}: fieldSpecs must be a list of objects with a path`)
  switch (kind) {
    case 'LabelTransformer':
      return withPairs(all, config.labels, fieldSpecs)
    case 'AnnotationsTransformer':
      return withPairs(all, config.annotations, fieldSpecs)
    case 'NamespaceTransformer':
      return withNamespace(all, { ...config, namespace: metadata?.namespace, fieldSpecs })
    case 'PrefixTransformer':
      return withAffixes(all, { prefix, fieldSpecs })
    case 'SuffixTransformer':
      return withAffixes(all, { suffix, fieldSpecs })
    case 'PrefixSuffixTransformer':
      return withAffixes(all, config)
    case 'ImageTagTransformer':
      return config.imageTag ? withImage(all, config.imageTag, fieldSpecs) : all
    case 'ReplicaCountTransformer':
      return withReplicas(all, config.replica ?? { name: '', count: 0 }, fieldSpecs)
    case 'PatchTransformer':
      return applyKustomizePatches(call, directory, { patches: [config] }, all)
    case 'PatchJson6902Transformer': {
      const patches = [{ ...config, patch: config.jsonOp }]
      return applyKustomizePatches(call, directory, { patches }, all)
    }
    case 'PatchStrategicMergeTransformer': {
      const patches = config.patches ? [{ patch: config.patches }] : []
      const kustomization = { patchesStrategicMerge: config.paths, patches }
      return applyKustomizePatches(call, directory, kustomization, all)
    }
    case 'ReplacementTransformer':
      return applyReplacements(call, directory, config.replacements, all)
    case 'HashTransformer':
    case 'ValueAddTransformer':
      throw new CliFailure(
        refusedGap('field', kind, `Kubarium doesn't simulate kustomize's ${kind}`),
      )
    default:
      throw new CliFailure(`unable to load builtin ${kind}.builtin.[noGrp]`)
  }
}
