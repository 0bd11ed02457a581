export const podsDirectory = '/var/lib/kubelet/pods'

/** Exists on a node once its volume manager has had a volume to mount. */
export const volumePluginsDirectory = '/var/lib/kubelet/plugins/kubernetes.io'
