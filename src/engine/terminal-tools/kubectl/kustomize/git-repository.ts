// kustomize's remote targets (`git.NewRepoSpecFromURL`), which it clones with git.

import { refusedGap } from '../../../std/gap'
import { CliFailure } from '../../cobra/failure'

/** Whether a resource names a git repository, and not a file on disk or behind a plain URL. */
export function isGitRepository(path: string): boolean {
  if (/^(git::|git@|ssh:\/\/|github\.com[/:])/.test(path)) return true
  if (!/^https?:\/\//.test(path) || /^[^?]*\.(ya?ml|json)(\?|$)/.test(path)) return false
  return /^https?:\/\/(github\.com\/|.*(\/\/|\.git(\/|$)|[?&]ref=))/.test(path)
}

export const gitFailure = (path: string): CliFailure =>
  new CliFailure(
    refusedGap(
      'download',
      path,
      `Kubarium doesn't simulate git, which kustomize needs for the remote directory "${path}". ` +
        'List the URLs of its YAML files under "resources" in your own kustomization.yaml, ' +
        'or apply each with "kubectl apply -f URL".',
    ),
  )
