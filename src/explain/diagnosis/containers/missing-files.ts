// Files that a program looks for in a volume which doesn't have them.

import type { Probe } from '../../../api/generated/core-v1'
import { isWithin } from '../../../lab/calls/data-directory'
import { mountedFilesOf } from '../../../lab/calls/settings'
import { names } from '../../../lab/diagnosis/wording'
import type { DiagnosisContext } from '../context'
import type { PodContainer } from './containers'
import type { CrashReason } from './crash-reasons'
import { lastErrorIn, recentLog } from './log-lines'
import { callerOf } from './variables'

/** The document roots of the images of nginx, Apache, PHP and Caddy. */
export const documentRoots = [
  '/usr/share/nginx/html',
  '/usr/local/apache2/htdocs',
  '/var/www/html',
  '/usr/share/caddy',
]
/** nginx's line for a missing file or index, with the file and the request's path. */
const nginxError =
  /(?:open\(\) |directory index of |\d )"(\/[^"]*)" (?:failed \(2:|is forbidden|is not found).*request: "GET (\S+)/g

/** Returns the deepest mount of a directory that has a path. Undefined if the path is the image's own. */
export function mountAt({ spec }: PodContainer, path: string) {
  const [found] = (spec.volumeMounts ?? [])
    .map((mount, index) => ({ ...mount, index, at: mount.mountPath.replace(/\/+$/, '') }))
    .filter(({ at }) => isWithin(path, at))
    .sort((a, b) => b.at.length - a.at.length)
  return found?.at === path ? undefined : found
}

/** Undefined unless a run's last error is a missing file among those of a ConfigMap or a Secret. */
export function missingKeyReason(
  { objects }: DiagnosisContext,
  container: PodContainer,
  output: string,
): CrashReason | undefined {
  const line = lastErrorIn(output) ?? ''
  if (!/no such file/i.test(line)) return undefined
  for (const path of line.match(/(?<![\w./])\/[^\s'"’:,)]+/g) ?? []) {
    const mount = mountAt(container, path)
    const files = mountedFilesOf(callerOf(objects, container)).filter(
      ({ index }) => index === mount?.index,
    )
    if (!mount || !files[0] || files.some(({ file }) => path.endsWith(`/${file}`))) continue
    const { kind, name } = files[0].from
    const present = names(
      files.map(({ file }) => file),
      'other file',
    )
    return {
      cause: `${path} is missing`,
      fix: `${kind} ${name} gives ${mount.at} only ${present}, and hides the image's files there. Correct the key or the path.`,
      fields: ['config', 'volumeMounts'],
      subject: path,
      mayPass: false,
    }
  }
  return undefined
}

export interface MissingPage {
  /** Continues a sentence about the probe's status. */
  readonly reason: string
  /** The mount's index. Undefined if the probe asks for no page, so that its path is the likelier mistake. */
  readonly mount: number | undefined
}

/** Undefined unless a web server looks for a probe's page in a volume, and doesn't find it. */
export function missingPage(
  context: DiagnosisContext,
  container: PodContainer,
  { probe, status }: { readonly probe: Probe; readonly status: string },
): MissingPage | undefined {
  const path = probe.httpGet?.path ?? '/'
  const isPage = /(\/|\.\w+)$/.test(path)
  const log = recentLog(context, container)
  const logged = [...log.matchAll(nginxError)].findLast((one) => one[2] === path)?.[1]
  const usual = status === '404' && isPage ? documentRoots.map((root) => root + path) : []
  const file = logged ?? usual.find((one) => mountAt(container, one))
  const mount = file && mountAt(container, file)
  if (!mount) return undefined
  const page = file.slice(mount.at.length + 1).replace(/(^|\/)$/, '$1index.html')
  return {
    reason: `, because volume ${mount.name} at ${mount.at} has no ${page}`,
    mount: isPage ? mount.index : undefined,
  }
}
