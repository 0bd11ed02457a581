import type { CatalogueEntry } from '../define'
import { applicationImages } from './applications'
import { bitnamiImages } from './bitnami'
import { controllerImages } from './controllers'
import { databaseImages } from './databases'
import { ingressImages } from './ingress'
import { kodekloudImages } from './kodekloud'
import { kubernetesImages } from './kubernetes'
import { languageImages } from './languages'
import { monitoringImages } from './monitoring'
import { nfsServerImages } from './nfs-servers'
import { nginxImages } from './nginx'
import { nodeSampleImages } from './node-samples'
import { podNetworkImages } from './pod-networks'
import { podinfoImages } from './podinfo'
import { provisionerImages } from './provisioners'
import { sampleImages } from './samples'
import { shellImages } from './shells'
import { storeImages } from './stores'
import { toolImages } from './tools'
import { traefikImage } from './traefik'
import { webImages } from './web'

/** All catalogue entries except `releaseImages`, the images that every cluster starts with. */
export const nonReleaseImages: readonly CatalogueEntry[] = [
  ...applicationImages,
  ...bitnamiImages,
  ...controllerImages,
  ...databaseImages,
  ...ingressImages,
  ...kodekloudImages,
  ...kubernetesImages,
  ...languageImages,
  ...monitoringImages,
  ...nfsServerImages,
  ...nginxImages,
  ...podinfoImages,
  ...nodeSampleImages,
  ...sampleImages,
  ...shellImages,
  ...storeImages,
  ...podNetworkImages,
  ...provisionerImages,
  ...toolImages,
  traefikImage,
  ...webImages,
]
