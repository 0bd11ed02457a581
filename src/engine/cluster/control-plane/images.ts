import { initialVersion, isSimulatedRelease } from '../../api/machinery/releases'

const otherTags: { readonly [name: string]: string } = { etcd: '3.6.8-0', coredns: 'v1.14.2' }

/**
 * The image repository of each cluster component. A container with one of these images runs the
 * simulated component.
 */
export const componentImages = {
  etcd: 'registry.k8s.io/etcd',
  'kube-apiserver': 'registry.k8s.io/kube-apiserver',
  'kube-controller-manager': 'registry.k8s.io/kube-controller-manager',
  'kube-scheduler': 'registry.k8s.io/kube-scheduler',
  'cloud-controller-manager': 'registry.k8s.io/cloud-controller-manager',
  'kube-proxy': 'registry.k8s.io/kube-proxy',
  coredns: 'registry.k8s.io/coredns/coredns',
} as const

export type ImageComponent = keyof typeof componentImages
/** The components that run on masters only. */
export type MasterComponent = Exclude<ImageComponent, 'kube-proxy' | 'coredns'>

/**
 * A master's components, in start order. The cloud-controller-manager is included only in a cloud.
 */
export function masterComponentNames(hasCloud: boolean): readonly MasterComponent[] {
  const core = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const
  return hasCloud ? [...core, 'cloud-controller-manager'] : core
}

export function componentImage(name: ImageComponent, version = initialVersion): string {
  return `${componentImages[name]}:${otherTags[name] ?? version}`
}

/** The release that a component's image contains. Undefined if its tag is no simulated release. */
export const releaseOfImage = (image: string): string | undefined => {
  const tag = /:([^:]+)$/.exec(image)?.[1] ?? ''
  return isSimulatedRelease(tag) ? tag : undefined
}

const pauseImage = 'registry.k8s.io/pause:3.10.2'

/** The images that `kubeadm config images list` prints, in the same order. */
export function releaseImages(version: string): readonly string[] {
  const servers = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const
  const first = [...servers, 'kube-proxy', 'coredns'] as const
  return [...first.map((name) => componentImage(name, version)), pauseImage, componentImage('etcd')]
}

/** The images that a node has before its first boot, as after `kubeadm config images pull`. */
export function preloadedImages(isMaster: boolean, hasCloud: boolean): string[] {
  const masterOnly: readonly ImageComponent[] = isMaster
    ? [...masterComponentNames(hasCloud), 'coredns']
    : []
  return [...masterOnly, 'kube-proxy' as const]
    .map((name) => componentImage(name))
    .concat(pauseImage)
}
