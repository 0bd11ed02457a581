// Settings and a password, each as variables or as files.
import { variablesOf } from '#engine/lab/calls/settings'
import type { AppIndex } from '../app-index'
import { configMap, passwordVariable, secret } from '../builders'
import { type AdditionEntry, append, type EditableText, firstFree, noted, tabStop } from '../draft'
import { type FileWorkload, freeMount } from '../workload'
import { editWorkload } from './edit-workload'

const sources = [
  {
    id: 'settings',
    noun: 'settings',
    submenu: 'Settings',
    kind: 'ConfigMap',
    build: configMap,
    note: 'Keeps settings outside the image',
    volume: (name: EditableText) => ({ configMap: { name } }),
  },
  {
    id: 'password',
    noun: 'a password',
    submenu: 'A password',
    kind: 'Secret',
    build: secret,
    note: 'Keeps a password outside the image',
    volume: (secretName: EditableText) => ({ secret: { secretName } }),
  },
]

type Source = (typeof sources)[number]

function asVariables(
  appIndex: AppIndex,
  workload: FileWorkload,
  { kind }: Source,
  name: EditableText,
) {
  const { main, mainPath } = workload
  if (kind === 'ConfigMap') {
    const item = noted('Each setting becomes a variable', { configMapRef: { name } })
    return append([...mainPath, 'envFrom'], main.envFrom, item)
  }
  const variables = variablesOf(appIndex.callerOf(workload))
  const variable = firstFree('PASSWORD', (free) => variables.has(free), '_')
  return append([...mainPath, 'env'], main.env, passwordVariable(tabStop(variable), name))
}

function asFiles(workload: FileWorkload, { id, kind, volume }: Source, source: EditableText) {
  const { main, mainPath, spec, specPath } = workload
  const free = freeMount(workload, id, `/etc/${id}`)
  const name = tabStop(free.name)
  const mount = { name, mountPath: tabStop(free.path), readOnly: true }
  return [
    ...append(
      [...mainPath, 'volumeMounts'],
      main.volumeMounts,
      noted('Each key becomes a file in this folder', mount),
    ),
    ...append(
      [...specPath, 'volumes'],
      spec.volumes,
      noted(`Gives the ${kind} to the pod`, { name, ...volume(source) }),
    ),
  ]
}

export const configuration = (
  appIndex: AppIndex,
  workload: FileWorkload,
): readonly AdditionEntry[] =>
  sources.flatMap((source) =>
    [false, true].map((isFiles) => ({
      id: isFiles ? `${source.id}-files` : source.id,
      label: isFiles ? 'As files' : 'As variables',
      term: source.kind,
      kinds: [source.kind],
      submenu: source.submenu,
      draft() {
        const { id, noun, kind, build, note } = source
        const metadata = appIndex.metadata(`${workload.name}-${id}`, [kind], workload.namespace)
        const edits = isFiles
          ? asFiles(workload, source, metadata.name)
          : asVariables(appIndex, workload, source, metadata.name)
        const needed = [noted(note, build(metadata))]
        return editWorkload(appIndex, workload, { noun, edits, needed })
      },
    })),
  )
