// The entry point of the engine's lazily loaded bundle: the code that a cluster doesn't need until
// its nodes are Ready. The rest of the engine imports only the `Extras` type, and `Session` loads
// this module with `import()`.

import { coreDns } from '../add-ons/coredns/coredns'
import { DiskBackend } from '../add-ons/csi/backend/backend'
import { csiDriver } from '../add-ons/csi/driver'
import { gatewayController } from '../add-ons/ingress/gateway/controller'
import { ingressNginx } from '../add-ons/ingress/nginx/controller'
import { metricsServer } from '../add-ons/metrics-server/metrics-server'
import { systemProcesses } from '../cli/login/system-processes'
import { CommandLog } from '../cli/workstation/command-log'
import { Aggregator } from '../control-plane/apiserver/aggregation/aggregator'
import { customResources } from '../control-plane/apiserver/custom-resources/custom-resources'
import { VolumeManager } from '../node/kubelet/volume-manager/volume-manager'
import type { VolumeHost } from '../node/kubelet/volume-manager/volume-plugin'
import type { ImageCatalogue } from '../node/runtime/userland'
import { findAddOnImage } from '../userland/images/families/add-ons'
import { createNarration } from './create-narration'
import { createStories } from './create-stories'
import { machineNetwork } from './machine-network'
import { inspectRaft } from './observe/raft-logs'
import { inspectRequests } from './observe/request-tracks'
import { software } from './software-module'
import { inspectChartFiles } from './workstation/home-charts'
import { Laptop } from './workstation/laptop'

const imageCatalogue: ImageCatalogue = {
  findImage: (name, tag) => findAddOnImage(name, tag) ?? software().userland.findImage(name, tag),
  standInImage: (...args) => software().userland.standInImage(...args),
  guessedImage: (...args) => software().userland.guessedImage(...args),
  describedProgram: (...args) => software().userland.describedProgram(...args),
}

export const extras = {
  // The API server's support for CustomResourceDefinitions and APIServices.
  customResources,
  Aggregator,
  // The images of the default add-ons. Any other image needs the software.
  imageCatalogue,
  // The part of the kubelet that mounts claims and network volumes.
  createVolumeManager: (host: VolumeHost) =>
    new VolumeManager(host, () => machineNetwork(host.env)),
  // The add-ons that run in a default cluster's pods.
  coreDns,
  gatewayController,
  ingressNginx,
  metricsServer,
  // The CSI driver, and the storage backend that owns its disks.
  csiDriver,
  DiskBackend,
  // The user's computer, with `kubectl apply`.
  Laptop,
  CommandLog,
  inspectChartFiles,
  systemProcesses,
  // The sentences of the captions, Follow and Why.
  createNarration,
  createStories,
  // The data of the close-ups of the API server and etcd.
  inspectRaft,
  inspectRequests,
}

export type Extras = typeof extras
