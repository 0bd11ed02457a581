// Files that a program can't use, because a volume hides them or gives them the wrong mode.

import type { Pod } from '../../../api/generated/core-v1'
import { lacksOctalZero } from '../../../api/workloads/file-mode'
import { isWithin } from '../../../lab/calls/data-directory'
import { documentRoots } from '../../../lab/calls/web-servers'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { stuck } from '../verdict'
import { commandLineOf, mountedFiles, type PodContainer, podContainers } from './containers'
import { lastErrorLine } from './log-lines'
import { mountAt } from './missing-files'

/** A wrong field. `reason` follows "because", and `fix` says in sentences what to write. */
export type VolumeMistake = {
  readonly reason: string
  readonly fix: string
  readonly source: Source
}

const missingError =
  /no such file|not found|enoent|not exist|no module|(not|n't|unable to) (find|open|access|import|load|cd)/i
/** Matches a word with a slash or a dot, a quoted word, and the word that a shell doesn't find. */
const fileNames =
  /[\w@.-]*[/.][\w@./-]*[\w-]|(?<=['"‘])[\w@-]+(?=['"’])|[\w-]+(?=: (?:command )?not found|: No such)/g

export const crashFor = (
  { spec }: PodContainer,
  { source, ...words }: VolumeMistake,
  message?: string,
): Verdict => stuck({ type: 'crashesBecause', container: spec.name, ...words }, source, message)

/** Finds a volume that hides one of the named files. Web pages don't count, because a volume may replace them. */
export function hiddenFile(
  context: DiagnosisContext,
  container: PodContainer,
  names: readonly string[],
): VolumeMistake | undefined {
  const { pod, spec, path } = container
  const file = names
    .flatMap((name) => context.machinery?.hiddenFiles(pod, spec.name, name) ?? [])
    .find((one) => !documentRoots.some((root) => isWithin(one.path, root)))
  const mount = file && mountAt(container, file.path)
  if (!mount) return undefined
  return {
    reason: `volume ${mount.name} at ${mount.at} hides the image's ${file.path}`,
    fix: 'Mount it at another path, mount single files with subPath, or add that file to it.',
    source: context.podSource(pod, [...path, 'volumeMounts', mount.index, 'mountPath']),
  }
}

/** Undefined unless a pod has no open port, and a volume hides the configuration that opens `port`. */
export function hiddenListener(
  context: DiagnosisContext,
  pod: Pod,
  port = 0,
): VolumeMistake | undefined {
  const { machinery, objects } = context
  if (!machinery || machinery.openPorts(pod).length > 0) return undefined
  for (const container of podContainers(pod)) {
    const { name, volumeMounts = [] } = container.spec
    const file = volumeMounts
      .flatMap(({ mountPath }) => machinery.hiddenFiles(pod, name, mountPath) ?? [])
      .find(({ content }) => content.match(/(?<=^[ \t]*listen[ \t]+)\d+/gim)?.includes(`${port}`))
    // Skip a container whose command doesn't read the file: /etc/nginx/ is read only by a command with `nginx`.
    const words = commandLineOf(container.spec).match(/\w+/g)
    if (!file || container.isInit || words?.every((one) => !file.path.includes(`/${one}/`)))
      continue
    const hasOwnSite = mountedFiles(objects, container).some(
      ({ key, text }) => /\.(conf|template)$/.test(key) && /^\s*server\s*\{/m.test(text),
    )
    if (!hasOwnSite) return hiddenFile(context, container, [file.path])
  }
  return undefined
}

/** Undefined unless an output's last error is about a file that a volume hides, or about its mode. */
export function volumeMistake(
  context: DiagnosisContext,
  container: PodContainer,
  output = '',
): VolumeMistake | undefined {
  // nginx ends an error with the request, or with the file that refers to the missing one.
  const last = lastErrorLine(output)?.replace(/, client: .*| in \/\S+:\d+$/, '') ?? ''
  if (/permission denied|permissions deny/i.test(last)) return deniedMode(context, container, last)
  if (!missingError.test(last)) return undefined
  // npm names the file some lines before its last one.
  const error = /enoent/i.test(last) ? (output.match(/.*enoent.*/gi)?.join('\n') ?? last) : last
  const endings = /module/i.test(error) ? ['', '.js', '.py'] : ['']
  const names = (error.match(fileNames) ?? []).flatMap((name) => endings.map((end) => name + end))
  return hiddenFile(context, container, names)
}

function deniedMode(context: DiagnosisContext, { pod, spec }: PodContainer, error: string) {
  const path = error.match(fileNames)?.findLast((name) => name.startsWith('/')) ?? ''
  const mount = spec.volumeMounts?.findLast((one) =>
    isWithin(path, one.mountPath.replace(/\/$/, '')),
  )
  const index = pod.spec.volumes?.findIndex(({ name }) => name === mount?.name) ?? -1
  const volume = pod.spec.volumes?.[index]
  const type = (['configMap', 'secret', 'projected'] as const).find((one) => volume?.[one])
  if (!type) return undefined
  const { items = [] } = volume?.configMap ?? volume?.secret ?? {}
  const item = items.findIndex((one) => (mount?.subPath ?? path).endsWith(one.path) && one.mode)
  const field = item < 0 ? ['defaultMode'] : ['items', item, 'mode']
  const mode = items[item]?.mode ?? volume?.[type]?.defaultMode ?? 0o644
  const isRun = /exec: |sh: /.test(error) && !/(n't|not) (open|create)/.test(error)
  const [verb, bit, needed] = isRun ? ['run', 0o001, '0555'] : ['read', 0o004, '0444']
  if (mode & bit) return undefined
  const slip = lacksOctalZero(mode) ? `Without a zero, ${mode} is decimal. ` : ''
  return {
    reason: `its user may not ${verb} ${path}, which has the mode 0${mode.toString(8)}`,
    fix: `${slip}Write ${field.at(-1)}: ${needed}.`,
    source: context.podSource(pod, ['spec', 'volumes', index, type, ...field]),
  }
}
