import type { LabCommand } from '../../lab/commands/commands'
import { dockerPlace, registryPlace } from '../../lab/commands/docker'
import type { DirectoryFile } from '../../lab/inspections/charts'
import { formatCommandLine } from '../../std/command-line'
import type { UserFiles } from '../../userland/files/file-system'
import { uploadIn } from './uploads'

/** The directories with the old cluster's credentials. */
const skipped = ['.kube', '.minikube']
/** `writeDirectory` needs a directory that doesn't exist yet. */
const staging = '.carried-over'
const session = 'carry-over'
const defaultModes = { file: 0o644, folder: 0o755 }

/**
 * Returns the commands that copy a home directory into a new run, with its links and modes. The
 * user's own tabs are written as the page writes them, because `cp` would count as reading them.
 */
export function copyHome(home: UserFiles): readonly LabCommand[] {
  const files: DirectoryFile[] = []
  const tabs: LabCommand[] = []
  const steps = [
    ['cp', '-r', `${staging}/.`, '.'],
    ['rm', '-r', staging],
  ]
  const modes: string[][] = []
  const directories = ['.']
  for (const directory of directories) {
    const names = home.list(directory)
    for (const name of names.ok ? names.value : []) {
      const path = `${directory}/${name}`
      const found = home.stat(path, false)
      if (!found.ok || skipped.includes(path.slice(2))) continue
      const node = found.value
      if (node.type === 'link') steps.push(['ln', '-s', '--', node.target, path])
      if (node.type === 'file') {
        const upload = uploadIn(node)
        if (upload?.isOwn) tabs.push({ type: 'writeFile', path: path.slice(2), text: upload.text })
        else files.push({ name: path.slice(2), data: node.content })
      } else if (node.type === 'folder') directories.push(path)
      else continue
      if (node.mode !== defaultModes[node.type])
        modes.unshift(['chmod', node.mode.toString(8), path])
    }
  }
  const line = [['mkdir', '-p', ...directories], ...steps, ...modes]
    .map(formatCommandLine)
    .join(' && ')
  return [
    ...tabs,
    { type: 'writeDirectory', path: staging, files },
    { type: 'typeLine', session, line },
    { type: 'closeShell', session },
  ]
}

/** Whether a setup command creates or names an image anywhere but on a node. */
export function outlivesCluster(command: LabCommand): boolean {
  const isKept = (place = dockerPlace) => place === dockerPlace || place === registryPlace
  if (command.type === 'buildImage') return isKept(command.docker?.place)
  if (command.type === 'setImageTag')
    return [...command.places, command.source?.place].every(isKept)
  return command.type === 'describeImage'
}
