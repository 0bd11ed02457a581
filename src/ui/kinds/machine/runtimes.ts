import type { RuntimeName } from '../../../lab/spec'

/** What the workers' containers can run by, as people call it. */
export const workerRuntimes: readonly { readonly value: RuntimeName; readonly label: string }[] = [
  { value: 'containerd', label: 'containerd' },
  { value: 'cri-o', label: 'CRI-O' },
  { value: 'docker', label: 'Docker (cri-dockerd)' },
]
