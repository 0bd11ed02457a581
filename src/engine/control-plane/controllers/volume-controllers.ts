// The controllers of upstream's pkg/controller/volume that are loaded together, on first use.
export { setUpAttachDetach } from './attach-detach/controller'
export { setUpEphemeralVolumes } from './ephemeral-volume/controller'
export { setUpVolumeBinder } from './volume-binder/controller'
export { setUpVolumeExpansion } from './volume-expand/controller'
