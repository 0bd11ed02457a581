// The provisioners themselves run as simulation processes, in `src/engine/add-ons/local-storage`.
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { distroless } from '../bases/distroless'
import { image, images } from '../define'

export const provisionerImages = [
  image('gcr.io/k8s-minikube/storage-provisioner', 9, {
    on: distroless,
    files: programsIn('', 'storage-provisioner'),
    cmd: ['/storage-provisioner'],
  }),
  ...images('rancher/local-path-provisioner kindest/local-path-provisioner', 20, {
    on: alpine(),
    files: programsIn('usr/bin', 'local-path-provisioner'),
    cmd: ['local-path-provisioner'],
  }),
  image('kindest/local-path-helper', 3, { on: alpine() }),
]
