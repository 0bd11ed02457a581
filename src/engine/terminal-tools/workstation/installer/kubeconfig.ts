import { bytesOf, textOf } from '../../../std/bytes'
import { type Fields, isPlainObject } from '../../../std/plain-object'
import { parseYaml, toYaml } from '../../../std/yaml-text'
import { makePath } from '../../../userland/files/make-path'
import { CliFailure, unwrapFile } from '../../cobra/failure'
import type { InstallerCall } from './host'

/** Adds the cluster's entries to the user's kubeconfig and selects its context, or removes them. */
export function updateKubeconfig(
  { host, process, flags }: InstallerCall,
  change: 'add' | 'remove',
): void {
  const { files, variables } = process
  const path =
    flags.get('kubeconfig') ||
    variables.get('KUBECONFIG')?.split(':')[0] ||
    `${variables.get('HOME')}/.kube/config`
  const stored = files.read(path)
  if (!stored.ok && change === 'remove') return
  const installed = parse(host.kubeconfig())
  const name = installed['current-context']
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    ...parse(stored.ok ? textOf(stored.value) : ''),
  } as Record<string, unknown>
  for (const list of ['clusters', 'contexts', 'users']) {
    const others = [config[list] ?? []].flat().filter((entry) => (entry as Fields)?.name !== name)
    config[list] = others.concat(change === 'add' ? (installed[list] as Fields[]) : [])
  }
  if (change === 'add') config['current-context'] = name
  else if (config['current-context'] === name) config['current-context'] = ''
  makePath(files, path.startsWith('/') ? path : `${files.cwd}/${path}`, true)
  unwrapFile(files.write(path, bytesOf(toYaml(config))), `open ${path}`)
}

function parse(text: string): Fields {
  const parsed = parseYaml(text)
  if (!parsed.ok) throw new CliFailure(`error loading the kubeconfig: ${parsed.error}`)
  return isPlainObject(parsed.value) ? parsed.value : {}
}
