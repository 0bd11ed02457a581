import type { RuntimeName } from '#engine/lab/spec/spec'

/** The container runtimes that workers can use, with their display names. */
export const workerRuntimes: readonly { readonly value: RuntimeName; readonly label: string }[] = [
  { value: 'containerd', label: 'containerd' },
  { value: 'cri-o', label: 'CRI-O' },
  { value: 'docker', label: 'Docker (cri-dockerd)' },
]
