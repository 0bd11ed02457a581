// Finds what could be applied among a set of files: directories of manifests, kustomizations and
// charts. The caller lists the files, classifies those of `pathsToClassify`, and gets the candidates.

import { joinPath } from '../../std/go-path'
import { groupBy } from '../../std/group-by'
import { parseIgnoreRules } from '../../std/helm-ignore'
import type { FileClass } from './classify'
import { checkReadSizes, fileBytesMax, readBytesMax, sum } from './limits'
import {
  baseName,
  commonDirectory,
  isBelow,
  isChartFile,
  isIgnored,
  isKustomization,
  isVendored,
  isYamlOrJson,
  parentOf,
  samplesOf,
} from './paths'

export interface AppCandidate {
  readonly kind: 'manifests' | 'kustomization' | 'chart'
  /** A directory, or one manifest that is an alternative to its neighbors. */
  readonly path: string
  /** All the files that it needs. A kustomization's may be outside of `path`. */
  readonly files: readonly string[]
  /** Set if the manifests of the subdirectories are left out. */
  readonly isShallow?: true
}

type Classes = ReadonlyMap<string, FileClass>

/** Larger JSON files are usually data, so they are read only if all files fit the limit. */
const jsonBytesMax = 512 * 1024

/** Selects the files whose text must be read. Throws an `OpenError` if they are too large. */
export function pathsToClassify(
  root: string,
  sizes: ReadonlyMap<string, number>,
): readonly string[] {
  const charts = chartDirectories([...sizes.keys()].filter((path) => !isIgnored(path, root)))
  const isWanted = (path: string) =>
    path.endsWith('/.helmignore') ||
    ((isYamlOrJson(path) || isKustomization(path)) && !charts.some((chart) => isBelow(path, chart)))
  const all = [...sizes].filter(
    ([path, size]) => isWanted(path) && size <= fileBytesMax && !isIgnored(path, root),
  )
  const fits = sum(all.map(([, size]) => size)) <= readBytesMax
  const selected = all.filter(
    ([path, size]) => fits || size <= jsonBytesMax || !/json$/i.test(path),
  )
  checkReadSizes(selected.map(([, size]) => size))
  return selected.map(([path]) => path)
}

/** Returns the candidates, the most likely first. `root` is the directory that the user opened. */
export function findCandidates(
  root: string,
  allPaths: readonly string[],
  classes: Classes,
): readonly AppCandidate[] {
  const paths = allPaths.filter((path) => !isIgnored(path, root)).sort()
  const isOwn = (path: string) => isBelow(path, root) && !isVendored(path, root)
  const charts = chartDirectories(paths).map((path): AppCandidate => {
    return { kind: 'chart', path, files: chartFiles(path, paths, classes) }
  })
  const { kustomizations, used } = findKustomizations(paths, classes)
  const loose = paths.filter((path) => classes.get(path)?.kind === 'manifest' && !used.has(path))
  const rank = ({ kind, path, files }: AppCandidate) => {
    const inner = path.slice(root.length)
    const runsPods = kind === 'chart' || workloadsIn(files, classes).length > 0
    const isSample = /\/(tests?|testdata|e2e|examples?|samples?|docs?)(\/|$)/.test(inner)
    return Number(!runsPods) * 2 + Number(isSample)
  }
  const packages = [...kustomizations, ...charts].filter(({ path }) => isOwn(`${path}/`))
  const all = [...manifestSets(loose.filter(isOwn), classes, root), ...packages]
  return all.sort((a, b) => rank(a) - rank(b))
}

/** A subchart stays part of its parent. */
function chartDirectories(paths: readonly string[]): readonly string[] {
  const all = paths.filter(isChartFile).map(parentOf)
  return all.filter((path) => !all.some((other) => other !== path && isBelow(path, other)))
}

