// The apps that the swarm of mutants changes: its own in `testdata`, and the gallery's.
import fs from 'node:fs'
import path from 'node:path'
import type { KubeObject } from '#engine/api/object'
import { summarizeExample } from '../../../tools/plugins/example-files-plugin'
import { objectsOf } from '../../scenario/manifest'

export interface BrokenApp {
  readonly name: string
  /** `NAMESPACE` stands for the namespace, and each `# check: LINE` succeeds while the app works. */
  readonly yaml: string
  /** A gallery's app may be broken on purpose. Then the swarm leaves it out. */
  readonly isOwn: boolean
}

const inNamespace = ({ yaml }: BrokenApp, namespace: string): string =>
  yaml.replaceAll('NAMESPACE', namespace)

export const objectsIn = (app: BrokenApp, namespace: string): readonly KubeObject[] =>
  objectsOf(inNamespace(app, namespace))

export const checksIn = (app: BrokenApp, namespace: string): readonly string[] =>
  inNamespace(app, namespace).match(/(?<=^# check: ).*/gm) ?? []

function filesIn(folder: string, extension: string): readonly { name: string; text: string }[] {
  const root = path.join(import.meta.dirname, folder)
  return fs
    .readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(extension))
    .toSorted()
    .map((file) => ({
      name: path.basename(file, extension).replace(/^\d+-/, ''),
      text: fs.readFileSync(path.join(root, file), 'utf8'),
    }))
}

export const ownApps: readonly BrokenApp[] = filesIn('testdata', '.yaml').map(({ name, text }) => ({
  name,
  yaml: text,
  isOwn: true,
}))

/** Matches what belongs to the whole cluster or to a node, so that two copies would conflict. */
const shared = [
  /^kind: (Namespace|Cluster\w+|\w+Class|PersistentVolume|Custom\w+|(Mutat|Validat)ing\w+)$/m,
  /\b(namespace|nodePort|hostPort|hostNetwork|hostPath|defaultBackend):/,
  /\.default\b|\/default\b|\bstress\b|NAMESPACE/,
]

function isSuitable(yaml: string): boolean {
  const hasHostlessIngress = /^kind: Ingress$/m.test(yaml) && !/\bhost:/.test(yaml)
  // Only an app's own checks can tell which calls a policy is meant to block.
  if (/^kind: NetworkPolicy$/m.test(yaml)) return false
  // A Job that removes itself would count as working, however it has ended.
  if (yaml.includes('ttlSecondsAfterFinished')) return false
  return /\bimage:/.test(yaml) && !hasHostlessIngress && !shared.some((one) => one.test(yaml))
}

export const galleryManifests = filesIn('../../../teaching/lessons/examples/topics', '.md').map(
  ({ name, text }) => ({ name, yaml: summarizeExample(text).yaml }),
)

export const galleryApps: readonly BrokenApp[] = galleryManifests
  .filter(({ yaml }) => isSuitable(yaml))
  .map(({ name, yaml }) => ({
    name: `gallery/${name}`,
    yaml: yaml.replaceAll('- host: ', '- host: NAMESPACE.'),
    isOwn: false,
  }))
