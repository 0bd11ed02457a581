// Settings and a password, each as variables or as files.
import { variablesOf } from '#engine/lab/calls/settings'
import { configMap, passwordVariable, secret } from '../builders'
import { append, blank, type AdditionEntry, firstFree, noted, type EditableText } from '../draft'
import type { AppIndex } from '../survey'
import { freeMount, type FileWorkload } from '../workload'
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

function asVariables(survey: AppIndex, workload: FileWorkload, { kind }: Source, name: EditableText) {
  const { main, mainPath } = workload
  if (kind === 'ConfigMap') {
    const item = noted('Each setting becomes a variable', { configMapRef: { name } })
    return append([...mainPath, 'envFrom'], main.envFrom, item)
  }
  const variables = variablesOf(survey.callerOf(workload))
  const variable = firstFree('PASSWORD', (free) => variables.has(free), '_')
  return append([...mainPath, 'env'], main.env, passwordVariable(blank(variable), name))
}

function asFiles(workload: FileWorkload, { id, kind, volume }: Source, source: EditableText) {
  const { main, mainPath, spec, specPath } = workload
  const free = freeMount(workload, id, `/etc/${id}`)
  const name = blank(free.name)
  const mount = { name, mountPath: blank(free.path), readOnly: true }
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

export const configuration = (survey: AppIndex, workload: FileWorkload): readonly AdditionEntry[] =>
  sources.flatMap((source) =>
    [false, true].map((isFiles) => ({
      id: isFiles ? `${source.id}-files` : source.id,
      label: isFiles ? 'As files' : 'As variables',
      term: source.kind,
      kinds: [source.kind],
      submenu: source.submenu,
      draft() {
        const { id, noun, kind, build, note } = source
        const metadata = survey.metadata(`${workload.name}-${id}`, [kind], workload.namespace)
        const edits = isFiles
          ? asFiles(workload, source, metadata.name)
          : asVariables(survey, workload, source, metadata.name)
        const needed = [noted(note, build(metadata))]
        return editWorkload(survey, workload, { noun, edits, needed })
      },
    })),
  )