/** Leaves out links to documentation, and what Helm ignores, except values that the user may choose. */
function chartFiles(chart: string, paths: readonly string[], classes: Classes): readonly string[] {
  const found = classes.get(`${chart}/.helmignore`)
  const rules = (found?.kind === 'helmignore' && parseIgnoreRules(found.text)) || []
  const ignores = (name: string, isDirectory: boolean): boolean =>
    name !== '' && (rules.some((rule) => rule(name, isDirectory)) || ignores(parentOf(name), true))
  return paths.filter((path) => {
    if (!isBelow(path, chart)) return false
    if (classes.get(path)?.kind === 'link' && /(\.md|\/[A-Z]+)$/.test(path)) return false
    const name = path.slice(chart.length + 1)
    return /^\.helmignore$|values[^/]*\.ya?ml$/.test(name) || !ignores(name, false)
  })
}

/** `used` has the files that belong to any kustomization or component. */
function findKustomizations(paths: readonly string[], classes: Classes) {
  const existing = new Set(paths)
  const byDirectory = new Map(
    paths.flatMap((path) => {
      const found = classes.get(path)
      return found && 'resources' in found ? [[parentOf(path), { ...found, path }] as const] : []
    }),
  )
  const all = [...byDirectory].map(([directory, own]) => {
    // A Set's iterator also visits what the loop adds.
    const parts = new Set([own])
    for (const { resources } of parts) {
      for (const resource of resources) parts.add(byDirectory.get(resource) ?? own)
    }
    const named = [...parts].flatMap(({ path, mentions }) => [path, ...mentions])
    const strings = named.flatMap((path) => {
      const found = classes.get(path)
      return found?.kind === 'transformer' ? found.strings : []
    })
    const patches = [...parts].flatMap(({ path }) =>
      strings.map((one) => joinPath(path, '..', one)),
    )
    const files = [...named, ...patches].flatMap((one) =>
      existing.has(one) ? one : samplesOf(one),
    )
    return { directory, own, parts, files: [...new Set(files)].filter((one) => existing.has(one)) }
  })
  // A base beside its overlays is a candidate, but a subdirectory that its parent lists is not.
  const kustomizations = all
    .filter(({ own }) => own.kind === 'kustomization')
    .filter(
      ({ directory, own }) =>
        !all.some((other) => other.parts.has(own) && isBelow(directory, other.directory)),
    )
    .map(
      ({ directory, files }): AppCandidate => ({ kind: 'kustomization', path: directory, files }),
    )
  return { kustomizations, used: new Set(all.flatMap(({ files }) => files)) }
}

function workloadsIn(files: readonly string[], classes: Classes): readonly string[] {
  const workloads = files.flatMap((path) => {
    const found = classes.get(path)
    return found?.kind === 'manifest' ? found.workloads : []
  })
  return [...new Set(workloads)]
}

/**
 * A directory is one app with all its subdirectories, unless two of them have the same workload, as
 * `dev` and `prod` do. The subdirectories of a repository's root may be unrelated, so each of them is
 * a candidate too.
 */
function manifestSets(files: readonly string[], classes: Classes, root: string): AppCandidate[] {
  if (files.length === 0) return []
  const path = commonDirectory(files)
  const kind = 'manifests'
  const own = files.filter((file) => parentOf(file) === path)
  const nested = files.filter((file) => parentOf(file) !== path)
  const groups = [...groupBy(nested, (file) => file.slice(path.length + 1).split('/')[0]).values()]
  const overlap = (parts: readonly (readonly string[])[]) =>
    parts.flatMap((part) => workloadsIn(part, classes)).length >
    workloadsIn(parts.flat(), classes).length
  const isRepository = path === root && !/k8s|kube|manifest|deploy/i.test(baseName(root))
  const hasCopies = overlap([own, ...groups])
  const hasParts = isRepository || hasCopies
  const sets: AppCandidate[] = overlap(groups) ? [] : [{ kind, path, files }]
  if (own.length > 0 && hasCopies) sets.push({ kind, path, files: own, isShallow: true })
  // Complete variants of an app, such as `minikube.yaml` and `eks.yaml`.
  const rivals = hasParts ? own : files
  const variants = overlap(rivals.map((file) => [file]))
    ? rivals.filter((file) => workloadsIn([file], classes).length > 1)
    : []
  return [
    ...variants.map((file): AppCandidate => ({ kind, path: file, files: [file] })),
    ...sets,
    ...(hasParts ? groups.flatMap((group) => manifestSets(group, classes, root)) : []),
  ]
}
