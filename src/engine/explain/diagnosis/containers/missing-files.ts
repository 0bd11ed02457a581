// Files that a program looks for in a volume which doesn't have them.

import type { Pod, Probe } from '../../../api/generated/core-v1'
import { isWithin } from '../../../lab/calls/data-directory'
import { mountedFilesOf } from '../../../lab/calls/settings'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import { documentRoots } from '../../../lab/calls/web-servers'
import type { Source } from '../../../lab/diagnosis/diagnosis'
import { names } from '../../../lab/diagnosis/wording'
import { editDistance } from '../../../std/closest-word'
import type { DiagnosisContext } from '../context'
import { nameOf } from '../verdict'
import { type PodContainer, podContainers } from './containers'
import type { CrashReason } from './crash-reasons'
import { lastErrorIn, recentLog } from './log-lines'
import { callerOf } from './variables'

/** nginx's line for a missing file or index, with the file and the request's path. */
const nginxError =
  /(?:open\(\) |directory index of |\d )"(\/[^"]*)" (?:failed \(2:|is forbidden|is not found).*request: "GET (\S+)/g

/** Matches the path of a directory or of a file with an extension. */
const pagePath = /(\/|\.\w+)$/

/** Returns the deepest volume mount above a path. Undefined if there is none, or if the path is a mount point. */
export function mountAt({ spec }: PodContainer, path: string) {
  const [found] = (spec.volumeMounts ?? [])
    .map((mount, index) => ({ ...mount, index, at: mount.mountPath.replace(/\/+$/, '') }))
    .filter(({ at }) => isWithin(path, at))
    .sort((a, b) => b.at.length - a.at.length)
  return found?.at === path ? undefined : found
}

/** Finds a typo in a mountPath: one that differs by one letter from a parent directory of the missing file. */
function misspelledMountReason({ spec }: PodContainer, path: string): CrashReason | undefined {
  for (const [index, { name, mountPath }] of (spec.volumeMounts ?? []).entries()) {
    const at = mountPath.replace(/\/+$/, '')
    const directory = path.split('/', at.split('/').length).join('/')
    if (editDistance(at, directory) !== 1) continue
    return {
      cause: `${path} is missing`,
      fix: `Volume ${name} is mounted at ${at}, and not at ${directory}.`,
      fields: [`volumeMounts.${index}.mountPath`],
      subject: path,
      mayPass: false,
    }
  }
  return undefined
}

/** Undefined unless a run's last error is a missing file that a volume was meant to have. */
export function missingKeyReason(
  { objects }: DiagnosisContext,
  container: PodContainer,
  output: string,
): CrashReason | undefined {
  const line = lastErrorIn(output) ?? ''
  if (!/no such file/i.test(line)) return undefined
  for (const path of line.match(/(?<![\w./])\/[^\s'"’:,)]+/g) ?? []) {
    const mount = mountAt(container, path)
    const misspelled = !mount && misspelledMountReason(container, path)
    if (misspelled) return misspelled
    const files = mountedFilesOf(callerOf(objects, container)).filter(
      ({ index }) => index === mount?.index,
    )
    if (!mount || !files[0] || files.some(({ file }) => path.endsWith(`/${file}`))) continue
    const { kind, name } = files[0].from
    const volume = container.pod.spec.volumes?.findIndex((one) => one.name === mount.name)
    const present = names(
      files.map(({ file }) => file),
      'other file',
    )
    return {
      cause: `${path} is missing`,
      fix: `${kind} ${name} gives ${mount.at} only ${present}, and hides the image's files there. Correct the key or the path.`,
      fields: ['config', `volumes.${volume}`],
      subject: path,
      mayPass: false,
    }
  }
  return undefined
}

export interface MissingPage {
  /** A clause that says what the volume lacks. */
  readonly reason: string
  /** Undefined if the request's path is the likelier mistake. */
  readonly source: Source | undefined
  /** True if a stand-in's real program may write the page. */
  readonly isGuess?: true
  /** True if a ConfigMap's keys show that the page is missing. */
  readonly isListed?: boolean
}

/** Undefined unless a web server looks for a probe's page in a volume, and doesn't find it. */
export function missingPage(
  context: DiagnosisContext,
  container: PodContainer,
  { probe, status }: { readonly probe: Probe; readonly status: string },
): MissingPage | undefined {
  const path = probe.httpGet?.path ?? '/'
  const log = recentLog(context, container)
  const logged = [...log.matchAll(nginxError)].findLast((one) => one[2] === path)?.[1]
  const usual =
    status === '404' && pagePath.test(path) ? documentRoots.map((root) => root + path) : []
  const file = logged ?? usual.find((one) => mountAt(container, one))
  return file === undefined ? undefined : pageIn(context, container, file)
}

/** Like `missingPage`, for a client's 403 or 404. It reads no log, so it checks only the usual document roots. */
export function missingServedPage(
  context: DiagnosisContext,
  pod: Pod,
  { path, status }: { readonly path: string; readonly status: number | undefined },
): MissingPage | undefined {
  if (status !== 404 && (status !== 403 || !path.endsWith('/'))) return undefined
  for (const container of podContainers(pod).filter(({ isInit }) => !isInit)) {
    const file = documentRoots.map((root) => root + path).find((one) => mountAt(container, one))
    const page = file && pageIn(context, container, file)
    if (page && (page.isGuess || page.isListed)) return page
  }
  return undefined
}

/** Explains a page that a web server doesn't find in a volume. Undefined if the file's path isn't in a volume. */
function pageIn(
  context: DiagnosisContext,
  container: PodContainer,
  file: string,
): MissingPage | undefined {
  const { pod, spec, path } = container
  const mount = mountAt(container, file)
  if (!mount) return undefined
  const page = file.slice(mount.at.length + 1).replace(/(^|\/)$/, '$1index.html')
  const reason = `volume ${mount.name} at ${mount.at} has no ${page}`
  const index = pod.spec.volumes?.findIndex(({ name }) => name === mount.name) ?? -1
  const { configMap, emptyDir, secret, projected } = pod.spec.volumes?.[index] ?? {}
  const writers = podContainers(pod).filter(
    (one) =>
      one.spec !== spec &&
      one.spec.volumeMounts?.some(({ name, readOnly }) => name === mount.name && !readOnly),
  )
  const standIn = !(configMap ?? secret ?? projected) && writers.find((one) => isStandIn(one.spec))
  if (standIn) {
    const note = `Container ${standIn.spec.name} shares that volume, but its program is a stand-in, which writes nothing`
    const source = context.podSource(pod, [...standIn.path, 'image'])
    return { reason: `${reason}. ${note}`, source, isGuess: true }
  }
  const map = context.objects.get('ConfigMap', `${pod.metadata.namespace}/${configMap?.name}`)
  const files = mountedFilesOf(callerOf(context.objects, container)).flatMap((one) =>
    one.index === mount.index ? one.file : [],
  )
  const isListed = !!map && !files.includes(page)
  // If the requested page is one letter away from an existing file, the typo is in the request, not in the volume.
  const isTypo = !file.endsWith('/') && files.some((one) => editDistance(one, page) === 1)
  if (!pagePath.test(file) || isTypo) return { reason, source: undefined, isListed }
  if (isListed && !configMap?.items)
    return { reason, source: { type: 'object', object: nameOf(map), field: ['data'] }, isListed }
  const isUnfilled = emptyDir && writers.length === 0
  const field =
    isListed || isUnfilled
      ? ['spec', 'volumes', index]
      : [...path, 'volumeMounts', mount.index, 'mountPath']
  return { reason, source: context.podSource(pod, field), isListed }
}
