// The objects that never reached the cluster, as the errors of kubectl and Helm show them.
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import { API_GROUPS } from '../../api/machinery/discovery'
import { formatCount } from '../../lab/explanations/words'
import { groupBy } from '../../std/group-by'
import { isMisspelled, isMisspelledObject } from './missing-objects'
import {
  applyRemedy,
  helmCommands,
  type IndexedApp,
  kubectl,
  listNames,
  type Obstacle,
} from './obstacle'
import { definitionLines, type RefusedKind } from './placeholders'

const missingNamespace = /namespaces "([a-z0-9-]+)" not found/g
const missingKind = /no matches for kind "(\w+)" in version "([\w.-]+)\/(\w+)"/g
/** The groups of which Kubernetes has removed a version that manifests still use. */
const builtInGroup = /^(extensions|apps|batch|policy|autoscaling|[a-z.]+\.k8s\.io)$/

export function refusalObstacles(app: IndexedApp): readonly Obstacle[] {
  const { line = '', errors = '' } = app.state.lastApply ?? {}
  const namespaces = [
    ...new Set([...errors.matchAll(missingNamespace)].map(([, name = '']) => name)),
  ].filter((name) => !isMisspelledObject(app, 'Namespace', name))
  const kinds = [...errors.matchAll(missingKind)].map(([, kind = '', group = '', version]) => {
    return { kind, group, apiVersion: `${group}/${version}` }
  })
  const definitions = app.all<CustomResourceDefinition>('CustomResourceDefinition')
  const isDefined = ({ kind, apiVersion }: RefusedKind) =>
    definitions.some(
      ({ spec }) =>
        spec.names.kind === kind &&
        spec.versions.some(({ name, served }) => served && `${spec.group}/${name}` === apiVersion),
    )
  const late = kinds.filter(isDefined).map(({ kind }) => kind)
  const custom = kinds.filter((kind) => isOperatorKind(kind, definitions))
  const byVersion = groupBy(
    kinds.filter((kind) => !isDefined(kind) && !custom.includes(kind)),
    ({ apiVersion }) => apiVersion,
  )
  return [
    ...(namespaces.length > 0 ? [namespaceObstacle(app, namespaces, line)] : []),
    ...(late.length > 0 ? [lateKindObstacle(late, line)] : []),
    ...(custom.length > 0 ? [operatorObstacle(custom, line)] : []),
    ...(custom.length === 0 && /unable to build kubernetes object.*no matches for kind/.test(errors)
      ? [chartObstacle(line)]
      : []),
    ...[...byVersion.values()].flatMap(missingKindObstacle),
  ]
}

/** False for a wrong kind or version of a known group, and for a built-in kind in a wrong group. */
function isOperatorKind(
  { kind, group }: RefusedKind,
  definitions: readonly CustomResourceDefinition[],
): boolean {
  const isKnown = API_GROUPS.some(({ name, versions }) => {
    const hasKind = versions.some(({ resources }) => resources.some((one) => one.kind === kind))
    return (
      name === group || isMisspelled(group, [name]) || (hasKind && /\.k8s(\.\w+)?$/.test(group))
    )
  })
  const isDefined = definitions.some(
    (one) =>
      one.spec.group === group &&
      (one.spec.names.kind === kind || isMisspelled(kind, [one.spec.names.kind])),
  )
  return group.includes('.') && !isKnown && !isDefined
}

function operatorObstacle(kinds: readonly RefusedKind[], line: string): Obstacle {
  const names = kinds.map(({ kind }) => kind)
  return {
    id: `operators ${names}`,
    title: `No operator here provides ${listNames(kinds.map(({ group }) => group))}.`,
    detail: `A placeholder CRD stores the objects of ${listNames(names)}, but they stay inactive.`,
    remedy: applyRemedy('Create placeholder', line, definitionLines(kinds)),
  }
}

function namespaceObstacle(app: IndexedApp, names: readonly string[], line: string): Obstacle {
  const absent = names.filter((name) => !app.find('Namespace', name))
  const subject = `${names.length === 1 ? 'Namespace' : 'Namespaces'} ${listNames(names)}`
  const lines = absent.map((name) => kubectl('create', 'namespace', name))
  return {
    id: `namespaces ${names}`,
    title:
      absent.length > 0
        ? `${subject} ${names.length === 1 ? "doesn't" : "don't"} exist.`
        : `${subject} didn't exist yet.`,
    detail: 'The API server refused the objects that belong there.',
    remedy: applyRemedy(absent.length > 0 ? 'Create and apply' : 'Apply again', line, lines),
  }
}

function lateKindObstacle(kinds: readonly string[], line: string): Obstacle {
  return {
    id: `late kinds ${kinds}`,
    title: `The definition of ${listNames(kinds)} wasn't there yet.`,
    detail: "kubectl can't send an object before its CustomResourceDefinition is established.",
    remedy: applyRemedy('Apply again', line),
  }
}

function chartObstacle(line: string): Obstacle {
  const piped = line.replace(helmCommands, (_, args) => {
    const [namespace = ''] = / -n (?!default( |$))\S+/.exec(args) ?? []
    return `helm template ${args} --include-crds --skip-tests | kubectl apply${namespace} -f -`
  })
  return {
    id: 'chart kinds',
    title: 'Helm refuses a chart with an unknown kind.',
    detail:
      'kubectl can apply the other objects. That creates no release, and runs all hooks at once.',
    remedy: applyRemedy('Apply with kubectl', piped),
  }
}

function missingKindObstacle(refused: readonly RefusedKind[]): readonly Obstacle[] {
  const [{ kind, group, apiVersion }] = refused as [RefusedKind]
  const id = `kinds ${apiVersion}`
  const kinds = listNames(refused.map((one) => one.kind))
  const count = formatCount(refused.length, 'object')
  const lost = `${count} of the kind ${kinds} ${refused.length === 1 ? "wasn't" : "weren't"} created`
  const served = API_GROUPS.flatMap(({ name, versions }) =>
    versions
      .filter(({ resources }) => resources.some((resource) => resource.kind === kind))
      .map(({ version }) => (name ? `${name}/${version}` : version)),
  )
  const isRemoved = /(alpha|beta)\d$/.test(apiVersion) && builtInGroup.test(group)
  if (isRemoved && (served[0] || kind === 'PodSecurityPolicy')) {
    const fix = served[0] ? `Rewrite the manifest for ${served[0]}.` : 'The kind has no successor.'
    return [{ id, title: `Kubernetes no longer has ${apiVersion}.`, detail: `${lost}. ${fix}` }]
  }
  // A wrong kind or version of a built-in group is a mistake on every cluster.
  if (!group.includes('.') || API_GROUPS.some(({ name }) => name === group)) return []
  return [
    {
      id,
      title: `No operator here provides ${kinds} in ${apiVersion}.`,
      detail: `${lost}. What the operator would create won't run.`,
    },
  ]
}
